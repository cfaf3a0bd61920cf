import { expect, test } from 'vitest';
import { Pacer } from './pacer.js';

/** Runs a job of equal steps on a clock whose timers fire at once. */
async function run(steps: number, stepMs: number, isBehind = (): boolean => false) {
  const seen = { elapsedMs: 0, sleeps: [] as number[], yields: 0 };
  const clock = {
    monotonic: () => seen.elapsedMs,
    nextTurn(resume: () => void) {
      seen.yields += 1;
      resume();
    },
    setTimer(ms: number, resume: () => void) {
      seen.sleeps.push(Math.round(ms));
      seen.elapsedMs += ms;
      resume();
      return { cancel: () => undefined, unref: () => undefined };
    },
  };
  const pacer = new Pacer(clock, isBehind);
  for (let step = 0; step < steps; step += 1) {
    seen.elapsedMs += stepMs;
    await pacer.pause();
  }
  return seen;
}

test('a short job sleeps after each slice, and takes a twentieth of the time', async () => {
  expect(await run(7, 0.3)).toMatchObject({ sleeps: [11, 11, 11], yields: 0 });
});

test("a long job's share grows to a half", async () => {
  expect((await run(4_000, 1)).elapsedMs / 1000).toBeCloseTo(19, 0);
  expect((await run(20_000, 2)).sleeps.at(-1)).toBe(2);
});

test('a step that was held up causes no long sleep', async () => {
  expect(await run(1, 1_000)).toMatchObject({ sleeps: [50] });
});

test('a job that was behind once only yields from then on, after longer slices', async () => {
  let checks = 0;
  expect(await run(31, 1, () => ++checks === 1)).toMatchObject({ sleeps: [], yields: 4 });
});

test('steps that take no time each yield', async () => {
  expect(await run(3, 0)).toMatchObject({ sleeps: [], yields: 3 });
});
