import { kvrpcpb } from '@tikv-client/kvproto';
import type { ReadScope } from '../mvcc/read-conflict.js';

interface ReadRequest {
  readonly context: kvrpcpb.Context | undefined;
  readonly version: bigint;
}

/**
 * A request's visibility rules. With `needCommitTs`, `committed_locks` is ignored: a value read from a lock would have
 * no commit timestamp.
 */
export function readScopeOf({ context, version }: ReadRequest, needCommitTs = false): ReadScope {
  return {
    version,
    isolation: context?.isolationLevel ?? kvrpcpb.IsolationLevel.SI,
    bypass: context?.resolvedLocks ?? [],
    access: needCommitTs ? [] : (context?.committedLocks ?? []),
    replicaRead: context?.replicaRead ?? false,
  };
}
