import { kvrpcpb } from '@tikv-client/kvproto';
import type { RpcInterceptor } from 'tikv-client';

type Read = kvrpcpb.ScanRequest | kvrpcpb.BatchGetRequest;

/** Changes one read of a validation. `earlierTs` is the last timestamp that the client read at before the prewrite. */
type Bug = (read: Read, send: (read: Read) => Promise<unknown>, earlierTs: bigint) => Promise<unknown>;

/** Applies a bug to the reads that bypass the locks of one of the client's own validating transactions. */
function inValidations(bug: Bug): RpcInterceptor {
  const validating = new Map<bigint | undefined, bigint>();
  let latestTs = 0n;
  return {
    name: 'bug',
    intercept(call, next) {
      const { name } = call.command;
      const { startVersion, minCommitTs } = call.request as kvrpcpb.PrewriteRequest;
      if (name === 'KvPrewrite' && minCommitTs === 0n) validating.set(startVersion, latestTs);
      if (name === 'KvCommit' || name === 'KvBatchRollback') validating.delete(startVersion);
      if (name !== 'KvScan' && name !== 'KvBatchGet') return next(call);
      const read = call.request as Read;
      if (read.version > latestTs) latestTs = read.version;
      const earlierTs = validating.get(read.context?.resolvedLocks[0]);
      return earlierTs === undefined ? next(call) : bug(read, (request) => next({ ...call, request }), earlierTs);
    },
  };
}

/** The seeded bugs of serializable transactions. Each creates an interceptor for one client. */
export const validationBugs: Readonly<Record<string, () => RpcInterceptor>> = {
  'validated-too-early': () => inValidations((read, send, version) => send({ ...read, version })),
  'range-end-missed': () =>
    inValidations(async (read, send) => {
      const response = (await send(read)) as kvrpcpb.ScanResponse;
      // A validation asks for one pair more than it expects.
      return 'limit' in read ? { ...response, pairs: response.pairs.slice(0, read.limit - 1) } : response;
    }),
  'foreign-lock-skipped': () =>
    inValidations((read, send) =>
      send({ ...read, context: read.context && { ...read.context, isolationLevel: kvrpcpb.IsolationLevel.RC } }),
    ),
};
