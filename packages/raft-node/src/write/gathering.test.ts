import { SimulatedClock } from '@tikv-client/runtime';
import { expect, test } from 'vitest';
import { Gathering } from './gathering.js';

/** Proposals that gather, and when how many of them went to raft. */
function create() {
  const clock = new SimulatedClock();
  const member = { isUnderWay: false, unanswered: 0, writeMs: 1, areOthers: false };
  const flushed: { readonly atMs: number; readonly count: number }[] = [];
  let waiting = 0;
  const gathering = new Gathering({
    clock,
    waiting: () => waiting,
    isUnderWay: () => member.isUnderWay,
    hasUnanswered: () => member.unanswered > 0,
    longestMs: () => 4 * member.writeMs,
    flush() {
      const count = waiting;
      waiting = 0;
      member.unanswered += count;
      gathering.flushed(count, member.areOthers ? count : 0);
      if (count > 0) flushed.push({ atMs: clock.monotonic(), count });
    },
  });
  const propose = (count = 1): void => {
    waiting += count;
    gathering.arrived();
  };
  const answer = (count = member.unanswered): void => {
    member.unanswered -= count;
    gathering.answered(count);
  };
  return { clock, member, flushed, propose, answer };
}

test('a lone caller waits for nobody', async () => {
  const { clock, flushed, propose, answer } = create();
  for (const atMs of [0, 2, 4]) {
    propose();
    await Promise.resolve();
    expect(flushed.at(-1)).toEqual({ atMs, count: 1 });
    await clock.advance(1);
    answer();
    await clock.advance(1);
  }
});

test('a leader gathers while it commits what was before, but not for ever', async () => {
  const { clock, member, flushed, propose, answer } = create();
  propose();
  await Promise.resolve();
  member.isUnderWay = true;
  for (const _ of [1, 2, 3]) {
    await clock.advance(0.5);
    propose();
  }
  expect(flushed).toHaveLength(1);
  member.isUnderWay = false;
  answer();
  expect(flushed.slice(1), 'the one that was answered may come back').toEqual([]);
  await clock.advance(2);
  expect(flushed.slice(1), 'it had as long as its answer took').toEqual([{ atMs: 3, count: 3 }]);
  member.isUnderWay = true;
  member.writeMs = 3;
  propose();
  await clock.advance(11.9);
  expect(flushed).toHaveLength(2);
  await clock.advance(0.1);
  expect(flushed.at(-1)).toEqual({ atMs: 15.5, count: 1 });
});

test('answers to many messages that are under way hold nobody back again and again', async () => {
  const { clock, member, flushed, propose, answer } = create();
  member.isUnderWay = true;
  member.unanswered = 20;
  propose();
  for (let answered = 0; answered < 20; answered++) {
    await clock.advance(3);
    answer(1);
  }
  expect(flushed).toEqual([{ atMs: 8, count: 1 }]);
});

test('callers who were answered together go together again', async () => {
  const { clock, flushed, propose, answer } = create();
  propose(16);
  await clock.advance(4);
  answer();
  for (let come = 0; come < 16; come++) {
    await clock.advance(0.1);
    propose();
  }
  await clock.settle();
  expect(flushed.map(({ count }) => count)).toEqual([16, 16]);
});

test('the last few have less time to come back', async () => {
  const waits: number[] = [];
  for (const late of [1, 2, 8]) {
    const { clock, flushed, propose, answer } = create();
    propose(32);
    await clock.advance(4);
    answer();
    propose(32 - late);
    await clock.advance(10);
    expect(flushed.map(({ count }) => count)).toEqual([32, 32 - late]);
    waits.push(flushed[1]!.atMs - 4);
  }
  expect(waits).toEqual([1, 2, 4]);
});

test('who does not come back is waited for ever more rarely', async () => {
  const { clock, flushed, propose, answer } = create();
  propose(2);
  const waits: number[] = [];
  for (let round = 0; round < 40; round++) {
    await clock.advance(4);
    answer();
    const from = clock.monotonic();
    const before = flushed.length;
    propose();
    await clock.runUntil(() => flushed.length > before);
    propose();
    if (flushed.at(before)!.atMs > from) waits.push(round);
  }
  expect(waits).toEqual([0, 2, 5, 10, 19, 36]);
});

test.each([
  { areOthers: false, waits: 40 },
  { areOthers: true, waits: 6 },
])('as many come as were answered, others than those: $areOthers', async ({ areOthers, waits }) => {
  const { clock, member, flushed, propose, answer } = create();
  member.areOthers = areOthers;
  propose(8);
  let waited = 0;
  for (let round = 0; round < 40; round++) {
    await clock.advance(4);
    answer();
    await clock.advance(0.1);
    const before = flushed.length;
    propose();
    await clock.settle();
    if (flushed.length === before) waited++;
    propose(7);
    await clock.runUntil(() => flushed.length > before);
  }
  expect(waited).toBe(waits);
});

test('what comes in the same turns goes together while others wait for their answers', async () => {
  const { clock, flushed, propose } = create();
  propose();
  await Promise.resolve();
  clock.nextTurn(() => propose());
  clock.nextTurn(() => propose());
  await clock.settle();
  expect(flushed).toEqual([
    { atMs: 0, count: 1 },
    { atMs: 0, count: 2 },
  ]);
});
