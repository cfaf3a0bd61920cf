import { ClosedError, DeadlineExceededError, ServerError, TikvError } from '@tikv-client/errors';
import type { Command, metapb } from '@tikv-client/kvproto';
import type { PdClient } from '@tikv-client/pd-client';
import type { StoreRpc } from '@tikv-client/rpc';
import type { CallLimits, Clock } from '@tikv-client/runtime';
import { rowStores } from './row-stores.js';

/** The components that store-wide calls use. */
export interface StoreAccess {
  readonly pd: Pick<PdClient, 'getAllStores' | 'getRegionById'>;
  readonly rpc: Pick<StoreRpc, 'send'>;
  readonly clock: Clock;
}

/** Sends one request to one store, without retries. Rejects with the `StoreRpc` error or `signal.reason`. */
export async function callStore<Req, Res>(
  { rpc }: Pick<StoreAccess, 'rpc'>,
  { address }: Pick<metapb.Store, 'address'>,
  command: Command<Req, Res>,
  request: Req,
  { deadline, signal }: CallLimits,
): Promise<Res> {
  return new Promise((resolve, reject) => {
    rpc.send(address, command, request, { deadline, signal }, (error, response) => {
      if (response !== undefined) resolve(response);
      else reject(signal?.aborted === true ? (signal.reason as Error) : (error as Error));
    });
  });
}

/**
 * Runs `call` for all TiKV stores in parallel, and waits for all of them even if one fails. One error names all stores
 * that failed: `DeadlineExceededError` after the deadline, and otherwise `ServerError`.
 */
export async function callEveryStore<T>(
  access: StoreAccess,
  operation: string,
  limits: CallLimits,
  call: (store: metapb.Store) => Promise<T>,
): Promise<T[]> {
  const stores = await rowStores(access.pd, limits);
  const outcomes = await Promise.allSettled(stores.map(call));
  limits.signal?.throwIfAborted();
  const results: T[] = [];
  const failures: { readonly store: metapb.Store; readonly reason: Error }[] = [];
  for (const [index, outcome] of outcomes.entries()) {
    if (outcome.status === 'fulfilled') results.push(outcome.value);
    else failures.push({ store: stores[index] as metapb.Store, reason: outcome.reason as Error });
  }
  const [first] = failures;
  if (first === undefined) return results;
  if (first.reason instanceof ClosedError || !(first.reason instanceof TikvError)) throw first.reason;
  if (access.clock.monotonic() >= limits.deadline) {
    const attempts = failures.map(({ reason }) => ({ kind: undefined, reason, time: access.clock.now() }));
    throw new DeadlineExceededError({ what: operation, attempts });
  }
  const message = failures.map(({ store: { id }, reason }) => `store ${id}: ${reason.message}`).join('; ');
  throw new ServerError({ command: operation, message, address: first.store.address }, { cause: first.reason });
}
