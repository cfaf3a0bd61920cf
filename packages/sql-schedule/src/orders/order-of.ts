import { ScheduleSyntaxError } from '../syntax/parse-schedule.js';
import type { QueryLine, Schedule, ScheduleLine } from '../syntax/parse-schedule.js';
import { sessionsOf } from './run-order.js';
import type { Order, StatementLine } from './run-order.js';

/** Extracts the lines to interleave. Throws ScheduleSyntaxError if the schedule has no rule or only one session. */
export function orderOf({ setup, lines, always, finally: last }: Schedule): Order {
  const statements = statementsIn(lines, ({ eventually, change }) => !eventually && change === undefined);
  if (sessionsOf(statements).length < 2) throw new ScheduleSyntaxError(1, 'interleaving needs at least two sessions');
  const rules = { always: always.filter(isRule), finally: last.filter(isRule) };
  if (rules.always.length + rules.finally.length === 0)
    throw new ScheduleSyntaxError(
      1,
      'interleaving needs a rule to check: add a line such as finally: SELECT SUM(coins) FROM purse => 10',
    );
  return { setup, lines: statements, ...rules };
}

const isRule = ({ variants }: QueryLine): boolean => variants.length > 0;

/** Extracts the lines to run on two servers. Throws ScheduleSyntaxError if a line is not a plain statement. */
export function orderToCompare({ setup, lines, always, finally: last }: Schedule): Order {
  const statements = statementsIn(lines, ({ eventually, loseAnswer, change }) => !eventually && !loseAnswer && !change);
  return { setup, lines: statements, always, finally: last };
}

/** Extracts the lines for a sequential run, which can also hold schema changes. */
export function sequenceOf({ setup, lines, always, finally: last }: Schedule): Order {
  const statements = statementsIn(lines, ({ eventually, loseAnswer }) => !eventually && !loseAnswer);
  return { setup, lines: statements, always, finally: last };
}

function statementsIn(lines: readonly ScheduleLine[], isPlain: (line: StatementLine) => boolean): StatementLine[] {
  const other = lines.find((line) => line.type === 'event' || (line.type === 'statement' && !isPlain(line)));
  if (other !== undefined)
    throw new ScheduleSyntaxError(other.number, `only plain statements can be interleaved, not "${other.text}"`);
  return lines.filter((line) => line.type === 'statement');
}
