import { ScheduleSyntaxError } from '../syntax/parse-schedule.js';
import { assignSessions } from './assign-sessions.js';
import { checkLines, rejectScenarioTitle, shortened, spanOf } from './check-lines.js';
import { checkSteps, rejectSecondScenario } from './check-steps.js';
import { dropRepetitions } from './drop-repetitions.js';
import { isSession } from './model.js';
import type { Ignored, Reading, Step } from './model.js';
import { orderSteps } from './order-steps.js';
import { tokenize } from './tokenize.js';
import { possibleResults } from './uncompared.js';

/**
 * Reads a pasted bug report. The stages are pure:
 *
 * 1. `tokenize` splits the text into blocks, classifies blocks and lines, and reads each layout.
 * 2. `assignSessions` gives each statement its session and the reporter's output.
 * 3. `dropRepetitions` keeps one copy of steps that the report shows twice.
 * 4. `checkLines` rejects unused lines that name a session, and further scenarios.
 * 5. `orderSteps` applies step numbers.
 * 6. `checkSteps` looks for steps that are missing or misplaced.
 *
 * A stage that finds two possible readings throws ScheduleSyntaxError with the line and the remedy.
 */
export function readPaste(paste: string): Reading {
  const tokens = tokenize(paste);
  const assigned = assignSessions(tokens);
  const unique = dropRepetitions(assigned.candidates);
  checkLines(unique.steps, tokens, assigned.candidates);
  rejectScenarioTitle(unique.steps, tokens);
  rejectSecondScenario(unique.steps);
  const last = unique.steps.at(-1);
  if (last?.doubt !== undefined) throw new ScheduleSyntaxError(last.line, last.doubt);
  const ordered = orderSteps(unique.steps);
  const prompted = tokens.find((token) => token.type === 'statement' && token.hasPrompt === true);
  if (prompted !== undefined && !ordered.steps.some(({ session }) => isSession(session)))
    throw new ScheduleSyntaxError(
      prompted.line,
      'this prompt names a program and no session; write -- session 1 above the first statement of each session',
    );
  const warnings = [...assigned.warnings, ...ordered.warnings, ...checkSteps(ordered.steps, tokens)];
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
