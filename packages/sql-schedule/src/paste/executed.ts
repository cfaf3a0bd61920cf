// Joins the steps of a pasted bug report with the results of running them.
import type { ResultDetails } from '../run/schedule-run.js';
import type { Expectation } from '../syntax/expectation.js';
import type { Schedule } from '../syntax/parse-schedule.js';
import { isSession } from './model.js';
import type { Reading, Step } from './model.js';

/** A step with this server's results. */
export interface Executed extends Step {
  /** The position among the statements of the run. */
  readonly index: number;
  /** The immediate result, which may be a wait. Undefined if the statement did not run. */
  readonly first: Expectation | undefined;
  /** The final result. Undefined if the statement did not end. An error has the server's message as its `text`. */
  readonly last: Expectation | undefined;
  /** Undefined if the run did not report them. */
  readonly columns: readonly string[] | undefined;
}

/** Keys the details of a run by their steps. `parsed` is the schedule that the report was converted to. */
export function detailsByStep(
  { steps }: Reading,
  parsed: Schedule,
  details: readonly ResultDetails[],
): Map<Step, ResultDetails> {
  const ordered = [
    ...steps.filter(({ session }) => session === 'setup'),
    ...steps.filter(({ session }) => isSession(session)),
  ];
  const byLine = new Map([...parsed.setup, ...parsed.lines].map(({ number }, at) => [number, ordered[at]]));
  return new Map(
    details.flatMap((one) => {
      const step = byLine.get(one.line);
      return step === undefined ? [] : [[step, one] as const];
    }),
  );
}

/** The sessions' statements with their results in `recorded`. */
export function withResults(
  steps: readonly Step[],
  recorded: Schedule,
  isComplete: boolean,
  details: ReadonlyMap<Step, ResultDetails>,
): Executed[] {
  const results: { readonly first: Expectation | undefined; last: Expectation | undefined }[] = [];
  const latest = new Map<string, (typeof results)[number]>();
  // A statement that waited has its final result on a later line.
  for (const { type, session, variants } of recorded.lines) {
    const first = variants[0]?.expected[0];
    const waiting = latest.get(session);
    if (type === 'answer' && waiting !== undefined) waiting.last = first;
    else {
      const one = { first, last: first?.type === 'waits' ? undefined : first };
      results.push(one);
      latest.set(session, one);
    }
  }
  return steps
    .filter(({ session, sql }) => isSession(session) && !sql.startsWith('=>'))
    .map((step, index) => {
      const { first, last } = results[index] ?? {};
      const { columns, error } = details.get(step) ?? {};
      const failed = error && ({ type: 'error', which: error.code, text: error.message } as const);
      // A successful BEGIN or ALTER has no recorded result.
      const done = first === undefined && (isComplete || details.has(step)) ? ({ type: 'done' } as const) : undefined;
      return { ...step, index, columns, first: first ?? failed ?? done, last: failed ?? last ?? done };
    });
}
