import type { kvrpcpb } from '@tikv-client/kvproto';
import type { ActionResult } from '../mvcc/action-result.js';
import { keyErrors } from '../mvcc/key-errors.js';
import { lockInfoOf } from '../mvcc/lock-info.js';
import { MvccKey } from '../mvcc/mvcc-key.js';
import { MvccReader } from '../mvcc/mvcc-reader.js';
import type { MvccView } from '../mvcc/mvcc-view.js';
import { MvccWriter, unchanged } from '../mvcc/mvcc-writer.js';
import { rollBackKey } from './roll-back-key.js';

/**
 * KvCleanup: rolls one key back unless its lock is live at `currentTs`, where 0 ignores the TTL. For a committed
 * transaction it returns the commit timestamp without an error.
 */
export function cleanup(view: MvccView, request: kvrpcpb.CleanupRequest): ActionResult<kvrpcpb.CleanupResponse> {
  const { key, startVersion: startTs, currentTs } = request;
  const writer = new MvccWriter();
  const failure = rollBackKey(new MvccReader(view), writer, new MvccKey(key), { startTs, currentTs, protect: true });
  const done: kvrpcpb.CleanupResponse = { regionError: undefined, error: undefined, commitVersion: 0n };
  if (failure?.kind === 'committed') return writer.discard({ ...done, commitVersion: failure.commitTs });
  if (failure !== undefined) return unchanged({ ...done, error: keyErrors.locked(lockInfoOf(key, failure.lock)) });
  return writer.result(done);
}
