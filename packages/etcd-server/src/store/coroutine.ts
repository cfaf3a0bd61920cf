import type { Awaitable } from '@tikv-client/engine';

/** Work that completes synchronously unless it has to wait. It yields the promises that it waits for. */
export type Coroutine<Result> = Generator<Promise<unknown>, Result, unknown>;

/** Runs a coroutine. If a yielded promise rejects, the result rejects too. */
export function run<Result>(work: Coroutine<Result>): Awaitable<Result> {
  const step = work.next();
  return step.done === true ? step.value : finish(work, step.value);
}

async function finish<Result>(work: Coroutine<Result>, awaited: Promise<unknown>): Promise<Result> {
  let step = work.next(await awaited);
  while (step.done !== true) step = work.next(await step.value);
  return step.value;
}

/** The `await` of a coroutine: `yield* settled(value)` suspends only if `value` is a promise. */
export function* settled<Value>(value: Awaitable<Value>): Coroutine<Value> {
  return value instanceof Promise ? ((yield value) as Value) : value;
}
