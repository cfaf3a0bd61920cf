import { SeededRandom } from '@tikv-client/runtime';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { countOrders, everyOrder, sampleOrders } from './enumerate-orders.js';
import type { Choice, Orders } from './enumerate-orders.js';

interface Line {
  readonly session: string;
  readonly name: string;
}

/** Whether a session is blocked after these lines have been sent. */
type Blocking = (sent: string, session: string) => boolean;

const linesOf = (sessions: Iterable<string>): Line[] =>
  [...sessions].map((session, at) => ({ session, name: `${session}${at}` }));
const nameOf = (lines: readonly Line[]): string => lines.map(({ name }) => name).join('');
const schedules = fc.array(fc.constantFrom('A', 'B', 'C', 'D'), { maxLength: 7 }).map(linesOf);
const never: Blocking = () => false;
const blockingBy =
  (seed: number): Blocking =>
  (sent, session) =>
    new SeededRandom(`${seed} ${sent} ${session}`).below(4) === 0;

/** The reference: every way to continue, by plain recursion. */
function possibleOrders(left: readonly Line[], isBlocked: Blocking, sent = ''): string[] {
  const next = left.filter(
    (line) => left.find(({ session }) => session === line.session) === line && !isBlocked(sent, line.session),
  );
  if (next.length === 0) return [sent];
  return next.flatMap((line) => possibleOrders(left.toSpliced(left.indexOf(line), 1), isBlocked, sent + line.name));
}

/** Runs each order as `runOrder` does, and yields the lines that were sent. */
function* sentIn(orders: Orders<Line>, isBlocked: Blocking): Generator<string> {
  for (let next = orders.next(); next.done !== true;) {
    const choices: Choice[] = [];
    let sent = '';
    for (const left = [...next.value]; ;) {
      const offered = [...new Set(left.map(({ session }) => session))].filter((one) => !isBlocked(sent, one));
      const [session] = offered;
      if (session === undefined) break;
      choices.push({ session, offered });
      const at = left.findIndex((line) => line.session === session);
      sent += nameOf(left.splice(at, 1));
    }
    yield sent;
    next = orders.next(choices);
  }
}

test('every order that keeps the sequence of each session is yielded exactly once', () => {
  fc.assert(
    fc.property(schedules, (lines) => {
      const found = [...sentIn(everyOrder(lines), never)];
      expect(found.toSorted()).toEqual(possibleOrders(lines, never).toSorted());
      expect(countOrders(lines)).toBe(BigInt(found.length));
    }),
  );
});

test('with lock waits, every possible order is run exactly once', () => {
  fc.assert(
    fc.property(schedules, fc.nat().map(blockingBy), (lines, isBlocked) => {
      expect([...sentIn(everyOrder(lines), isBlocked)].toSorted()).toEqual(possibleOrders(lines, isBlocked).toSorted());
    }),
  );
});

test('if a run does not wait as the earlier ones did, no order is lost or requested twice', () => {
  const lines = linesOf('AABBCC');
  const orders = everyOrder(lines);
  const requested: string[] = [];
  for (let next = orders.next(); next.done !== true;) {
    const order = next.value;
    requested.push(nameOf(order));
    const choices = order.map(({ session }, at) => ({
      session,
      offered: [...new Set(order.slice(at).map((line) => line.session))],
    }));
    next = orders.next(requested.length % 2 === 0 ? [] : choices);
  }
  expect(requested.toSorted()).toEqual(possibleOrders(lines, never).toSorted());
});

test('a sample starts with the written order, and has only distinct and valid orders', () => {
  fc.assert(
    fc.property(schedules, fc.nat(), fc.nat(), (lines, size, seed) => {
      const all = possibleOrders(lines, never);
      for (const count of [1 + (size % all.length), all.length]) {
        const sample = [...sampleOrders(lines, count, new SeededRandom(seed))].map(nameOf);
        expect([sample[0], sample.length]).toEqual([nameOf(lines), count]);
        expect(new Set(all.filter((order) => sample.includes(order))).size).toBe(count);
      }
    }),
  );
});

test('a sample of very many orders depends only on the seed, and is even at both ends of the schedule', () => {
  const lines = linesOf('ABC'.repeat(30));
  const sample = (seed: number): (readonly Line[])[] => [...sampleOrders(lines, 300, new SeededRandom(seed))];
  expect(sample(1).map(nameOf)).toEqual(sample(1).map(nameOf));
  expect(sample(1).map(nameOf)).not.toEqual(sample(2).map(nameOf));
  for (const at of [0, -1])
    for (const session of 'ABC')
      expect(sample(1).filter((order) => order.at(at)?.session === session).length).toBeGreaterThan(70);
});
