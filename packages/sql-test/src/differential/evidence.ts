import { SqlError } from '@tikv-client/sql-session';
import { compareStep, maybeSlow } from './compare-order.js';
import type { Observation, Round } from './observe.js';

const noSchemaSelected = 1046;
const unknownSchema = 1049;
const control = /^(?:BEGIN|START|COMMIT|ROLLBACK|SET|USE)\b/i;

/** Whether the servers agreed on one of these lines in a way that shows something: a BEGIN or a typo does not. */
export function hasEvidence(round: Round, lines: readonly object[]): boolean {
  return agreements(round).some(([one]) => {
    const { line, kind, sets } = one;
    if (line === undefined || !lines.includes(line) || control.test(line.sql) || isMistake(one) || maybeSlow(one))
      return false;
    return kind !== 'succeeds' || sets.some(({ width, volatileColumns }) => volatileColumns.length < width);
  });
}

/** Yields what a round shows beside its verdict: likely mistakes, SQL warnings, and what could not be compared. */
export function* remarksOn(round: Round, names: readonly [string, string]): Generator<string> {
  for (const { text, wait } of round.flat())
    if (wait?.kind === 'unknown')
      yield `"${text}" counts as blocked, but may only be slow: no lock view reports its wait (the user may lack the PROCESS privilege)`;
  for (const [one, other] of agreements(round)) {
    const {
      text,
      kind,
      sets: [set],
    } = one;
    if (isMistake(one)) yield `"${text}" fails with ${kind} on both servers`;
    if (one.outcome?.ok !== true || other.outcome?.ok !== true) continue;
    const [ours, theirs] = [one.outcome.result.warnings, other.outcome.result.warnings];
    if (ours !== theirs)
      yield `"${text}" has ${ours} ${ours === 1 ? 'warning' : 'warnings'} on ${names[0]}, and ${theirs} on ${names[1]}`;
    if (set === undefined) yield `the rows of "${text}" are not compared, because they list the server's connections`;
    else if (set.volatileColumns.length > 0 && /\bfrom\b/i.test(text))
      yield `column ${set.volatileColumns.map((at) => at + 1).join(' and ')} of "${text}" is not compared, because it reads the time, a random value or the server's identity`;
    if (set?.hasHiddenSortKey === true && String(set.rows) !== String(other.sets[0]?.rows))
      yield `"${text}" returns its rows in different orders, which may be ties; select its ORDER BY keys to compare the order`;
  }
}

/** The steps that both servers ran, with the same result. */
function agreements([ours, theirs]: Round): (readonly [Observation, Observation])[] {
  return ours.flatMap((one, at) => {
    const other = theirs[at];
    if (other?.text !== one.text || one.kind === 'skipped' || other.kind === 'skipped') return [];
    return compareStep([[one], [other]]) === 'same' ? [[one, other] as const] : [];
  });
}

function isMistake({ line, outcome }: Observation): boolean {
  if (outcome?.ok !== false || !(outcome.error instanceof SqlError)) return false;
  const { errno, class: errorClass } = outcome.error;
  if (line === undefined) return errno !== unknownSchema;
  return errorClass === 'statement' || errorClass === 'connection' || errno === noSchemaSelected;
}
