import type { kvrpcpb } from '@tikv-client/kvproto';
import type { ActionResult } from '../mvcc/action-result.js';
import { keyErrors } from '../mvcc/key-errors.js';
import { MvccKey } from '../mvcc/mvcc-key.js';
import { MvccReader } from '../mvcc/mvcc-reader.js';
import type { MvccView } from '../mvcc/mvcc-view.js';
import { MvccWriter } from '../mvcc/mvcc-writer.js';
import { rollBackKey } from './roll-back-key.js';

/** KvBatchRollback: rolls back all keys of the request, or none if one of them is committed. */
export function batchRollback(
  view: MvccView,
  request: kvrpcpb.BatchRollbackRequest,
): ActionResult<kvrpcpb.BatchRollbackResponse> {
  const writer = new MvccWriter();
  const error = rollBackKeys(new MvccReader(view), writer, request.keys, request.startVersion);
  const reply = { regionError: undefined, error, execDetailsV2: undefined };
  return error === undefined ? writer.result(reply) : writer.discard(reply);
}

/**
 * Rolls keys back. A key without a lock gets an unprotected rollback record, which a later rollback may delete. Returns
 * an error for the first key that is committed.
 */
export function rollBackKeys(
  reader: MvccReader,
  writer: MvccWriter,
  keys: readonly Uint8Array[],
  startTs: bigint,
): kvrpcpb.KeyError | undefined {
  for (const raw of keys) {
    const key = new MvccKey(raw);
    const failure = rollBackKey(reader, writer, key, { startTs, currentTs: 0n, protect: false });
    if (failure?.kind === 'committed') return keyErrors.committed(startTs, failure.commitTs, raw);
  }
  return undefined;
}
