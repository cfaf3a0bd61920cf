import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { describe, expect, test, vi } from 'vitest';
import { OpenReads } from './open-reads.js';

const second = 1n << 28n;
const limit = 100n * second;

describe('open reads', () => {
  test('report the oldest timestamp until all reads of its second are released', () => {
    const reads = new OpenReads();
    const [first, sameSecond, later] = [second + 1n, second + 5n, 3n * second].map((timestamp) =>
      reads.hold(timestamp),
    );
    first?.release();
    first?.release();
    expect(reads.oldestBetween(0n, limit)).toBe(second + 1n);
    sameSecond?.release();
    expect(reads.oldestBetween(0n, limit)).toBe(3n * second);
    later?.release();
    expect(reads.oldestBetween(0n, limit)).toBe(limit);
  });

  test('ignore the reads of one second only if all of them are below the floor', () => {
    const reads = new OpenReads();
    const holds = [second + 1n, second + 5n].map((timestamp) => reads.hold(timestamp));
    expect(reads.oldestBetween(second + 3n, limit)).toBe(second + 3n);
    expect(reads.oldestBetween(second + 6n, limit)).toBe(limit);
    for (const hold of holds) hold.release();
  });

  test('forget a hold that is unreachable', async () => {
    setFlagsFromString('--expose-gc');
    const collect = runInNewContext('gc') as () => void;
    const reads = new OpenReads();
    reads.hold(second);
    const kept = reads.hold(2n * second);
    await vi.waitFor(() => {
      collect();
      expect(reads.oldestBetween(0n, limit)).toBe(2n * second);
    }, 20_000);
    kept.release();
  });
});
