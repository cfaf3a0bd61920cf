import type { Backoffer } from '@tikv-client/backoff';
import { DeadlineExceededError, RegionUnavailableError, ServerError, redactText } from '@tikv-client/errors';
import type { RedactMode } from '@tikv-client/errors';
import type { Region, Replica, ReplicaSelector } from '@tikv-client/region-cache';
import type { RpcError, StoreRpc } from '@tikv-client/rpc';

/** Builds a call's timeout error. `last` is the failure of the latest attempt, which no backoff has recorded. */
export function deadlineError(
  what: string,
  backoffer: Backoffer | undefined,
  last?: { readonly reason: Error; readonly now: number },
): DeadlineExceededError {
  const attempts = [...(backoffer?.latestAttempts() ?? [])];
  if (last !== undefined) attempts.push({ kind: undefined, reason: last.reason, time: last.now });
  return new DeadlineExceededError({ what, attempts });
}

/** The error for a request that no retry can fix. */
export function serverError(command: string, error: RpcError): ServerError {
  const { message, address } = error;
  return new ServerError({ message, command, address }, { cause: error });
}

/** For a response that exceeds the receive limit and cannot be requested in smaller parts. */
export function tooLargeError(command: string, error: RpcError): ServerError {
  const message = `the response is too large; request less data or raise channel.maxReceiveBytes (${error.message})`;
  return new ServerError({ message, command, address: error.address }, { cause: error });
}

/** Redacts a store's error message, which may contain keys. */
export function redacted(failure: unknown, mode: RedactMode): unknown {
  if (mode === 'off' || !(failure instanceof ServerError)) return failure;
  const { command, address, text } = failure;
  return new ServerError({ command, address, message: redactText(text, mode) });
}

/** Builds the error that explains, for each store, why its replica is unusable. The leader comes first. */
export function regionUnavailable(
  region: Region,
  selector: ReplicaSelector | undefined,
  rpc: Partial<Pick<StoreRpc, 'lastError' | 'obstacle'>>,
): RegionUnavailableError {
  const problems = region.replicas.map((replica, index) => {
    const { id, address } = replica.store;
    return {
      storeId: id,
      address,
      problem: problemOf(replica, selector?.errorsOf(index) ?? [], rpc.lastError?.(address) ?? rpc.obstacle?.(address)),
      index,
    };
  });
  const leaderFirst = problems.sort((a, b) => Number(b.index === region.leader) - Number(a.index === region.leader));
  return new RegionUnavailableError(
    region.id,
    leaderFirst.map(({ storeId, address, problem }) => ({ storeId, address, problem })),
  );
}

function problemOf({ store, storeEpoch }: Replica, errors: readonly string[], lastError: string | undefined): string {
  if (store.state === 'tombstone') return 'has been removed';
  if (store.liveness !== 'reachable') {
    return `cannot be reached${lastError === undefined ? '' : `: ${lastError}`}`;
  }
  if (errors.length > 0) return `answered ${errors.join(', ')}`;
  return store.failEpoch === storeEpoch ? 'is not the leader' : 'has failed since the region was looked up';
}
