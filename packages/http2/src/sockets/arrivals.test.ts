import { SimulatedClock } from '@tikv-client/runtime';
import { expect, test } from 'vitest';
import { Arrivals } from './arrivals.js';

/**
 * Simulates one new connection in each of `turns` iterations, and records how many had arrived when deferred input ran.
 */
async function connect(turns: number, msPerTurn: number): Promise<number[]> {
  const clock = new SimulatedClock();
  const arrivals = new Arrivals(clock);
  const heard: number[] = [];
  let come = 0;
  const turn = (): void => {
    if (come === turns) return;
    come += 1;
    arrivals.note();
    arrivals.defer(() => heard.push(come));
    if (msPerTurn === 0) clock.nextTurn(turn);
    else clock.setTimer(msPerTurn, turn);
  };
  turn();
  await clock.advance(10_000);
  expect(arrivals.isBusy).toBe(false);
  return heard;
}

test('existing connections wait while new ones arrive', async () => {
  expect(await connect(5, 0)).toEqual([5, 5, 5, 5, 5]);
});

test('existing connections do not wait for new ones that arrive after a pause', async () => {
  expect(await connect(3, 1)).toEqual([1, 2, 3]);
});

test('existing connections wait only for a limited time, even if new ones keep arriving', async () => {
  const clock = new SimulatedClock({ maxEventsPerInstant: Infinity });
  const arrivals = new Arrivals({ monotonic: () => clock.monotonic(), nextTurn: (act) => void clock.setTimer(1, act) });
  let heardAt: number | undefined;
  arrivals.note();
  arrivals.defer(() => (heardAt = clock.monotonic()));
  for (let at = 0; at < 1_000 && heardAt === undefined; at += 1) {
    arrivals.note();
    await clock.advance(1);
  }
  expect(heardAt).toBeLessThan(300);
});
