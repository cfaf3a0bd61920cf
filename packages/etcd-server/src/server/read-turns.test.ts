import type { Awaitable } from '@tikv-client/engine';
import { SimulatedClock } from '@tikv-client/runtime';
import { expect, test } from 'vitest';
import { ReadTurns } from './read-turns.js';

const mib = 1024 * 1024;

test('reads run in order, with a pause after each large one', async () => {
  const clock = new SimulatedClock();
  const turns = new ReadTurns(clock);
  const log: string[] = [];
  const read = async (name: string, bytes: number): Promise<string> =>
    turns.run(
      () => {
        log.push(name);
        return name;
      },
      () => bytes,
    );
  const reads = [read('large 1', 5 * mib), read('large 2', 5 * mib), read('small 1', 10), read('small 2', 10)];
  expect(log).toEqual(['large 1']);
  clock.setTimer(1, () => log.push('something else'));
  expect(await clock.runUntil(Promise.all(reads))).toEqual(['large 1', 'large 2', 'small 1', 'small 2']);
  expect(log).toEqual(['large 1', 'something else', 'large 2', 'small 1', 'small 2']);
});

test('a failed read does not affect the others', async () => {
  const clock = new SimulatedClock();
  const turns = new ReadTurns(clock);
  const fail = async (bytes: number): Promise<string> =>
    turns.run(
      (): string => {
        throw new Error('refused');
      },
      () => bytes,
    );
  await expect(fail(0)).rejects.toThrow('refused');
  const succeed = (): Awaitable<string> =>
    turns.run(
      () => 'next',
      () => 2 * mib,
    );
  expect(succeed()).toBe('next');
  const later = await clock.runUntil(Promise.allSettled([fail(0), succeed()]));
  expect(later).toEqual([
    { status: 'rejected', reason: new Error('refused') },
    { status: 'fulfilled', value: 'next' },
  ]);
});

test('long reads are interleaved, one step per event-loop iteration', async () => {
  const clock = new SimulatedClock();
  const turns = new ReadTurns(clock);
  const log: string[] = [];
  const long = async (name: string): Promise<void> => {
    for (const part of [1, 2]) {
      await turns.next();
      log.push(`${name} ${part}`);
      clock.setTimer(0, () => log.push('something else'));
    }
  };
  await clock.runUntil(Promise.all([long('a'), long('b')]));
  expect(log.filter((entry) => entry !== 'something else')).toEqual(['a 1', 'b 1', 'a 2', 'b 2']);
  expect(log).toHaveLength(7);
});
