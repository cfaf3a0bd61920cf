import { SimulatedClock } from '@tikv-client/runtime';
import { expect, test } from 'vitest';
import { RangeTurns } from './range-turns.js';

const conflict = new Error('the conflict');
const unlimited = { deadline: Infinity, signal: undefined };

test('turns pass over calls that timed out or were aborted, and leave no timer', async () => {
  const clock = new SimulatedClock();
  const turns = new RangeTurns(clock);
  const startOf = async (range: string, limits = {}): Promise<number> => {
    const key = Buffer.from(range);
    const end = await turns.take({ start: key, end: new Uint8Array(0) }, { ...unlimited, ...limits }, conflict);
    const start = clock.monotonic();
    await clock.sleep(100);
    end([{ key }]);
    return start;
  };
  const aborted = { signal: AbortSignal.abort('aborted') };
  const calls = [startOf('a', aborted), startOf('a'), startOf('a', { deadline: 50 }), startOf('a'), startOf('b')];
  expect(await clock.runUntil(Promise.allSettled(calls))).toMatchObject([
    { reason: 'aborted' },
    { value: 0 },
    { reason: { code: 'DEADLINE_EXCEEDED', attempts: [{ reason: conflict }] } },
    { value: 100 },
    { value: 0 },
  ]);
  expect(clock.pendingTimers).toBe(0);
});

test.each([
  ['inside', 1, 'a'],
  ['outside', 2, 'z'],
])('a turn that wrote %s its range admits %i of the waiting calls', async (_where, expected, key) => {
  const clock = new SimulatedClock();
  const turns = new RangeTurns(clock);
  const take = () => turns.take({ start: Buffer.from('a'), end: Buffer.from('b') }, unlimited, conflict);
  const end = await take();
  let admitted = 0;
  for (const turn of [take(), take(), take()]) void turn.then(() => (admitted += 1));
  end([{ key: Buffer.from(key) }]);
  await clock.advance(1);
  expect(admitted).toBe(expected);
});

test('closing ends the waits at once', async () => {
  const clock = new SimulatedClock();
  const turns = new RangeTurns(clock);
  const take = () => turns.take({ start: new Uint8Array(0), end: new Uint8Array(0) }, unlimited, conflict);
  const earlier = [take(), take(), take()];
  turns.close();
  await clock.runUntil(Promise.all([...earlier, take()]));
  expect(clock.monotonic()).toBe(0);
});
