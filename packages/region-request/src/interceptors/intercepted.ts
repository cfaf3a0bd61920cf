import { BodyMissingError, ClosedError } from '@tikv-client/errors';
import type { Interceptor, InterceptorChain } from '@tikv-client/interceptor';
import type { SendOptions, StoreRpc } from '@tikv-client/rpc';
import { mayBeApplied } from '../decide/may-be-applied.js';
import type { Abandonment, InterceptorWait, InterceptorWaits } from './interceptor-wait.js';
import type { RpcCall } from './rpc-call.js';

/** Observes, changes or replaces one attempt of a request. */
export type RpcInterceptor = Interceptor<RpcCall, unknown>;

/** Describes a valid list of interceptors, for error messages. */
export const interceptorsWanted = 'an array of interceptors, { name, intercept(call, next) }';

/**
 * Whether a value is a list of interceptors. Bare functions do not count, because interceptors replace each other by
 * name.
 */
export function areInterceptors(value: unknown): value is readonly RpcInterceptor[] {
  return (
    Array.isArray(value) &&
    value.every(
      (one: Partial<RpcInterceptor> | null | undefined) =>
        typeof one?.intercept === 'function' && typeof one.name === 'string',
    )
  );
}

/** Receives an attempt's result, once. `outcomeUnknown` means that a store may have applied it without the caller knowing. */
export interface InterceptedEnd {
  /** The interceptors have finished. If `error` is `undefined`, `response` is their result. */
  settled(error: unknown, response: unknown, outcomeUnknown: boolean): void;
  /** The call has stopped waiting for the named interceptors. */
  abandoned(why: Abandonment, names: readonly string[], outcomeUnknown: boolean): void;
}

/** Runs one attempt through the interceptors, the first outermost, until it finishes or the call is abandoned. */
export function startIntercepted(
  { rpc, waits }: { readonly rpc: Pick<StoreRpc, 'send'>; readonly waits: InterceptorWaits },
  call: RpcCall,
  layers: InterceptorChain<RpcCall, unknown>,
  options: SendOptions & { readonly deadline: number },
  end: InterceptedEnd,
): void {
  const { deadline, signal } = options;
  const wait = waits.open(deadline, signal, (why, { outcomeUnknown }) => {
    const names = layers.interceptors.map(({ name }) => name);
    end.abandoned(why, names, outcomeUnknown);
  });
  sendThrough(rpc, call, layers, options, wait).then(
    (response) => {
      if (wait.settle()) end.settled(undefined, response, wait.outcomeUnknown);
    },
    (error: unknown) => {
      if (wait.settle())
        end.settled(error ?? new Error('an interceptor threw undefined or null'), undefined, wait.outcomeUnknown);
    },
  );
}

/**
 * Sends the attempt through the interceptors. It sends nothing once `wait` is abandoned, because the caller has already
 * received the call's outcome.
 */
async function sendThrough(
  rpc: Pick<StoreRpc, 'send'>,
  call: RpcCall,
  layers: InterceptorChain<RpcCall, unknown>,
  options: SendOptions,
  wait: InterceptorWait,
): Promise<unknown> {
  const send = async (one: RpcCall): Promise<unknown> =>
    new Promise((resolve, reject) => {
      if (wait.abandoned) {
        reject(new ClosedError('call'));
        return;
      }
      const before = wait.outcomeUnknown;
      // An interceptor may send an additional read, which cannot make the outcome of the caller's write unknown.
      const canApply = one.command === call.command || one.command.access !== 'read';
      wait.outcomeUnknown ||= canApply;
      rpc.send(one.target.address, one.command, one.request, options, (error, response) => {
        wait.outcomeUnknown = before || (canApply && mayBeApplied(error, response));
        if (error !== undefined) reject(error);
        else if (response === undefined) reject(new BodyMissingError(one.command.name, one.target.address));
        else resolve(response);
      });
    });
  return layers.wrap(send)(call);
}
