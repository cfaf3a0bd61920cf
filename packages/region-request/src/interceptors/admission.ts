import { ClosedError } from '@tikv-client/errors';
import type { InterceptorWaits } from './interceptor-wait.js';
import type { Permit, RpcCall } from './rpc-call.js';

/**
 * Decides when an attempt may start. Unlike a wait in an interceptor, a wait for admission comes before the attempt: the
 * request is built again afterwards, so its lock TTL and its timeouts count from then, and the wait is not attributed to
 * the store.
 */
export interface Admission {
  /** Returns `undefined` if the attempt needs no permit. Must not throw: a rejection goes through `Permit.granted`. */
  admit(call: RpcCall): Permit | undefined;
}

/** Resolves when the permit is granted. Rejects if it is denied, at the deadline, on abort and when the client closes. */
export async function waitForPermit(
  waits: InterceptorWaits,
  { granted }: Permit,
  { deadline, signal }: { readonly deadline: number; readonly signal?: AbortSignal | undefined },
  deadlineError: () => Error,
): Promise<void> {
  await new Promise<void>((resolve, reject) => {
    const wait = waits.open(deadline, signal, (why) => {
      if (why === 'aborted') reject(signal?.reason as Error);
      else reject(why === 'closed' ? new ClosedError('client') : deadlineError());
    });
    void Promise.resolve(granted)
      .finally(() => wait.settle())
      .then(resolve, reject);
  });
}
