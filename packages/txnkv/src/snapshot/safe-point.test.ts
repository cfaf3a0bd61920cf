import { SimulatedClock, silentLogger } from '@tikv-client/runtime';
import { describe, expect, test } from 'vitest';
import { BackgroundWork } from '../lock/background-work.js';
import { SafePoint } from './safe-point.js';

function safePoint(answer: () => Promise<bigint | undefined>) {
  const clock = new SimulatedClock();
  const known = new SafePoint({ txnSafePoint: answer }, clock, new BackgroundWork(10, silentLogger));
  const limits = (ms = 1000) => ({ deadline: clock.monotonic() + ms, signal: undefined });
  return { clock, known, limits };
}

describe('the safe point', () => {
  test('rejects timestamps below it, but not at or above it', async () => {
    const { clock, known, limits } = safePoint(async () => Promise.resolve(50n));
    await clock.runUntil(known.checkFresh(50n, limits()));
    expect(() => known.check(49n, limits())).toThrow(
      expect.objectContaining({ code: 'TXN_ABORTED_BY_GC', startTs: 49n, safePoint: 50n }) as Error,
    );
    for (const timestamp of [50n, 51n]) expect(known.check(timestamp, limits())).toBeUndefined();
  });

  test('never decreases', async () => {
    const answers = [50n, 40n, undefined];
    const { clock, known, limits } = safePoint(async () => Promise.resolve(answers.shift()));
    for (let i = 0; i < 3; i += 1) await clock.runUntil(known.checkFresh(60n, limits()));
    expect(known.known).toBe(50n);
  });

  test('is cached for 90 s, and refreshed in the background after 10 s', async () => {
    let asked = 0;
    const { clock, known, limits } = safePoint(async () => {
      asked += 1;
      return Promise.resolve(50n);
    });
    await clock.runUntil(known.checkFresh(60n, limits()));
    const passes = async (ms: number): Promise<void> => clock.runUntil(clock.sleep(ms)) as Promise<void>;
    await passes(9999);
    expect([known.check(60n, limits()), asked]).toEqual([undefined, 1]);
    await passes(1);
    expect([known.check(60n, limits()), asked]).toEqual([undefined, 2]);
    await passes(89_999);
    expect(known.check(60n, limits())).toBeUndefined();
    // The age of that lookup counts from when it was sent.
    await passes(90_000);
    expect(known.check(60n, limits())).toBeInstanceOf(Promise);
  });

  test('callers that arrive during a lookup share the next one', async () => {
    const answers: ((safePoint: bigint) => void)[] = [];
    const { clock, known, limits } = safePoint(async () => new Promise((resolve) => answers.push(resolve)));
    const first = known.checkFresh(60n, limits());
    await clock.advance(1);
    // The result of the first lookup may predate these calls.
    const others = Array.from({ length: 100 }, async () => known.checkFresh(60n, limits()));
    await clock.advance(1);
    answers[0]?.(50n);
    await clock.runUntil(first);
    await clock.advance(1);
    answers[1]?.(70n);
    const refused = expect.objectContaining({ status: 'rejected' }) as unknown;
    expect(await clock.runUntil(Promise.allSettled(others))).toEqual(others.map(() => refused));
    expect(answers.length).toBe(2);
  });

  test('a read that times out names the lookup that it waited for', async () => {
    const { clock, known, limits } = safePoint(async () => new Promise(() => undefined));
    void known.check(60n, limits(60_000));
    const second = known.check(60n, limits());
    await expect(clock.runUntil(Promise.resolve(second))).rejects.toThrow(
      'deadline exceeded: GC safe point lookup in PD',
    );
  });
});
