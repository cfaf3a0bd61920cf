import { kvrpcpb } from '@tikv-client/kvproto';
import type { ReadScope } from '../mvcc/read-conflict.js';

interface ReadRequest {
  readonly context: kvrpcpb.Context | undefined;
  readonly version: bigint;
}

/**
 * A request's visibility rules. With `needCommitTs` no lock is read through, because a lock has no commit timestamp.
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
