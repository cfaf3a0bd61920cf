import { createHash } from 'node:crypto';
import { describeOutcome, describeValue } from '@tikv-client/sql-schedule/internal';
import type { SqlResult, StepOutcome } from '@tikv-client/sql-session';
import type { StatementRecord } from './result.js';
import { withoutRunTag } from './schema-name.js';
import { shorten } from './show.js';

const maxResultLength = 300;
const maxRowsShown = 20;

/**
 * Formats a result as in a schedule file, such as `1 changed`, and computes its fingerprint: a hash that is equal for
 * equal results in every run and on every server. `waited` means that the statement was blocked until another session
 * acted.
 */
export function describeAnswer(
  statement: string,
  outcome: StepOutcome,
  waited: boolean,
): Pick<StatementRecord, 'answer' | 'fingerprint'> {
  const before = waited ? 'waits, then ' : '';
  const warnings = outcome.ok ? warned(outcome.result.warnings) : '';
  const short = outcome.ok && outcome.result.rows.length > maxRowsShown ? firstRows(outcome.result) : outcome;
  const rest = short === outcome ? '' : `, … ${outcome.ok ? outcome.result.rows.length : 0} rows`;
  const whole =
    outcome.ok && outcome.result.columns.length > 0 ? rowsOf(statement, outcome.result) : [describeOutcome(outcome)];
  const hash = createHash('sha256').update(before);
  for (const part of [...whole, warnings]) hash.update(`${withoutRunTag(part)}\n`);
  return {
    answer: `${before}${shorten(describeOutcome(short), maxResultLength)}${rest}${warnings}`,
    fingerprint: hash.digest('hex').slice(0, 16),
  };
}

function firstRows(result: SqlResult): StepOutcome {
  return { ok: true, result: { ...result, rows: result.rows.slice(0, maxRowsShown) } };
}

/** Sorts the rows unless the statement has ORDER BY, because servers may return them in any order. */
function rowsOf(statement: string, { columns, rows }: SqlResult): readonly string[] {
  const texts = rows.map((row) => columns.map((column) => describeValue(row[column] ?? null)).join(', '));
  return /\border\s+by\b/i.test(statement) ? texts : texts.toSorted();
}

/** The suffix of a result that has warnings, such as `, 2 warnings`. */
export function warned(warnings: number): string {
  return warnings === 0 ? '' : `, ${warnings} ${warnings === 1 ? 'warning' : 'warnings'}`;
}
