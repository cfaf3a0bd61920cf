import { composeTimestamp, extractPhysical } from '@tikv-client/codec';
import type { TikvVersion } from '@tikv-client/embedded-tikv';
import { commands, kvrpcpb } from '@tikv-client/kvproto';
import type { Clock } from '@tikv-client/runtime';
import type { RpcCall, RpcInterceptor } from 'tikv-client';

const skip = kvrpcpb.PrewriteRequest_PessimisticAction.SKIP_PESSIMISTIC_CHECK;
const forceLock = kvrpcpb.PessimisticLockWakeUpMode.WakeUpModeForceLock;
const lockedWithConflict = kvrpcpb.PessimisticLockKeyResultType.LockResultLockedWithConflict;

/** Returns a call's prewrite request if it uses 1PC or async commit. */
function shortPrewrite({ command, request }: RpcCall): kvrpcpb.PrewriteRequest | undefined {
  if (command.name !== commands.KvPrewrite.name) return undefined;
  const prewrite = request as kvrpcpb.PrewriteRequest;
  return prewrite.tryOnePc || prewrite.useAsyncCommit ? prewrite : undefined;
}

/**
 * Rolls back a fair lock that was retried or acquired with a conflict, and then commits as if the key had never been
 * locked.
 */
function forgetFairLocks(clock: Clock): RpcInterceptor {
  const forgotten = new Set<string>();
  const nameOf = (startTs: bigint, key: Uint8Array): string => `${startTs} ${Buffer.from(key).toString('hex')}`;
  return {
    name: 'bug',
    async intercept(call, next) {
      const { command, attempt } = call;
      if (command.name === commands.KvPrewrite.name) {
        const request = call.request as kvrpcpb.PrewriteRequest;
        const isForgotten = request.mutations.map(({ key }) => forgotten.has(nameOf(request.startVersion, key)));
        return next({
          ...call,
          request: {
            ...request,
            pessimisticActions: request.pessimisticActions.map((action, at) =>
              isForgotten[at] === true ? skip : action,
            ),
            forUpdateTsConstraints: request.forUpdateTsConstraints.filter(({ index }) => isForgotten[index] !== true),
          },
        });
      }
      const answer = await next(call);
      if (command.name !== commands.KvPessimisticLock.name) return answer;
      const { wakeUpMode, startVersion, mutations } = call.request as kvrpcpb.PessimisticLockRequest;
      const { errors, regionError, results } = answer as kvrpcpb.PessimisticLockResponse;
      const isRetried = attempt > 1 || results.some(({ type }) => type === lockedWithConflict);
      if (!isRetried || wakeUpMode !== forceLock || errors.length > 0 || regionError !== undefined) return answer;
      const keys = mutations.map(({ key }) => key);
      const rollback = kvrpcpb.PessimisticRollbackRequest.fromPartial({
        context: (call.request as kvrpcpb.PessimisticLockRequest).context,
        startVersion,
        forUpdateTs: 2n ** 63n,
        keys,
      });
      await next({ ...call, command: commands.KVPessimisticRollback as RpcCall['command'], request: rollback });
      for (const key of keys) forgotten.add(nameOf(startVersion, key));
      // The bug shows only if another transaction writes the key before the prewrite.
      await clock.sleep(150);
      return answer;
    },
  };
}

/**
 * Before a stale read, the client reads at "now" as its local clock extrapolates it. PD advances its time in steps, so
 * that timestamp can be ahead of PD.
 */
function readAtLocalTime(clock: Clock): RpcInterceptor {
  let newest = { timestamp: 0n, seenAt: 0 };
  return {
    name: 'bug',
    async intercept(call, next) {
      const request = call.request as { readonly version?: bigint; readonly context: kvrpcpb.Context };
      const { version = 0n, context } = request;
      if (version > newest.timestamp) newest = { timestamp: version, seenAt: clock.monotonic() };
      if (context.staleRead) {
        const nowMs = Math.floor(extractPhysical(newest.timestamp) + clock.monotonic() - newest.seenAt);
        const replicaRead = { ...context, staleRead: false, replicaRead: true };
        await next({ ...call, request: { ...request, context: replicaRead, version: composeTimestamp(nowMs, 0) } });
      }
      return next(call);
    },
  };
}

/** After a fair lock's conflict, the next lock request carries the conflict's timestamp, which a store computed and PD may not have issued. */
function reuseConflictTimestamp(): RpcInterceptor {
  return {
    name: 'bug',
    async intercept(call, next) {
      const response = await next(call);
      if (call.command.name !== commands.KvPessimisticLock.name) return response;
      const [result] = (response as kvrpcpb.PessimisticLockResponse).results;
      if (result?.type !== lockedWithConflict) return response;
      const request = call.request as kvrpcpb.PessimisticLockRequest;
      await next({ ...call, request: { ...request, forUpdateTs: result.lockedWithConflictTs, checkExistence: true } });
      return response;
    },
  };
}

/** After it has rolled back another transaction's pessimistic lock, the client rolls back the region whatever the store's version. */
function rollBackWithoutKeys(): RpcInterceptor {
  const own = new Set<bigint>();
  return {
    name: 'bug',
    async intercept(call, next) {
      const request = call.request as kvrpcpb.PessimisticRollbackRequest;
      if (call.command.name === commands.KvPessimisticLock.name) own.add(request.startVersion);
      const response = await next(call);
      if (call.command.name === commands.KVPessimisticRollback.name && !own.has(request.startVersion)) {
        await next({ ...call, request: { ...request, keys: [] } });
      }
      return response;
    },
  };
}

/** The release on which a bug runs by default, for bugs that are harmless on the main branch. */
export const releaseOfBug: Readonly<Record<string, TikvVersion>> = { 'rollback-without-keys': '7.5' };

/** The seeded client bugs that the simulation must find. Each creates an interceptor for one client. */
export const clientBugs: Readonly<Record<string, (clock: Clock) => RpcInterceptor>> = {
  'read-at-local-time': readAtLocalTime,
  'conflict-timestamp-reused': reuseConflictTimestamp,
  'fair-lock-forgotten-on-retry': forgetFairLocks,
  'rollback-without-keys': rollBackWithoutKeys,
  /**
   * Async commit and 1PC omit the fresh `minCommitTs` that orders them after transactions that have already completed.
   */
  'commit-timestamp-not-asked-for': () => ({
    name: 'bug',
    intercept: (call, next) => {
      const prewrite = shortPrewrite(call);
      if (prewrite === undefined) return next(call);
      const { startVersion, forUpdateTs } = prewrite;
      const minCommitTs = (forUpdateTs > startVersion ? forUpdateTs : startVersion) + 1n;
      return next({ ...call, request: { ...prewrite, minCommitTs } });
    },
  }),
  /** A one-phase commit counts as committed even if the store has not responded. */
  'unanswered-commit-taken-for-done': () => ({
    name: 'bug',
    intercept: async (call, next) => {
      const prewrite = shortPrewrite(call);
      if (prewrite?.tryOnePc !== true) return next(call);
      return next(call).catch(() => kvrpcpb.PrewriteResponse.fromPartial({ onePcCommitTs: prewrite.minCommitTs }));
    },
  }),
};
