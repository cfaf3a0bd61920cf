import { EventEmitter } from 'node:events';
import { expect, test } from 'vitest';
import { endRangeForPrefix, onceEvent, zeroKey } from './lib-util.js';

test('the end of a prefix carries over, and is unbounded after the last prefix', () => {
  expect(endRangeForPrefix(Buffer.of(1, 0xff))).toEqual(Buffer.of(2));
  expect(endRangeForPrefix(Buffer.of(0xff))).toEqual(zeroKey);
});

test.each([
  ['put', { value: 7 }],
  ['error', { reason: 7 }],
])('onceEvent settles with the event %s, and removes its listeners', async (event, outcome) => {
  const emitter = new EventEmitter();
  const first = onceEvent(emitter, 'put', 'error');
  emitter.emit(event, 7);
  expect(await Promise.allSettled([first])).toMatchObject([outcome]);
  expect(emitter.eventNames()).toEqual([]);
});
