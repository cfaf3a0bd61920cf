import fc from 'fast-check';
import { expect, test } from 'vitest';
import { ChangeBuffer } from './change-buffer.js';
import type { StoredChange } from './stored-change.js';
import { sizeOf, toBytes, toText } from './stored-change.js';

function change(commitTs: number, startTs: number, key: string, value = 'v'): StoredChange {
  return { commitTs: BigInt(commitTs), startTs: BigInt(startTs), key, value, previous: '', expiresAtSeconds: 0n };
}

const idOf = ({ commitTs, startTs, key }: StoredChange): string =>
  `${String(commitTs).padStart(3, '0')} ${startTs} ${key}`;

test('the buffer is a sorted set that counts its memory', () => {
  const changes = fc.array(
    fc
      .tuple(fc.nat(99), fc.nat(2), fc.constantFrom('a', 'ab', 'b', '\xff'), fc.string())
      .map((parts) => change(...parts)),
    { maxLength: 1500, size: 'max' },
  );
  fc.assert(
    fc.property(changes, fc.bigInt(0n, 100n), fc.bigInt(0n, 100n), (all, ceiling, maxTs) => {
      const buffer = new ChangeBuffer();
      for (const one of all) buffer.add(one);
      buffer.dropAfter(ceiling);
      const kept = [...new Map(all.map((one) => [idOf(one), one]))]
        .sort(([a], [b]) => (a < b ? -1 : 1))
        .map(([, one]) => one)
        .filter(({ commitTs }) => commitTs <= ceiling);
      const left = kept.filter(({ commitTs }) => commitTs > maxTs);
      expect(buffer.take(maxTs, Infinity)).toEqual(kept.slice(0, kept.length - left.length));
      expect(buffer.bytes).toBe(left.reduce((sum, one) => sum + sizeOf(one), 0));
      expect([buffer.oldestTs, buffer.newestTs]).toEqual([left[0]?.commitTs, left.at(-1)?.commitTs]);
    }),
    { numRuns: 30 },
  );
});

test('a size limit never splits a commit timestamp, also across chunks', () => {
  const buffer = new ChangeBuffer();
  for (let i = 0; i < 1000; i += 1) buffer.add(change(5, i % 2, `k${i}`));
  buffer.add(change(6, 1, 'k'));
  expect([buffer.take(9n, 1).length, buffer.take(9n, 1).length, buffer.bytes]).toEqual([1000, 1, 0]);
});

test('bytes survive storage as text', () => {
  fc.assert(
    fc.property(fc.uint8Array({ maxLength: 200, size: 'max' }), (bytes) => {
      expect(toBytes(toText(bytes))).toEqual(bytes);
    }),
  );
});
