import { createHash } from 'node:crypto';
import { describeOutcome, describeValue } from '@tikv-client/sql-schedule/internal';
import type { SqlResult, StepOutcome } from '@tikv-client/sql-session';
import type { StatementRecord } from './result.js';
import { withoutRunTag } from './schema-name.js';
import { shorten } from './show.js';

const longestAnswer = 300;
const mostRowsTold = 20;

/**
 * An answer in the notation of schedules, and the whole of it as a fingerprint: equal answers have equal ones in all runs and on all
 * servers. `waited`: another session had to go on first.
 */
export function describeAnswer(
  statement: string,
  outcome: StepOutcome,
  waited: boolean,
): Pick<StatementRecord, 'answer' | 'fingerprint'> {
  const before = waited ? 'waits, then ' : '';
  const warnings = outcome.ok ? warned(outcome.result.warnings) : '';
  const short = outcome.ok && outcome.result.rows.length > mostRowsTold ? firstRows(outcome.result) : outcome;
  const told = short === outcome ? '' : `, … ${outcome.ok ? outcome.result.rows.length : 0} rows`;
  const whole =
    outcome.ok && outcome.result.columns.length > 0 ? rowsOf(statement, outcome.result) : [describeOutcome(outcome)];
  const hash = createHash('sha256').update(before);
  for (const part of [...whole, warnings]) hash.update(`${withoutRunTag(part)}\n`);
  return {
    answer: `${before}${shorten(describeOutcome(short), longestAnswer)}${told}${warnings}`,
    fingerprint: hash.digest('hex').slice(0, 16),
  };
}

function firstRows(result: SqlResult): StepOutcome {
  return { ok: true, result: { ...result, rows: result.rows.slice(0, mostRowsTold) } };
}

/** Where nobody asks for an order, servers give rows in any. */
function rowsOf(statement: string, { columns, rows }: SqlResult): readonly string[] {
  const texts = rows.map((row) => columns.map((column) => describeValue(row[column] ?? null)).join(', '));
  return /\border\s+by\b/i.test(statement) ? texts : texts.toSorted();
}

function warned(warnings: number): string {
  return warnings === 0 ? '' : `, ${warnings} ${warnings === 1 ? 'warning' : 'warnings'}`;
}
