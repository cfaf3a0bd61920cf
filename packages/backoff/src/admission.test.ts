import { getEventListeners } from 'node:events';
import { DeadlineExceededError } from '@tikv-client/errors';
import { SimulatedClock } from '@tikv-client/runtime';
import { expect, test } from 'vitest';
import { Admission } from './admission.js';

function setUp() {
  const clock = new SimulatedClock();
  const admission = new Admission(clock, 2);
  /** Resolves with the time that the call has waited, or with its error. */
  const call = async (takesMs: number, timeoutMs = Infinity, signal?: AbortSignal): Promise<unknown> => {
    const enteredAt = clock.monotonic();
    const limits = { deadline: enteredAt + timeoutMs, signal };
    try {
      await admission.enter(limits);
    } catch (error) {
      return error;
    }
    const waitedMs = clock.monotonic() - enteredAt;
    await clock.sleep(takesMs);
    admission.leave(limits);
    return waitedMs;
  };
  return {
    clock,
    admission,
    call,
    all: (calls: Promise<unknown>[]) => clock.runUntil(Promise.all(calls), { limitMs: 600_000 }),
  };
}

test('calls beyond the limit start in order, in each burst, and leave no listener', async () => {
  const { call, all } = setUp();
  const { signal } = new AbortController();
  for (let burst = 0; burst < 2; burst += 1) {
    expect(await all([10, 25, 10, 10, 10].map((ms) => call(ms, 100, signal)))).toEqual([0, 0, 10, 20, 25]);
  }
  expect(getEventListeners(signal, 'abort')).toEqual([]);
});

test('calls that are stuck delay the next ones by two seconds', async () => {
  const { call, all } = setUp();
  expect(await all(Array.from({ length: 5 }, () => call(60_000)))).toEqual([0, 0, 2_000, 2_000, 4_000]);
});

test('a waiting call ends at its deadline, abort or close, and takes no place', async () => {
  const { clock, admission, call, all } = setUp();
  const controller = new AbortController();
  clock.setTimer(5, () => controller.abort('aborted'));
  clock.setTimer(15, () => admission.close('closed'));
  const calls = [
    call(10),
    call(50),
    call(1, 5),
    call(1, 100, controller.signal),
    call(1, 100, AbortSignal.abort('early')),
    call(50),
    call(1),
  ];
  expect(await all(calls)).toEqual([0, 0, expect.any(DeadlineExceededError), 'aborted', 'early', 10, 'closed']);
});

test('calls that are stuck do not keep out a series of calls with short timeouts', async () => {
  const { clock, call, all } = setUp();
  await all([clock.sleep(5_000)]);
  const series = async (): Promise<unknown[]> => [await call(1, 1_200), await call(1, 1_200), await call(1, 1_200)];
  expect(await all([call(60_000), call(60_000), series()])).toEqual([0, 0, [expect.any(DeadlineExceededError), 0, 0]]);
});

test('a call that an active call awaits does not wait behind the rest of the burst', async () => {
  const { clock, admission, call, all } = setUp();
  const outer = async (): Promise<unknown> => {
    const limits = { deadline: 1_000, signal: undefined };
    await admission.enter(limits);
    await clock.sleep(10);
    const nestedWaitMs = await call(10, 100);
    admission.leave(limits);
    return nestedWaitMs;
  };
  expect(await all(Array.from({ length: 7 }, outer))).toEqual([0, 0, 0, 0, 0, 0, 0]);
});

test('a later call does not wait behind calls that have taken exactly the last place', async () => {
  const { clock, call, all } = setUp();
  const later = async (atMs: number, takesMs: number): Promise<unknown> => {
    await clock.sleep(atMs);
    return call(takesMs, 1_000);
  };
  expect(await all([later(5, 60_000), later(10, 60_000), later(100, 1)])).toEqual([0, 0, 0]);
});

test('a waiting call fails at its deadline, before a place is free', async () => {
  const { clock, call, all } = setUp();
  const start = clock.monotonic();
  const calls = [call(100), call(100), call(1, 5).then((error) => [error, clock.monotonic() - start])];
  expect(await all(calls)).toEqual([0, 0, [expect.any(DeadlineExceededError), 5]]);
});
