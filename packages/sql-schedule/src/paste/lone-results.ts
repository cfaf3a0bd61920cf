// A lone result is output under "What did you see instead" that the report shows without its statement.
import { describeReported } from './describe-reported.js';
import { hasResult, isSession } from './model.js';
import type { Reported, Step } from './model.js';
import { fingerprint, isQuery } from './sql-shape.js';

/** With more lone results than this, the section is a log, and none of them is compared. */
const maxLoneResults = 20;

/** Whether a statement can give a result of this type. */
export function canGive(sql: string, reported: Reported): boolean {
  if (reported.quotes !== undefined) return fingerprint(sql) === reported.quotes;
  if (reported.type === 'error') return !/^(?:\[|=>)/.test(sql);
  if (reported.type !== 'changed') return isQuery(sql);
  return reported.rows > 0 ? /^(?:insert|replace|update|delete|load|execute)\b/i.test(sql) : !isQuery(sql);
}

/**
 * Gives the lone results of each type to the last steps that can have them, in order. If the results of a type outnumber
 * those steps, some come from another statement or server, and all of them stay unattached. Returns their lines.
 */
export function attachLoneResults(
  given: readonly Step[],
  lone: readonly Reported[],
): { readonly steps: readonly Step[]; readonly unattached: readonly number[] } {
  if (lone.length > maxLoneResults) return { steps: given, unattached: lone.map(({ line }) => line) };
  const steps = [...given];
  const unattached: number[] = [];
  const fresh: Reported[] = [];
  for (const one of lone) {
    const text = describeReported(one);
    const isRepeated = (other: Reported): boolean => describeReported(other) === text;
    const at = steps.findLastIndex(({ session, reported }) => isSession(session) && reported.some(isRepeated));
    const step = steps[at];
    // A result that a step already has is a repetition, unless a later step may have given it too.
    if (step === undefined || steps.slice(at + 1).some((later) => !hasResult(later) && canGive(later.sql, one)))
      fresh.push(one);
    else steps[at] = { ...step, reported: step.reported.map((other) => (isRepeated(other) ? one : other)) };
  }
  const open = steps.map((step) => isSession(step.session) && !hasResult(step));
  for (const types of [['rows', 'count'], ['changed'], ['error']]) {
    const results = fresh.filter(({ type }) => types.includes(type)).toReversed();
    let end = steps.length;
    const places = results.map(
      (one) => (end = steps.findLastIndex(({ sql }, at) => at < end && open[at] === true && canGive(sql, one))),
    );
    for (const [at, one] of results.entries()) {
      const place = places[at] ?? -1;
      const step = steps[place];
      if (step === undefined || places.includes(-1)) unattached.push(one.line);
      else steps[place] = { ...step, reported: [...step.reported, { ...one, isLone: true }] };
    }
  }
  return { steps, unattached };
}
