import type { commands, kvrpcpb } from '@tikv-client/kvproto';

/** Larger than every timestamp. A store ignores it when it updates `max_ts`. */
const unbounded = 2n ** 64n - 1n;

type Commands = typeof commands;
type RequestOf<Name extends keyof Commands> = ReturnType<Commands[Name]['request']['decode']>;
type Rules = { readonly [Name in keyof Commands]?: (request: RequestOf<Name>) => bigint };

/** A stale read does not raise `max_ts`. If it is retried on the leader, the retry has no `staleRead` flag and does. */
function ofRead({ context, version }: { context: kvrpcpb.Context | undefined; version: bigint }): bigint {
  return context?.staleRead === true ? 0n : bounded(version);
}

/**
 * The timestamp of each command that TiKV 6.5 to 9.0 feeds into `max_ts`. Timestamps that have the same effect, because
 * a later async or one-phase commit must exceed them, count too.
 */
const rules: Rules = {
  KvGet: ofRead,
  KvBatchGet: ofRead,
  KvScan: ofRead,
  KvBufferBatchGet: ofRead,
  KvPessimisticLock: ({ forUpdateTs }) => bounded(forUpdateTs),
  KvPrewrite: ({ startVersion, forUpdateTs }) => later(startVersion, forUpdateTs),
  KvFlush: ({ startTs }) => bounded(startTs),
  KvCheckTxnStatus: ({ lockTs, callerStartTs, currentTs }) => later(lockTs, later(callerStartTs, currentTs)),
  KvCheckSecondaryLocks: ({ startVersion }) => bounded(startVersion),
  KvCleanup: ({ startVersion }) => bounded(startVersion),
  KvScanLock: ({ maxVersion }) => bounded(maxVersion),
};

/**
 * The timestamp to which a request can raise a store's `max_ts`; 0n if it raises nothing. `min_commit_ts`, `max_commit_ts` and commit
 * timestamps do not count.
 */
export function raisedMaxTs(commandName: string, request: object): bigint {
  const rule = rules[commandName as keyof Commands] as ((request: object) => bigint) | undefined;
  return rule === undefined ? 0n : rule(request);
}

function bounded(timestamp: bigint): bigint {
  return timestamp === unbounded ? 0n : timestamp;
}

function later(a: bigint, b: bigint): bigint {
  return bounded(a) > bounded(b) ? a : bounded(b);
}
