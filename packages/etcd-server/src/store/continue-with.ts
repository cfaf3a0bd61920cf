import type { Awaitable } from '@tikv-client/engine';

/** Passes a value to `proceed`: synchronously if it is available, and later if it is a promise. */
export function continueWith<Value, Next>(
  value: Awaitable<Value>,
  proceed: (value: Value) => Awaitable<Next>,
): Awaitable<Next> {
  return value instanceof Promise ? value.then(proceed) : proceed(value);
}
