// Decides the verdict on a pasted bug report.
import type { ResultDetails } from '../run/schedule-run.js';
import { describeExpectations } from '../syntax/expectation.js';
import type { Expectation } from '../syntax/expectation.js';
import type { Schedule } from '../syntax/parse-schedule.js';
import { shortened } from './check-lines.js';
import { describeReported } from './describe-reported.js';
import { withResults } from './executed.js';
import type { Executed } from './executed.js';
import { matchResults } from './match-results.js';
import type { Match } from './match-results.js';
import { hasResult } from './model.js';
import type { Reading, Step } from './model.js';
import { looksAlike } from './same-result.js';
import { changesNothing, endsTransaction, isPlainRead, isQuery } from './sql-shape.js';

/** The errors of a statement that was not really tried: bad syntax, a cancellation, or a missing name or privilege. */
const notTried: ReadonlySet<unknown> = new Set([1044, 1046, 1049, 1064, 1142, 1146, 1193, 1227, 1317]);
/** The errors of a DROP whose object does not exist. Reports often start with one, and it leaves the intended state. */
const nothingToDrop: ReadonlySet<unknown> = new Set([1008, 1051, 4139]);

/**
 * Compares the output shown in a pasted bug report with this server's results, which are in `recorded`. Returns the
 * lines to print: a verdict, the differences, the lines that were not compared, and the results that agree.
 *
 * @param isComplete Whether the run reached the end. If not, a statement without a result may not have run.
 * @param details The details of each step that ended, in the order of the run.
 */
export function compareOutput(
  reading: Reading,
  recorded: Schedule,
  isComplete: boolean,
  details: ReadonlyMap<Step, ResultDetails> = new Map(),
): string[] {
  const { steps, uncompared, untriedRace } = reading;
  const [lastRun, { error } = {}] = [...details].at(-1) ?? [];
  if (!isComplete && lastRun?.session === 'setup' && error !== undefined)
    return describeFailure(lastRun, { type: 'error', which: error.code, text: error.message });
  if (untriedRace !== undefined)
    return [
      `Not compared: the race was not tried. Line ${untriedRace} mentions concurrency, but each statement ended before the next started.`,
    ];
  const executed = withResults(steps, recorded, isComplete, details);
  const all = matchResults(reading, executed, isComplete);
  const failure = findFailure(executed, all);
  const matches = all.filter((match) => match.step.index < (failure?.index ?? Infinity) && isEvidence(match, executed));
  const same = matches.filter(({ agreement }) => agreement === 'same');
  const different = matches.filter(({ agreement }) => agreement === 'different');
  const unknown = matches.filter(({ agreement }) => typeof agreement === 'object');
  const compared = same.length + different.length;
  const count = `${compared} ${compared === 1 ? 'result' : 'results'}`;
  const matched = new Set(matches.map(({ step }) => step));
  const unreadLines = new Set(uncompared.map(({ line }) => line));
  const lines = [
    ...[...different, ...unknown].flatMap(describeMatch),
    ...uncompared.map(({ line, text }) => `  line ${line} of the report was not compared: ${text}`),
    ...executed
      .filter(
        ({ sql, until, reported }) =>
          compared > 0 && isPlainRead(sql) && reported.every(({ isLone }) => isLone) && !unreadLines.has(until),
      )
      .filter((step) => !matched.has(step))
      .map(({ line }) => `  line ${line} of the report shows no output, so it was not compared`),
    ...same.flatMap(describeMatch),
  ];
  // Output under "What did you see instead" shows the bug. Other output may only lead up to it.
  const missesBug =
    uncompared.some(({ isOutput, isActual }) => isOutput && isActual) ||
    unknown.some(({ reported }) => reported.isActual === true);
  if (different.some(({ reported }) => reported.isActual === true) || (different.length > 0 && !missesBug))
    return [`Not reproduced: this server differs from the report in ${different.length} of ${count}.`, ...lines];
  if (failure?.last !== undefined) return describeFailure(failure, failure.last);
  if (different.length > 0)
    return ['Not compared: some of the output that shows the bug could not be compared.', ...lines];
  if (!isComplete && executed.some(({ last }) => last === undefined))
    return [`Not compared: the run stopped early, after ${count} that the report also has.`];
  if (compared === 0)
    return [
      unknown.length === 0
        ? 'Not compared: the report has no client output that belongs to a step.'
        : 'Not compared: no result in the report could be checked.',
      ...lines,
    ];
  const shown = same.filter(({ reported }) => reported.isActual === true);
  const isAlsoExpected = ({ reported, step }: Match): boolean =>
    reading.expected.some((one) => looksAlike(reported, one, step.sql));
  if ((shown.length > 0 ? shown : same).every(isAlsoExpected))
    return ['Not compared: the reporter expected the same results, so the bug is in something else.', ...lines];
  const agreement = `this server agrees with the report in ${compared} of ${count}`;
  const isWhole =
    unknown.length === 0 &&
    (uncompared.length === 0 || (uncompared.every(({ isOutput }) => !isOutput) && coversOutcome(executed, same)));
  return [
    isWhole
      ? `Reproduced: ${agreement}.`
      : `Partly compared: ${agreement}, but the report may state more. Check these lines yourself.`,
    ...lines,
  ];
}

