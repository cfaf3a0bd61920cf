import { SeededRandom } from '@tikv-client/runtime';
import type { TargetFaults } from '@tikv-client/workloads';
import { describe, expect, test } from 'vitest';
import { defaultTikvFaults } from '../config/default-faults.js';
import { limitsOf, planFaults } from './schedule.js';

const faults: TargetFaults = {
  names: defaultTikvFaults,
  draw: (name, random, _mode, keys) => {
    const text = `${name} ${Buffer.from(keys[random.below(keys.length)] ?? []).toString()}`;
    return { name, text, lasts: true, perform: async () => () => undefined };
  },
};

function plan(seed: number, durationMs = 8000): ReturnType<typeof planFaults> {
  const keys = ['a', 'b', 'c', 'd'].map((key) => Buffer.from(key));
  return planFaults({ faults, names: defaultTikvFaults, durationMs, mode: 'raw', keys }, new SeededRandom(seed));
}

describe('fault plan', () => {
  test('faults are in order, and each is healed before the run ends', () => {
    for (let seed = 0; seed < 50; seed++) {
      const planned = plan(seed);
      expect(planned.map(({ atMs }) => atMs)).toEqual(planned.map(({ atMs }) => atMs).sort((a, b) => a - b));
      for (const { atMs, action } of planned) expect(atMs + action.durationMs).toBeLessThanOrEqual(8000);
      const count = (name: string): number => planned.filter(({ action }) => action.fault.name === name).length;
      expect(defaultTikvFaults.map(count)).toEqual([2, 4, 1, 1]);
    }
  });

  test('the same seed gives the same plan', () => {
    const words = (seed: number): string[] => plan(seed).map(({ atMs, action }) => `${atMs} ${action.fault.text}`);
    expect(words(4)).toEqual(words(4));
    expect(words(4)).not.toEqual(words(5));
  });

  test('a fault lasts two seconds, or a fifth of the duration in a short run', () => {
    expect(plan(1, 30_000).map(({ action }) => action.durationMs)).toEqual(Array(8).fill(2000));
    expect(plan(1, 1000)[0]?.action.durationMs).toBe(200);
  });
});

describe('the limits of a workload', () => {
  test('are those requested', () => {
    const progress = { left: 3, done: [], elapsedMs: 0 };
    expect(limitsOf({ durationMs: 60_000 }, progress)).toEqual({ durationMs: 60_000, operations: undefined });
    expect(limitsOf({ operations: 10 }, progress)).toEqual({ durationMs: undefined, operations: 10 });
  });

  test.each([1, 3, 8, 16])(
    'by default let %i workloads finish within a minute, despite the time for loading and checking',
    (count) => {
      for (const overheadMs of [100, 1000, 2500]) {
        const done: { seconds: number }[] = [];
        let elapsedMs = 500;
        for (let left = count; left > 0; left--) {
          const { durationMs = Infinity } = limitsOf({}, { left, done, elapsedMs });
          done.push({ seconds: durationMs / 1000 });
          elapsedMs += durationMs + overheadMs;
          expect(durationMs).toBeLessThanOrEqual(5000);
        }
        expect(elapsedMs).toBeLessThan(60_000);
      }
    },
  );
});
