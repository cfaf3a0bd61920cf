import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  copyBytes,
  createKeyspaceCodec,
  decodeBytes,
  decodeBytesDesc,
  encodeBytes,
  encodeBytesDesc,
  keyspaceEnd,
  keyspacePrefix,
  nextKey,
  prefixNext,
  prefixRange,
} from './index.js';

const v2 = createKeyspaceCodec({ apiVersion: 'v2', mode: 'raw', keyspaceId: 7 });

/**
 * The functions from bytes to bytes. A Buffer's `slice` is a view, so a function that expects a copy would modify its
 * argument and Node's pool.
 */
const makers: Readonly<Record<string, (bytes: Uint8Array) => readonly Uint8Array[]>> = {
  copyBytes: (bytes) => [copyBytes(bytes)],
  nextKey: (bytes) => [nextKey(bytes)],
  prefixNext: (bytes) => [prefixNext(bytes)],
  prefixRange: (bytes) => Object.values(prefixRange(bytes)),
  keyspaceEnd: (bytes) => [keyspaceEnd(Buffer.concat([bytes, keyspacePrefix('txn', 1)]).subarray(0, 4))],
  encodeBytes: (bytes) => [encodeBytes(bytes), decodeBytes(encodeBytes(bytes)).value],
  encodeBytesDesc: (bytes) => [encodeBytesDesc(bytes), decodeBytesDesc(encodeBytesDesc(bytes)).value],
  'a keyspace': (bytes) => [v2.encodeKey(bytes), v2.encodeRegionKey(bytes), v2.prefix],
};

describe('arguments are not modified and share no memory with results', () => {
  test.each(Object.entries(makers))('%s', (_name, make) => {
    fc.assert(
      fc.property(fc.uint8Array({ minLength: 1, maxLength: 20 }), (given) => {
        // Allocated from Node's pool, as most Buffers are.
        const argument = Buffer.from(given);
        const made = make(argument);
        expect([...argument]).toEqual([...given]);
        const shown = made.map((bytes) => Buffer.from(bytes).toString('hex'));
        for (const bytes of made) {
          expect(bytes.buffer).not.toBe(argument.buffer);
          bytes.fill(0xee);
        }
        expect([...argument]).toEqual([...given]);
        expect(make(argument).map((bytes) => Buffer.from(bytes).toString('hex'))).toEqual(shown);
      }),
      { seed: 1, numRuns: 100 },
    );
  });
});
