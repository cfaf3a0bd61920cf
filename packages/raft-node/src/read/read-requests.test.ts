import { SimulatedClock } from '@tikv-client/runtime';
import { expect, test } from 'vitest';
import { PendingCalls } from '../model/pending-calls.js';
import { ReadRequests } from './read-requests.js';

/** Readers whose questions the test answers. */
function create(asksOthers: boolean) {
  const clock = new SimulatedClock();
  const calls = new PendingCalls(clock, 1_000, () => new Error('too late'));
  const questions: Uint8Array[] = [];
  const tallies = { slowReads: 0 };
  const reads = new ReadRequests({
    clock,
    random: { below: () => 7 },
    ask: (context) => questions.push(context),
    asksOthers: () => asksOthers,
    tallies,
  });
  let answered = 0;
  const read = (count = 1): void => {
    for (let one = 0; one < count; one += 1) {
      const call = calls.begin<void>({});
      void call.promise.then(() => (answered += 1));
      reads.add(call);
    }
    reads.flushSoon();
  };
  return { clock, questions, read, answer: () => reads.answer(questions.at(-1)!, 1n, 1n), answered: () => answered };
}

test('readers who were answered together share the next question with those who came meanwhile', async () => {
  const { clock, questions, read, answer, answered } = create(true);
  read();
  await clock.advance(0);
  expect(questions, 'a lone reader waits for nobody').toHaveLength(1);
  read(3);
  await clock.advance(4);
  answer();
  await clock.advance(1);
  expect(questions).toHaveLength(1);
  read();
  await clock.advance(0);
  expect(questions).toHaveLength(2);
  answer();
  await clock.settle();
  expect(answered()).toBe(5);
});

test('who does not come back is waited for no longer than the question took', async () => {
  const { clock, questions, read, answer } = create(true);
  read();
  await clock.advance(0);
  read(3);
  await clock.advance(4);
  answer();
  await clock.advance(3.9);
  expect(questions).toHaveLength(1);
  await clock.advance(0.2);
  expect(questions).toHaveLength(2);
});

test('a member that need not ask others makes nobody wait', async () => {
  const { clock, questions, read, answer } = create(false);
  read();
  read(3);
  await clock.advance(4);
  answer();
  expect(questions).toHaveLength(2);
});
