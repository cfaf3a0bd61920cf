import { SeededRandom, SimulatedClock } from '@tikv-client/runtime';
import { expect, test } from 'vitest';
import { Gathering } from './gathering.js';

/** A commit takes so long, and something a leader waits for no longer than `longestMs`. */
const commitMs = 2;
const longestMs = 8;

/** A leader under load for two simulated seconds. What it did in the second half, when it has got to know its callers. */
async function serve(load: (leader: { readonly clock: SimulatedClock; propose: () => void }) => (() => void) | void) {
  const clock = new SimulatedClock();
  const messages: { readonly proposals: number; readonly waitedMs: number }[] = [];
  let arrivals: number[] = [];
  let committing = 0;
  const gathering = new Gathering({
    clock,
    waiting: () => arrivals.length,
    isUnderWay: () => committing > 0,
    hasUnanswered: () => committing > 0,
    longestMs: () => longestMs,
    flush() {
      const taken = arrivals;
      arrivals = [];
      gathering.flushed(taken.length);
      if (taken.length === 0) return;
      const waitedMs = taken.reduce((sum, at) => sum + clock.monotonic() - at, 0);
      if (clock.monotonic() > 1_000) messages.push({ proposals: taken.length, waitedMs });
      committing += 1;
      clock.setTimer(commitMs, () => {
        committing -= 1;
        gathering.answered(taken.length);
        for (const _ of taken) onAnswer?.();
      });
    },
  });
  const propose = (): void => {
    arrivals.push(clock.monotonic());
    gathering.arrived();
  };
  const onAnswer = load({ clock, propose });
  await clock.advance(2_000);
  const proposals = messages.reduce((sum, message) => sum + message.proposals, 0);
  const waitedMs = messages.reduce((sum, message) => sum + message.waitedMs, 0);
  return { aMessage: proposals / messages.length, meanWaitMs: waitedMs / proposals };
}

test('callers who come back after their answers share one message, also those of other members', async () => {
  const { aMessage } = await serve(({ clock, propose }) => {
    const random = new SeededRandom(1);
    const callAgain = (): void => {
      // Two of three are answered by another member, which hears of the commit later, and sends on what comes next.
      const isElsewhere = random.below(3) > 0;
      clock.setTimer((isElsewhere ? 1.5 : 0.2) + random.below(100) / 100, propose);
    };
    for (let caller = 0; caller < 64; caller++) callAgain();
    return callAgain;
  });
  expect(aMessage).toBeGreaterThan(56);
});

test.each([0.5, 1, 3, 10, 30])(
  'of callers who wait for no answers, %d a millisecond, each waits for the commit before and hardly longer',
  async (perMs) => {
    const { meanWaitMs } = await serve(({ clock, propose }) => {
      const random = new SeededRandom(1);
      const callOn = (): void => {
        propose();
        clock.setTimer(-Math.log(1 - random.next()) / perMs, callOn);
      };
      callOn();
    });
    expect(meanWaitMs).toBeLessThan(0.7 * commitMs);
  },
);
