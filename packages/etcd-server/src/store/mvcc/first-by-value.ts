import type { Awaitable } from '@tikv-client/engine';
import type { etcdserverpb } from '@tikv-client/etcd-proto';
import { mapInTurns, sortInTurns } from '../work-in-turns.js';
import type { NextTurn } from '../work-in-turns.js';
import type { KeyState } from './key-history.js';
import { compareValues, isByValue } from './range-read.js';
import { recordBytesOf } from './read-meter.js';
import type { ReadMeter } from './read-meter.js';
import { readRecordValue } from './record.js';
import type { RecordStore } from './record-store.js';

/** The size of the records that are loaded at once, unless the result itself is larger. */
const minBatchBytes = 8 * 1024 * 1024;

interface Reading {
  readonly records: RecordStore;
  readonly meter: ReadMeter;
  readonly nextTurn: NextTurn;
}

/**
 * Narrows the candidates of a large sort by value to its limit and one more key, so that it never holds all values.
 * Returns the keys of any other request unchanged.
 * @throws RecordMissing, as a rejection
 */
export function firstByValue(
  states: readonly KeyState[],
  request: etcdserverpb.RangeRequest,
  reading: Reading,
): Awaitable<readonly KeyState[]> {
  const dropsKeys = isByValue(request) && request.limit > 0n && Number(request.limit) + 1 < states.length;
  return dropsKeys && recordBytesOf(states) > minBatchBytes ? selectInBatches(states, request, reading) : states;
}

async function selectInBatches(
  states: readonly KeyState[],
  request: etcdserverpb.RangeRequest,
  { records, meter, nextTurn }: Reading,
): Promise<readonly KeyState[]> {
  let first: readonly { readonly state: KeyState; readonly value: Uint8Array }[] = [];
  let heldBytes = 0;
  const hold = (bytes: number): void => {
    meter.charge(0, bytes - heldBytes);
    heldBytes = bytes;
  };
  for (let next = 0; next < states.length;) {
    await nextTurn();
    const batch: KeyState[] = [];
    let batchBytes = 0;
    // Each batch sorts the result again, so batches grow with it.
    for (; next < states.length && batchBytes < Math.max(minBatchBytes, heldBytes / 2); next += 1) {
      batch.push(states[next]!);
      batchBytes += states[next]!.bytes;
    }
    hold(heldBytes + batchBytes);
    const loaded = await mapInTurns(batch, (some) => records.readBytes(some), nextTurn);
    const added = batch.map((state, at) => ({ state, value: readRecordValue(loaded[at]!) }));
    // The sort is stable, so equal values stay in the order of their keys.
    const sorted = await sortInTurns(first.concat(added), (a, b) => compareValues(request, a.value, b.value), nextTurn);
    first = sorted.slice(0, Number(request.limit) + 1);
    hold(recordBytesOf(first.map(({ state }) => state)));
  }
  hold(0);
  return first.map(({ state }) => state);
}
