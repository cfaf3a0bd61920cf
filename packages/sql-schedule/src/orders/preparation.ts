import { tokenize } from '../sandbox/tokenize.js';
import type { QueryLine, Schedule } from '../syntax/parse-schedule.js';
import { orderToCompare } from './order-of.js';
import { sessionsOf } from './run-order.js';
import type { Order, StatementLine } from './run-order.js';

/** A schedule, divided into what runs first in every order and what is interleaved. */
export interface PreparedSchedule {
  /** The whole schedule, with a COMMIT wherever its preparation would leave a transaction open. */
  readonly schedule: Schedule;
  /** The leading lines in which sessions prepare tables. They stay in their sessions, whose state they may change. */
  readonly preparation: readonly StatementLine[];
  /** The schedule without those lines. */
  readonly steps: Order;
}

const begins = /^(?:BEGIN|START TRANSACTION)\b/;
const disablesAutocommit = /^SET\b.*AUTOCOMMIT (?:: )?= (?:0|OFF|FALSE)\b/;
const createsTable = /^CREATE (?:OR REPLACE )?(?:GLOBAL )?(?:TEMPORARY )?TABLE\b/;
const changesTable = /^(?:ALTER|CREATE (?:UNIQUE |FULLTEXT |SPATIAL )?INDEX)\b/;

/** Finds a schedule's preparation. Throws ScheduleSyntaxError if a line cannot be interleaved. */
export function separatePreparation(written: Schedule): PreparedSchedule {
  const order = orderToCompare(written);
  const setup = committed(order.setup, 'setup');
  const labelled = order.lines.slice(0, labelledLength(order.lines));
  const rest = order.lines.slice(labelled.length);
  let count = unlabelledLength(rest);
  // If preparation leaves nothing to interleave, the schedule probably tests its change of a table.
  const change = rest.slice(0, count).findIndex((line) => changesTable.test(wordsOf(line)));
  if (change >= 0 && sessionsOf(rest.slice(count)).length < 2) count = change;
  const preparation = [
    ...committed(labelled.filter(isInit), 'init'),
    ...labelled.filter((line) => !isInit(line)),
    ...rest.slice(0, count),
  ];
  const lines = rest.slice(count);
  return {
    schedule: { ...written, setup, lines: [...preparation, ...lines] },
    preparation,
    steps: { ...order, setup, lines },
  };
}

function isInit({ session }: StatementLine): boolean {
  return session === 'init';
}

function expectsError({ variants }: StatementLine): boolean {
  return variants.some(({ expected }) => expected.some(({ type }) => type === 'error'));
}

/** The number of lines up to the last one of `init` that precedes the work of the other sessions. */
function labelledLength(lines: readonly StatementLine[]): number {
  const firstStep = lines.findIndex((line) => !isInit(line) && !/^(?:SET|USE)\b/.test(wordsOf(line)));
  return lines.slice(0, Math.max(firstStep, 0)).findLastIndex(isInit) + 1;
}

/** The number of leading lines in which sessions create tables, and fill them outside a transaction. */
function unlabelledLength(lines: readonly StatementLine[]): number {
  const creators = new Set<string>();
  const withoutAutocommit = new Set<string>();
  let length = 0;
  for (const [at, line] of lines.entries()) {
    const words = wordsOf(line);
    if (createsTable.test(words)) creators.add(line.session);
    if (disablesAutocommit.test(words)) withoutAutocommit.add(line.session);
    if (/^(?:SET|USE|SHOW|DESC|DESCRIBE|DROP TABLE IF)\b/.test(words)) continue;
    if (creators.size === 0 && /^(?:CREATE|DROP|SELECT)\b/.test(words)) continue;
    if (!creators.has(line.session) || expectsError(line)) return length;
    if (/^(?:CREATE|ALTER|ANALYZE|SPLIT|COMMIT)\b/.test(words)) length = at + 1;
    else if (!/^(?:INSERT|REPLACE|LOAD)\b/.test(words)) return length;
    else if (!withoutAutocommit.has(line.session)) length = at + 1;
  }
  // If nothing follows, these statements are what the schedule tests.
  return length === lines.length ? 0 : length;
}

/** Appends a COMMIT to the lines of one connection if they may leave a transaction open. */
function committed<Line extends QueryLine>(lines: readonly Line[], label: string): readonly Line[] {
  const all = lines.map(wordsOf);
  const open = all.slice(all.findLastIndex((words) => /^(?:COMMIT|ROLLBACK)\W*$/.test(words)) + 1);
  const isOpen =
    open.some((words) => begins.test(words)) ||
    (open.length > 0 && all.some((words) => disablesAutocommit.test(words)));
  return isOpen ? [...lines, { ...lines.at(-1)!, text: `${label}: COMMIT`, sql: 'COMMIT', variants: [] }] : lines;
}

/** A statement in upper case and without comments, with one space between tokens. */
function wordsOf({ sql }: QueryLine): string {
  return tokenize(sql)
    .map(({ value }) => value.toUpperCase())
    .join(' ');
}
