import { SeededRandom } from '@tikv-client/runtime';
import { expect, test } from 'vitest';
import { toRange } from '../arguments/key-range.js';
import type { WireRange } from '../arguments/key-range.js';
import { WriteBuffer, idOf } from './write-buffer.js';

const keys = ['\0', 'a', 'a\0', 'ab', 'b', 'c'];
const bytesOf = (text: string): Uint8Array => new TextEncoder().encode(text);

function covers({ key, rangeEnd }: WireRange, candidate: string): boolean {
  const [start, end] = [idOf(key), idOf(rangeEnd)];
  return end === '' ? candidate === start : candidate >= start && (end === '\0' || candidate < end);
}

test('its operations and reads equal the writes applied in order, and no key is both put and deleted', () => {
  const random = new SeededRandom(1);
  const pick = (): string => keys[random.below(keys.length)]!;
  for (let round = 0; round < 500; round += 1) {
    const buffer = new WriteBuffer();
    const expected = new Map<string, string>();
    for (let step = 0; step < 5; step += 1) {
      const key = pick();
      const range = [key, { prefix: key }, { start: key }, { start: key, end: pick() }][random.below(8)];
      if (range === undefined) {
        buffer.put({ key: bytesOf(key), value: bytesOf(`${step}`), lease: 0n });
        expected.set(key, `${step}`);
      } else {
        buffer.delete(toRange(range, 'range'));
        for (const one of keys) if (covers(toRange(range, 'range'), one)) expected.set(one, 'deleted');
      }
    }
    const requests = buffer.operations().map(({ wire }) => wire.request);
    for (const key of keys) {
      const effects = requests.flatMap((request) => {
        if (request?.$case === 'requestDeleteRange') return covers(request.requestDeleteRange, key) ? ['deleted'] : [];
        return request?.$case === 'requestPut' && idOf(request.requestPut.key) === key
          ? [idOf(request.requestPut.value)]
          : [];
      });
      expect([...new Set(effects)]).toEqual(expected.has(key) ? [expected.get(key)] : []);
      const found = buffer.find(bytesOf(key));
      expect(typeof found === 'object' ? idOf(found.value) : found).toBe(expected.get(key));
    }
  }
});
