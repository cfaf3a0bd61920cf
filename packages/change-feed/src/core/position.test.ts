import { describe, expect, test } from 'vitest';
import type { PositionScope } from './position.js';
import { Positions, copying } from './position.js';

const scope: PositionScope = {
  clusterId: 7_000_000_000_000_000_001n,
  codec: { apiVersion: 'v2', mode: 'txn', keyspaceId: 4 },
  range: { start: 'a', end: 'bc' },
};
const positions = new Positions(scope);
const timestamp = 460_000_000_000_000_000n;
/** Users have stored positions like this one. */
const stored = 'tikv1.7000000000000000001.4.460000000000000000.081df2bb32246443';

describe('a position', () => {
  test('keeps its format', () => {
    expect([positions.at(timestamp), positions.read('after', stored)]).toEqual([stored, timestamp]);
  });

  test('may be a bare timestamp', () => {
    expect(positions.timestampOf('after', timestamp)).toBe(timestamp);
  });

  test('of an incomplete copy has no timestamp', () => {
    expect(positions.read('after', positions.at(copying))).toBe(copying);
    expect(() => positions.timestampOf('after', positions.at(copying))).toThrow('the position of a complete copy');
  });

  test.each<[Partial<PositionScope>, string]>([
    [{ clusterId: 2n }, 'cluster 2, but it is from cluster 7000000000000000001'],
    [{ codec: { ...scope.codec, keyspaceId: 5 } }, 'keyspace id 5, but it has keyspace id 4'],
    [{ codec: { ...scope.codec, apiVersion: 'v1' } }, 'keyspace id none, but it has keyspace id 4'],
    [{ codec: { ...scope.codec, mode: 'raw' } }, 'another range or kind of data'],
    [{ range: { start: 'a', end: 'b' } }, 'another range or kind of data'],
    [{ range: { start: 'ab', end: 'c' } }, 'another range or kind of data'],
  ])('is rejected with %o', (difference, message) => {
    expect(() => new Positions({ ...scope, ...difference }).read('after', stored)).toThrow(message);
  });

  test('is rejected if it was cut short, or is a timestamp as text', () => {
    const damaged = Array.from(stored, (_, length) => stored.slice(0, length));
    for (const text of [...damaged, `${stored}\n`, String(timestamp)]) {
      expect(() => positions.read('after', text)).toThrow('a whole position');
    }
  });

  test('of a newer format is rejected as written by a newer release', () => {
    expect(() => positions.read('after', 'tikv2.x')).toThrow('a newer release wrote it');
  });
});
