import { ScheduleSyntaxError } from '../syntax/parse-schedule.js';
import { assignSessions } from './assign-sessions.js';
import { checkSteps } from './check-steps.js';
import { dropRepetitions } from './drop-repetitions.js';
import { isSession } from './model.js';
import type { Ignored, Reading, Step } from './model.js';
import { orderSteps } from './order-steps.js';
import { tokenize } from './tokenize.js';

/**
 * Reads a pasted bug report. The stages are pure:
 *
 * 1. `tokenize` splits the text into blocks, classifies blocks and lines, and reads each layout.
 * 2. `assignSessions` gives each statement its session and the reporter's output.
 * 3. `dropRepetitions` keeps one copy of steps that the report shows twice.
 * 4. `orderSteps` applies step numbers.
 * 5. `checkSteps` looks for steps that are missing or misplaced.
 *
 * A stage that finds two possible readings throws ScheduleSyntaxError with the line and the remedy.
 */
export function readPaste(paste: string): Reading {
  const tokens = tokenize(paste);
  const assigned = assignSessions(tokens);
  const unique = dropRepetitions(assigned.candidates);
  const ordered = orderSteps(unique.steps);
  const prompted = tokens.find((token) => token.type === 'statement' && token.hasPrompt === true);
  if (prompted !== undefined && !ordered.steps.some(({ session }) => isSession(session)))
    throw new ScheduleSyntaxError(
      prompted.line,
      'this prompt names a program and no session; write -- session 1 above the first statement of each session',
    );
  const warnings = [...assigned.warnings, ...ordered.warnings, ...checkSteps(ordered.steps, tokens)];
  return {
    steps: ordered.steps.flatMap(withExitAsEvent),
    comments: tokens.flatMap((token) => (token.type === 'text' ? [{ line: token.line, text: token.text }] : [])),
    ignored: joinRanges([...assigned.ignored, ...unique.ignored]),
    warnings,
  };
}

/** Leaving the client closes the connection. A later statement of that session runs on a new one. */
function withExitAsEvent(step: Step): Step[] {
  if (!/^(?:exit|quit|\\q)$/i.test(step.sql)) return [step];
  return isSession(step.session) ? [{ ...step, sql: '[reconnect]' }] : [];
}

function joinRanges(ranges: readonly Ignored[]): Ignored[] {
  const joined: Ignored[] = [];
  for (const { line, until, reason } of ranges.toSorted((a, b) => a.line - b.line)) {
    const last = joined.at(-1);
    if (last?.reason === reason && line <= last.until + 1) joined[joined.length - 1] = { ...last, until };
    else joined.push({ line, until, reason });
  }
  return joined;
}
