import { describeExpectations } from '../syntax/expectation.js';
import type { QueryLine, Schedule } from '../syntax/parse-schedule.js';
import { setupExpectations } from './run-order.js';
import type { Order, OrderEvent } from './run-order.js';

/** Writes a schedule with the title and collation of the original, the order's setup, and these lines. */
export function writeOrder(
  { title, collation }: Pick<Schedule, 'title' | 'collation'>,
  { setup }: Order,
  lines: readonly string[],
): string {
  return [
    ...(title === '' ? [] : [`# ${title}`]),
    ...(collation === undefined ? [] : [`collation: ${collation}`]),
    ...setup.map(writeSetup),
    ...lines,
    '',
  ].join('\n');
}

function writeSetup(line: QueryLine): string {
  const expected = setupExpectations(line);
  return expected.length === 0 ? line.text : `${line.text} => ${describeExpectations(expected)}`;
}

/** The schedule line for an event, if it needs one. It expects `result`, which may be `done` to accept any success. */
export function writeEvent({ text, session, isLate, wait, result }: OrderEvent): string[] {
  if (isLate) return wait === undefined ? [`${session}: => ${result}`] : [];
  return [result === '0 changed' || result === 'done' ? text : `${text} => ${result}`];
}