/** The success of a BEGIN or an ALTER is no evidence, unless it is the last statement and the reporter shows it as the bug. */
function isEvidence({ reported, actual, agreement, step }: Match, steps: readonly Executed[]): boolean {
  return actual.type !== 'done' || agreement !== 'same' || (reported.isActual === true && step === steps.at(-1));
}

/** The first step that fails with an error that the report does not show, and so invalidates the results after it. */
function findFailure(steps: readonly Executed[], matches: readonly Match[]): Executed | undefined {
  // A lone result has left its provisional step if it was matched with another one.
  const matched = new Set(matches.map(({ reported }) => reported));
  const lastUnmatched = steps.findLastIndex(({ reported }) => reported.some((one) => !matched.has(one)));
  const lastShown = Math.max(lastUnmatched, matches.at(-1)?.step.index ?? -1);
  return steps.find((step) => {
    const { last, sql, index } = step;
    if (last?.type !== 'error' || (/^drop\b/i.test(sql) && nothingToDrop.has(last.which))) return false;
    const own = matches.filter((match) => match.step === step && match.reported.type !== 'waits');
    if (own.some(({ reported }) => reported.type === 'error' && reported.code === last.which)) return false;
    if (index > lastShown && lastShown >= 0) return false;
    if (notTried.has(last.which)) return true;
    if (index >= lastShown) return false;
    // The error is a difference if the report is about this statement's result.
    return !own.some(({ reported }) => reported.isActual === true || reported.type === 'error' || changesNothing(sql));
  });
}

/**
 * Whether the results that agree include the outcome of the scenario, so that unread prose only comments on them. They must
 * include the last statement, and either be shown as the bug or cover every query.
 */
function coversOutcome(steps: readonly Executed[], same: readonly Match[]): boolean {
  const agreeing = new Set(same.map(({ step }) => step));
  if (same.some(({ reported }) => reported.isLone === true && reported.type === 'error')) return true;
  const last = steps.findLast((step) => hasResult(step) || !(endsTransaction(step.sql) || /^drop\b/i.test(step.sql)));
  if (last === undefined || !agreeing.has(last)) return false;
  return (
    same.some(({ reported }) => reported.isActual === true) ||
    steps.every((step) => !isQuery(step.sql) || agreeing.has(step))
  );
}

function describeStep({ line, session, sql }: Step): string {
  return `  line ${line} of the report, ${session}: ${sql}`;
}

function describeFailure(step: Step, error: Expectation): string[] {
  return [
    `Not compared: line ${step.line} fails with an error that the report does not show, so the scenario did not run.`,
    describeStep(step),
    `    this server gives ${describeExpectations([error])}`,
  ];
}

function describeMatch({ reported, step, actual, agreement }: Match): string[] {
  const theirs = describeReported(reported);
  if (agreement === 'same')
    return [
      describeStep({ ...step, sql: shortened(step.sql) }),
      `    agrees with line ${reported.line}: ${shortened(theirs)}`,
    ];
  const both = `the report has ${theirs}; this server gives ${describeExpectations([actual])} (see line ${reported.line})`;
  if (agreement === 'different') return [describeStep(step), `    ${both}`];
  const ours = actual.type === 'error' ? describeExpectations([actual]) : shortened(describeExpectations([actual]));
  return [
    describeStep(step),
    `    line ${reported.line} was not compared, because ${agreement.unknown}; this server gives ${ours}`,
  ];
}
