import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { composeTimestamp, TimestampOracle } from './timestamp-oracle.js';

const steps = fc.array(
  fc.oneof(
    {
      weight: 6,
      arbitrary: fc.record({ kind: fc.constant('take' as const), count: fc.integer({ min: 1, max: 2 ** 18 - 1 }) }),
    },
    {
      weight: 2,
      arbitrary: fc.record({ kind: fc.constant('clock' as const), ms: fc.integer({ min: -5000, max: 5000 }) }),
    },
    { weight: 1, arbitrary: fc.record({ kind: fc.constant('leader' as const) }) },
  ),
  { maxLength: 100 },
);

function withLeader(now: () => number): TimestampOracle {
  const oracle = new TimestampOracle(now, 3000);
  oracle.leaderChanged();
  return oracle;
}

describe('TimestampOracle', () => {
  test('batches never overlap or go back, across any clock changes and leader changes', () => {
    fc.assert(
      fc.property(steps, (items) => {
        let now = 1_700_000_000_000;
        const oracle = withLeader(() => now);
        let highest = 0n;
        for (const step of items) {
          if (step.kind === 'clock') {
            now += step.ms;
          } else if (step.kind === 'leader') {
            oracle.leaderChanged();
          } else {
            const last = oracle.next(step.count);
            if (last === undefined) {
              throw new Error('a batch that fits was refused');
            }
            expect(last.logical).toBeLessThan(2 ** 18);
            // The first timestamp of the batch. All of them have the same physical time.
            const first = composeTimestamp({ physical: last.physical, logical: last.logical - step.count + 1 });
            expect(last.logical).toBeGreaterThanOrEqual(step.count);
            expect(first).toBeGreaterThan(highest);
            highest = composeTimestamp(last);
          }
        }
      }),
      { seed: 20261121, numRuns: 300 },
    );
  });

  test('follows the clock every 50 ms and counts logically in between', () => {
    let now = 5000.7;
    const oracle = withLeader(() => now);
    expect(oracle.next(1)).toEqual({ physical: 5000, logical: 1 });
    expect(oracle.next(10)).toEqual({ physical: 5000, logical: 11 });
    now = 5049;
    expect(oracle.next(3)).toEqual({ physical: 5000, logical: 14 });
    now = 5170;
    expect(oracle.next(3)).toEqual({ physical: 5150, logical: 3 });
  });

  test('a new leader starts after the persisted window and stays there until the clock catches up', () => {
    let now = 100_000;
    const oracle = withLeader(() => now);
    now = 107_000;
    oracle.leaderChanged();
    expect(oracle.next(1)).toEqual({ physical: 109_001, logical: 1 });
    now = 109_000;
    expect(oracle.next(1)).toEqual({ physical: 109_001, logical: 2 });
    now = 109_060;
    expect(oracle.next(1)).toEqual({ physical: 109_050, logical: 1 });
  });

  test('a leader that is elected after the window has passed starts at the clock', () => {
    let now = 100_000;
    const oracle = withLeader(() => now);
    oracle.leaderLost();
    now = 104_010;
    oracle.leaderChanged();
    expect(oracle.next(1)).toEqual({ physical: 104_010, logical: 1 });
  });

  test('the newest timestamp is the highest that was issued, also after a step back', () => {
    let now = 100_000;
    const oracle = withLeader(() => now);
    oracle.next(4);
    now += 500;
    oracle.stepBack(1000);
    oracle.next(1);
    expect(oracle.newest).toBe(composeTimestamp({ physical: 100_000, logical: 4 }));
  });

  test('rejects a batch that does not fit into one millisecond', () => {
    const oracle = withLeader(() => 1);
    expect(oracle.next(2 ** 18)).toBeUndefined();
    expect(oracle.next(2 ** 18 - 1)).toEqual({ physical: 1, logical: 2 ** 18 - 1 });
    expect(oracle.next(1)).toEqual({ physical: 2, logical: 1 });
  });

  test('a step back repeats earlier timestamps, and continues from there', () => {
    let now = 100_000;
    const oracle = withLeader(() => now);
    const before = oracle.next(1);
    oracle.stepBack(1000);
    expect(before).toEqual({ physical: 100_000, logical: 1 });
    expect(oracle.next(1)).toEqual({ physical: 99_000, logical: 1 });
    now += 50;
    expect(oracle.next(1)).toEqual({ physical: 99_050, logical: 1 });
  });
});
