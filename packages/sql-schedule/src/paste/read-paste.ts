import { assignSessions } from './assign-sessions.js';
import { checkLines, rejectScenarioTitle, shortened, spanOf } from './check-lines.js';
import { checkSteps, checkWording, rejectSecondScenario, rejectUnknownSessions } from './check-steps.js';
import { dropRepetitions } from './drop-repetitions.js';
import { isSession } from './model.js';
import type { Ignored, Reading, Step } from './model.js';
import { orderSteps } from './order-steps.js';
import { Problems } from './problems.js';
import { tokenize } from './tokenize.js';
import { possibleResults } from './uncompared.js';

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
  const ignored = [...assigned.ignored, ...unique.ignored].toSorted((a, b) => a.line - b.line);
  const span = spanOf(unique.steps, tokens);
  const endOfSetup = unique.steps.findLast(({ line }) => line < span.line)?.until ?? span.line;
  const unread = new Set([...assigned.unread, ...unique.unread, ...possibleResults(unique.steps, tokens, span)]);
  let lines: readonly string[] | undefined;
  const textOf = (line: number): string => shortened((lines ??= paste.split('\n'))[line - 1]?.trim() ?? '');
  return {
    steps: ordered.steps.flatMap(withExitAsEvent),
    comments: tokens.flatMap((token) => (token.type === 'text' && token.kind !== 'skipped' ? token : [])),
    ignored: joinRanges(ignored),
    unused: ignored
      .filter(({ line }) => line >= endOfSetup && line <= span.until)
      .map(({ line, until, reason }) => ({ line, until, reason: `${reason}: ${textOf(line)}` })),
    uncompared: [...unread].toSorted((a, b) => a - b).map((line) => ({ line, text: textOf(line) })),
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
