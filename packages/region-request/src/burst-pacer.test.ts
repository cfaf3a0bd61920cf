import { systemClock } from '@tikv-client/runtime';
import { expect, test } from 'vitest';
import { BurstPacer } from './burst-pacer.js';

test('a burst starts in order, one group per event-loop iteration, and later calls start immediately', async () => {
  const turns: (() => void)[] = [];
  const pacer = new BurstPacer({ nextTurn: (fn) => void turns.push(fn) });
  expect(pacer.turn(4096)).toBeUndefined();
  const started: number[] = [];
  // Once calls are waiting, a new one does not overtake them.
  for (let call = 0; call < 1100; call += 1) void pacer.turn(call === 0 ? 4097 : 1)?.then(() => started.push(call));
  for (const length of [0, 512, 1024, 1100]) {
    await new Promise<void>((resolve) => systemClock.nextTurn(resolve));
    expect(started).toEqual(Array.from({ length }, (_, call) => call));
    for (const turn of turns.splice(0)) turn();
  }
  expect(pacer.turn(1)).toBeUndefined();
});
