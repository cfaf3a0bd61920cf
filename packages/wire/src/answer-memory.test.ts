import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { AnswerMemory } from './answer-memory.js';

const lengths = fc.array(
  fc.oneof(fc.nat(70), fc.integer({ min: 60, max: 600 }), fc.integer({ min: 2000, max: 3000 })),
  {
    maxLength: 60,
  },
);

describe('copies of the byte strings in a response', () => {
  test('property: equal the message, and each can be overwritten without touching the others or the message', () => {
    fc.assert(
      fc.property(lengths, fc.boolean(), (sizes, isBuffer) => {
        const total = sizes.reduce((sum, size) => sum + size + 1, 0);
        const bytes = Uint8Array.from({ length: total + 9 }, (_, index) => index % 251);
        const message = (isBuffer ? Buffer.from(bytes.buffer) : bytes).subarray(9);
        const before = Buffer.from(message);
        const memory = new AnswerMemory(message);
        let at = 0;
        const copies = sizes.map((size) => {
          at += size + 1;
          return { start: at - size, copy: memory.copy(at - size, at) };
        });
        for (const { start, copy } of copies) {
          expect(Buffer.compare(copy, before.subarray(start, start + copy.length))).toBe(0);
          copy.fill(0xee);
        }
        expect(Buffer.compare(message, before)).toBe(0);
      }),
      { seed: 20_261_223, numRuns: 300 },
    );
  });

  test('property: a retained copy keeps at most 2 KiB alive, and a long one only itself', () => {
    fc.assert(
      fc.property(lengths, (sizes) => {
        const memory = new AnswerMemory(new Uint8Array(sizes.reduce((sum, size) => sum + size, 0)));
        let at = 0;
        for (const size of sizes) {
          const copy = memory.copy(at, (at += size));
          expect(copy.constructor).toBe(Uint8Array);
          const isShared = size <= 512;
          expect(copy.buffer.byteLength).toBeLessThanOrEqual(isShared ? 2048 : size);
        }
      }),
      { seed: 20_261_223, numRuns: 300 },
    );
  });

  test('keys between long values do not each take a chunk', () => {
    const memory = new AnswerMemory(new Uint8Array(100 * 1020));
    const keys = Array.from({ length: 100 }, (_, index) => {
      const key = memory.copy(index * 1020, index * 1020 + 20);
      memory.copy(index * 1020 + 20, (index + 1) * 1020);
      return key;
    });
    expect(keys.slice(2).map((key) => key.buffer.byteLength)).toEqual(Array.from({ length: 98 }, () => 20));
  });

  test('a copy that fills its buffer can be transferred', () => {
    const last = new AnswerMemory(new Uint8Array(300).fill(7)).copy(200, 300);
    expect(last.buffer.byteLength).toBe(100);
    const moved = structuredClone(last, { transfer: [last.buffer as ArrayBuffer] });
    expect([moved.length, last.length]).toEqual([100, 0]);
  });

  test('none is lost when its neighbour is transferred', () => {
    const memory = new AnswerMemory(new Uint8Array(300).fill(7));
    const [first, second] = [memory.copy(0, 100), memory.copy(100, 200)];
    expect(first.buffer).toBe(second.buffer);
    try {
      structuredClone(first, { transfer: [first.buffer as ArrayBuffer] });
    } catch (error) {
      // Node 20 copies the buffer, and later versions throw.
      expect(error).toMatchObject({ name: 'DataCloneError' });
    }
    expect(second).toEqual(new Uint8Array(100).fill(7));
  });
});
