import { keyOf, valueOf } from '@tikv-client/checkers';
import type { HistoryRecorder, Value } from '@tikv-client/checkers';
import type { RawTarget } from '../target/raw-target.js';
import type { Invariant } from '../workload/invariant.js';
import { checkRawHistory } from '../plans/check-raw-history.js';
import { recordKey } from './operations.js';

export interface VerifyOptions {
  /** The number of records that may exist. */
  readonly records: number;
  /** The prefix that each record's key has in the recorder. */
  readonly prefix: Uint8Array;
  /** The limit on the states searched per key. See `checkKeyLinearizability`. */
  readonly maxStates?: number | undefined;
}

/** Reads every record after the faults are healed, and checks the history against those final values. */
export async function verifyRaw(
  target: Pick<RawTarget, 'batchGet'>,
  recorder: HistoryRecorder,
  options: VerifyOptions,
): Promise<Invariant[]> {
  const final = await readBack(target, options);
  return checkRawHistory(recorder, (key) => final.get(key) ?? null, { maxStates: options.maxStates });
}

async function readBack(
  target: Pick<RawTarget, 'batchGet'>,
  { records, prefix }: VerifyOptions,
): Promise<Map<string, Value>> {
  const final = new Map<string, Value>();
  const batch = 512;
  for (let from = 0; from < records; from += batch) {
    const keys = Array.from({ length: Math.min(batch, records - from) }, (_, i) => recordKey(from + i));
    for (const { key, value } of await target.batchGet(keys))
      final.set(keyOf(Buffer.concat([prefix, key])), valueOf(value));
  }
  return final;
}
