import type { kvrpcpb } from '@tikv-client/kvproto';
import type { ActionResult } from '../mvcc/action-result.js';
import { keyErrors } from '../mvcc/key-errors.js';
import { MvccKey } from '../mvcc/mvcc-key.js';
import { MvccReader } from '../mvcc/mvcc-reader.js';
import type { MvccView } from '../mvcc/mvcc-view.js';
import { MvccWriter, unchanged } from '../mvcc/mvcc-writer.js';
import { commitKey } from './commit-key.js';

/** KvCommit: commits all keys of the request or none. It is idempotent, and ignores TTLs. */
export function commit(view: MvccView, request: kvrpcpb.CommitRequest): ActionResult<kvrpcpb.CommitResponse> {
  const { startVersion: startTs, commitVersion: commitTs, commitRole: role } = request;
  if (commitTs <= startTs) return unchanged(errorResponse(keyErrors.invalidTxnTso(startTs, commitTs)));
  const reader = new MvccReader(view);
  const writer = new MvccWriter();
  for (const raw of request.keys) {
    const error = commitKey(reader, writer, new MvccKey(raw), { startTs, commitTs, role });
    if (error !== undefined) return unchanged(errorResponse(error));
  }
  return writer.result({ regionError: undefined, error: undefined, commitVersion: commitTs, execDetailsV2: undefined });
}

function errorResponse(error: kvrpcpb.KeyError): kvrpcpb.CommitResponse {
  return { regionError: undefined, error, commitVersion: 0n, execDetailsV2: undefined };
}
