import { describeExpectations } from '../syntax/expectation.js';
import type { QueryLine, Schedule } from '../syntax/parse-schedule.js';
import { isSkipped } from '../run/session-settings.js';
import { isCapture } from './run-order.js';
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

/** Keeps a setup line's expectations if they affect an order: they skip it, accept an error or capture a value. */
function writeSetup({ text, variants }: QueryLine): string {
  const matters = variants.some(({ expected }) =>
    expected.some((one) => one.type === 'error' || one.type === 'skipped' || isCapture(one)),
  );
  return matters
    ? text + variants.map(({ when, expected }) => writeVariant(when, describeExpectations(expected))).join('')
    : text;
}

/** The schedule line for an event, if it needs one. It expects `result`, which may be `done` to accept any success. */
export function writeEvent({ text, line, session, isLate, wait, result }: OrderEvent): string[] {
  if (isLate) return wait === undefined ? [`${session}: => ${result}`] : [];
  const ifSent = result === 'skipped' ? 'done' : result;
  if (line?.variants.some(({ expected }) => isSkipped(expected)) !== true)
    return [ifSent === '0 changed' || ifSent === 'done' ? text : `${text} => ${result}`];
  const variants = line.variants[0]?.when.length === 0 ? line.variants : [{ when: [], expected: [] }, ...line.variants];
  return [
    text + variants.map(({ when, expected }) => writeVariant(when, isSkipped(expected) ? 'skipped' : ifSent)).join(''),
  ];
}

function writeVariant(when: readonly string[], result: string): string {
  return `${when.length === 0 ? '' : `\n  when ${when.join(' and ')}`} => ${result}`;
}
