import { copyBytes } from '@tikv-client/codec';
import type { KeyRange } from '@tikv-client/codec';
import type { ModeRequester } from '@tikv-client/connection/internal';
import { ServerError } from '@tikv-client/errors';
import { commands } from '@tikv-client/kvproto';
import { jsonReady } from '@tikv-client/runtime';
import type { CallLimits } from '@tikv-client/runtime';
import { keyHistoryOf } from '@tikv-client/txnkv';
import type { KeyHistory } from '@tikv-client/txnkv';

/** A key that a transaction wrote, with its history. */
export interface WrittenKey extends KeyHistory {
  readonly key: Uint8Array;
}

/** The store reads all versions in a region, which can be slow. */
const attemptTimeoutMs = 30_000;

/** Finds the first key with a record of the transaction, searching the range's regions in order. */
export async function findTransaction(
  { requester }: Pick<ModeRequester, 'requester'>,
  startTs: bigint,
  { startKey, endKey }: KeyRange,
  limits: CallLimits,
): Promise<WrittenKey | undefined> {
  let cursor: Uint8Array | undefined = startKey;
  while (cursor !== undefined) {
    const from: Uint8Array = cursor;
    const { found, next } = await requester.send(
      commands.MvccGetByStartTs,
      { context: undefined, startTs },
      { ...limits, key: from, ahead: from !== startKey, operation: 'transaction search', attemptTimeoutMs },
      ({ error, key, info }, region) => {
        if (error !== '') throw new ServerError({ command: 'MvccGetByStartTs', message: error });
        const written = key.length === 0 ? undefined : { key: copyBytes(key), ...keyHistoryOf(info) };
        return { found: written, next: region.endKey };
      },
    );
    if (found !== undefined) return jsonReady(found);
    const isLast = next.length === 0 || (endKey.length > 0 && Buffer.compare(next, endKey) >= 0);
    cursor = isLast ? undefined : next;
  }
  return undefined;
}
