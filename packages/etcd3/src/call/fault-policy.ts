import type { IOptions } from './options.js';
import type { UnsupportedOptions } from './unsupported-options.js';

/** The part of a cockatiel policy that this package uses. Before cockatiel 3, the context has no signal. */
export interface FaultPolicy {
  execute<T>(attempt: (context?: { readonly signal?: AbortSignal }) => Promise<T>): Promise<T>;
}

/** Returns the policy in `faultHandling.global`, and reports the other fields as ignored. */
export function policyOf({ faultHandling }: IOptions, unsupported: UnsupportedOptions): FaultPolicy | undefined {
  const { global, ...rest } = faultHandling ?? {};
  const isPolicy = typeof (global as Partial<FaultPolicy> | undefined)?.execute === 'function';
  unsupported.check(isPolicy ? rest : { global, ...rest }, 'faultHandling.', () => true);
  return isPolicy ? (global as FaultPolicy) : undefined;
}

/** Runs a call under a policy. As in `etcd3`, a call that opens a circuit breaker fails with its own last error. */
export async function runUnder<T>(policy: FaultPolicy, send: (signal?: AbortSignal) => Promise<T>): Promise<T> {
  let lastError: unknown;
  try {
    return await policy.execute(async (context) => {
      try {
        return await send(context?.signal);
      } catch (error) {
        lastError = error;
        throw error;
      }
    });
  } catch (error) {
    throw 'isBrokenCircuitError' in Object(error) ? (lastError ?? error) : error;
  }
}
