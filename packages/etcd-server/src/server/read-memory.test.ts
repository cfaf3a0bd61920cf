import { systemClock } from '@tikv-client/runtime';
import { expect, test } from 'vitest';
import { unbounded } from './call-context.js';
import { ReadMemory } from './read-memory.js';

const mib = 1024 * 1024;

/** Returns read memory with a pool of 10 MiB, and a function that starts a read which holds its bytes until `finish`. */
function setUp() {
  const limits = { heapLimitBytes: Infinity, memoryLimitBytes: 160 * mib, maxReadBytes: 100 * mib };
  const memory = new ReadMemory(limits, {}, { next: () => Promise.resolve() });
  const holding = new Map<string, () => void>();
  const begin = (name: string, bytes: number, call = unbounded()): Promise<void> =>
    memory.run(call, (scope) => {
      scope.charge(0, bytes);
      return new Promise((resolve) => holding.set(name, resolve));
    });
  const settle = (): Promise<void> => new Promise((resolve) => systemClock.nextTurn(resolve));
  const running = async (): Promise<string[]> => settle().then(() => [...holding.keys()]);
  const finish = (name: string): void => {
    holding.get(name)!();
    holding.delete(name);
  };
  return { memory, begin, running, finish };
}

test('reads share a pool, those that do not fit run one at a time, and small ones never wait', async () => {
  const { begin, running, finish } = setUp();
  for (const name of ['a', 'b', 'c', 'd', 'e']) void begin(name, 5 * mib);
  void begin('small', 1024);
  expect(await running()).toEqual(['a', 'b', 'small', 'c']);
  finish('c');
  expect(await running()).toEqual(['a', 'b', 'small', 'd']);
  finish('a');
  await running();
  void begin('later', 5 * mib);
  expect(await running()).toEqual(['b', 'small', 'd', 'later']);
});

test('a read that is cancelled in the queue is not run again', async () => {
  const { begin, running, finish } = setUp();
  const controller = new AbortController();
  void begin('first', 50 * mib);
  const cancelled = begin('cancelled', 50 * mib, { ...unbounded(), signal: controller.signal }).catch(String);
  void begin('last', 50 * mib);
  await running();
  controller.abort('gone');
  finish('first');
  expect(await cancelled).toBe('gone');
  expect(await running()).toEqual(['last']);
});

test('a read returns its share of the pool when it fails, and when it reaches the head of the queue', async () => {
  const { memory, begin, running } = setUp();
  const failing = memory.run(unbounded(), (scope) => {
    scope.charge(0, 10 * mib);
    scope.charge(0, 91 * mib);
  });
  await expect(failing).rejects.toThrow('--max-read-bytes');
  void memory.run(unbounded(), async (scope) => {
    scope.charge(0, 10 * mib);
    await scope.nextTurn();
    await new Promise(() => undefined);
  });
  await running();
  void begin('shared', 10 * mib);
  expect(await running()).toEqual(['shared']);
});

test('a read that starts over is not charged twice', async () => {
  const reading = setUp().memory.run(unbounded(), (scope) => {
    scope.charge(0, 60 * mib);
    scope.reset();
    scope.charge(0, 60 * mib);
    return 'done';
  });
  expect(await reading).toBe('done');
});
