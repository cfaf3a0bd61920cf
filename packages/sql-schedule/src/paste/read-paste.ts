import { assignSessions } from './assign-sessions.js';
import { checkLines, rejectScenarioTitle, shortened, spanOf } from './check-lines.js';
import {
  checkSteps,
  checkWording,
  findUntriedRace,
  rejectSecondScenario,
  rejectUnknownSessions,
} from './check-steps.js';
import { dropRepetitions } from './drop-repetitions.js';
import { attachLoneResults } from './lone-results.js';
import { isSession } from './model.js';
import type { Ignored, Reading, Step } from './model.js';
import { orderSteps } from './order-steps.js';
import { Problems } from './problems.js';
import { tokenize } from './tokenize.js';
import { findFurtherStep, findUncompared } from './uncompared.js';

/**
 * Reads a pasted bug report. The stages are pure:
 *
 * 1. `tokenize` splits the text into blocks, classifies blocks and lines, and reads each layout.
 * 2. `assignSessions` gives each statement its session and the reporter's output.
 * 3. `dropRepetitions` keeps one copy of steps that the report shows twice.
 * 4. `checkLines` rejects unused lines that name a session. Further checks reject other scenarios, statements without a
 *    session, and steps in prose.
 * 5. `orderSteps` applies step numbers.
 * 6. `checkSteps` looks for steps that are missing or misplaced.
 * 7. `attachLoneResults` finds a step for each actual result that is shown without a statement.
 *
 * A stage that finds two possible readings rejects the line, states the remedy and continues. At the end, one
 * ScheduleSyntaxError lists all those lines.
 */
export function readPaste(paste: string): Reading {
  const problems = new Problems();
  const { reject } = problems;
  const tokens = tokenize(paste, reject);
  const assigned = assignSessions(tokens, reject);
  const unique = dropRepetitions(assigned.candidates, reject);
  checkLines(unique.steps, tokens, assigned.candidates, reject);
  rejectScenarioTitle(unique.steps, tokens, reject);
  rejectSecondScenario(unique.steps, problems.aboveKnownProblems());
  rejectUnknownSessions(unique.steps, problems);
  const rejectInSequence = problems.aboveKnownProblems();
  checkWording(unique.steps, tokens, reject);
  const ordered = orderSteps(unique.steps, rejectInSequence);
  const warnings = [
    ...assigned.warnings,
    ...ordered.warnings,
    ...checkSteps(ordered.steps, tokens, problems, rejectInSequence),
  ];
  problems.throwIfAny();
  const untriedRace = findUntriedRace(ordered.steps, tokens);
  if (untriedRace !== undefined)
    warnings.push({ line: untriedRace, text: 'mentions concurrency, but each statement ends before the next starts' });
  const { steps, unattached } = attachLoneResults(
    ordered.steps,
    [...assigned.lone, ...unique.lone].toSorted((a, b) => a.line - b.line),
  );
  const withoutStep = unattached.map((line) => ({ line, until: line, reason: 'output that fits no step' }));
  const ignored = [...assigned.ignored, ...unique.ignored, ...withoutStep].toSorted((a, b) => a.line - b.line);
  const span = spanOf(unique.steps, tokens);
  const endOfSetup = unique.steps.findLast(({ line }) => line < span.line)?.until ?? span.line;
  const outputs = [...assigned.unread, ...unique.unread, ...unattached];
  const uncompared = findUncompared(unique.steps, tokens, span, { outputs, remarks: assigned.remarks });
  let lines: readonly string[] | undefined;
  const textOf = (line: number): string => shortened((lines ??= paste.split('\n'))[line - 1]?.trim() ?? '');
  return {
    steps: steps.flatMap(withExitAsEvent),
    comments: tokens.flatMap((token) => (token.type === 'text' && token.kind !== 'skipped' ? token : [])),
    ignored: joinRanges(ignored),
    unused: ignored
      .filter(({ line }) => line >= endOfSetup && line <= span.until)
      .map(({ line, until, reason }) => ({ line, until, reason: `${reason}: ${textOf(line)}` })),
    uncompared: uncompared.map(({ line, isOutput, isActual }) => ({ line, isOutput, isActual, text: textOf(line) })),
    expected: assigned.expected,
    furtherStep: findFurtherStep(tokens, span),
    untriedRace,
    warnings,
  };
}

/** Converts `exit` to a reconnect, because any later statement of that session ran on a new connection. */
function withExitAsEvent(step: Step): Step[] {
  if (!/^(?:exit|quit|\\q)$/i.test(step.sql)) return [step];
  return isSession(step.session) ? [{ ...step, sql: '[reconnect]' }] : [];
}

function joinRanges(ranges: readonly Ignored[]): Ignored[] {
  const joined: Ignored[] = [];
  for (const { line, until, reason } of ranges) {
    const last = joined.at(-1);
    if (last?.reason === reason && line <= last.until + 1) joined[joined.length - 1] = { ...last, until };
    else joined.push({ line, until, reason });
  }
  return joined;
}
