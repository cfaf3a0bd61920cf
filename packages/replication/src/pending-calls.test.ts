import { SimulatedClock } from '@tikv-client/runtime';
import { expect, test } from 'vitest';
import { PendingCalls } from './pending-calls.js';

function callsOf(clock = new SimulatedClock()) {
  return { clock, calls: new PendingCalls(clock, 1_000, () => new Error('too late')) };
}

test('a lazy signal is not created for a quick call, and aborts a slow one', async () => {
  const { calls } = callsOf();
  const caller = new AbortController();
  let signalRequests = 0;
  const signal = (): AbortSignal => {
    signalRequests += 1;
    return caller.signal;
  };
  const quick = calls.begin<string>({ signal });
  const slow = calls.begin<string>({ signal });
  const lost = calls.begin<string>({ signal: () => AbortSignal.abort(new Error('gone before')) });
  quick.resolve('done');
  expect(signalRequests).toBe(0);
  calls.tick();
  expect(signalRequests).toBe(0);
  calls.tick();
  calls.tick();
  expect(signalRequests).toBe(1);
  await expect(lost.promise).rejects.toThrow('gone before');
  caller.abort(new Error('given up'));
  await expect(slow.promise).rejects.toThrow('given up');
  expect(slow.isSettled).toBe(true);
  await expect(quick.promise).resolves.toBe('done');
});

test('a signal aborts its call at once, and an aborted one keeps the call from starting', async () => {
  const { calls } = callsOf();
  const caller = new AbortController();
  const call = calls.begin({ signal: caller.signal });
  caller.abort(new Error('given up'));
  await expect(call.promise).rejects.toThrow('given up');
  expect(() => calls.begin({ signal: caller.signal })).toThrow('given up');
});

test('the deadline of the caller applies unless the timeout is shorter', async () => {
  const { calls, clock } = callsOf();
  const ends: string[] = [];
  const follow = (name: string, deadline: number | undefined): void => {
    calls.begin({ deadline }).promise.catch(() => ends.push(`${name} ${Math.round(clock.monotonic() / 100) * 100}`));
  };
  follow('soon', clock.monotonic() + 200);
  follow('never', Infinity);
  follow('unsaid', undefined);
  const begun = clock.monotonic();
  await clock.advance(2_000);
  expect(ends).toEqual([`soon ${begun + 200}`, `never ${begun + 1_000}`, `unsaid ${begun + 1_000}`]);
  calls.close('stopped', 'the test is over');
});
