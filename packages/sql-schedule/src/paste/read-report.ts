import { normalizeSpaces } from '@tikv-client/text-file';
import { parseSchedule, ScheduleSyntaxError } from '../syntax/parse-schedule.js';
import type { Schedule } from '../syntax/parse-schedule.js';
import { hasPasteLayout, isMisreadAsSchedule } from './detect-paste.js';
import { isSession } from './model.js';
import type { Reading } from './model.js';
import { readPaste } from './read-paste.js';
import { toSchedule } from './to-schedule.js';

/** A file that holds a schedule or a pasted bug report. */
export interface ScheduleFile {
  /** In the schedule syntax. */
  readonly text: string;
  /** `text`, parsed, with the line numbers of `text`. */
  readonly parsed: Schedule;
  /** `parsed`, with the line numbers of the file. In a pasted report they need not increase, and can repeat. */
  readonly schedule: Schedule;
  /** The line of the file that a line of `text` came from. */
  readonly lineOf: (line: number) => number;
  /** Undefined if the file is in the schedule syntax. */
  readonly paste: Reading | undefined;
}

/** Reads a schedule or a pasted bug report. Throws ScheduleSyntaxError with a line of `source`. */
export function readScheduleFile(source: string): ScheduleFile {
  const text = normalizeSpaces(source, 'sql');
  let schedule: Schedule;
  try {
    schedule = parseSchedule(text);
  } catch (error) {
    if (!(error instanceof ScheduleSyntaxError)) throw error;
    if (!hasPasteLayout(text)) throw error;
    return fromPaste(source, error);
  }
  return isMisreadAsSchedule(text, schedule)
    ? fromPaste(source, new ScheduleSyntaxError(1, 'the report has no statement'))
    : { text, parsed: schedule, schedule, lineOf: (line) => line, paste: undefined };
}

/** Maps an error's line number to the line in the user's file. */
export function inFile(error: ScheduleSyntaxError, lineOf: ScheduleFile['lineOf']): ScheduleSyntaxError {
  return new ScheduleSyntaxError(lineOf(error.line), error.message.replace(/^line \d+: /, ''));
}

function fromPaste(source: string, ifEmpty: ScheduleSyntaxError): ScheduleFile {
  const paste = readPaste(source);
  const [first] = paste.steps;
  if (first === undefined) throw ifEmpty;
  if (!paste.steps.some(({ session }) => isSession(session)))
    throw new ScheduleSyntaxError(
      first.line,
      'no statement has a session; write -- session 1 above the first statement of each session',
    );
  const converted = toSchedule(paste);
  // The reporter's schemas had the server's default collation. The line goes below the comments that form the title.
  const start = converted.findIndex((line) => !/^(?:--\s|#)/.test(line.text));
  const lines = converted.toSpliced(start, 0, { line: first.line, text: 'collation: default' });
  const text = lines.map((line) => `${line.text}\n`).join('');
  const lineOf = (line: number): number => lines[line - 1]?.line ?? line;
  try {
    const parsed = parseSchedule(text);
    return { text, parsed, schedule: renumbered(parsed, lineOf), lineOf, paste };
  } catch (error) {
    throw error instanceof ScheduleSyntaxError ? inFile(error, lineOf) : error;
  }
}

function renumbered(schedule: Schedule, lineOf: ScheduleFile['lineOf']): Schedule {
  const moved = <Line extends { readonly number: number; readonly until: number }>(line: Line): Line => ({
    ...line,
    number: lineOf(line.number),
    until: lineOf(line.until),
  });
  return {
    ...schedule,
    setup: schedule.setup.map(moved),
    lines: schedule.lines.map(moved),
    finally: schedule.finally.map(moved),
    always: schedule.always.map(moved),
    exactlyOne: schedule.exactlyOne.map(moved),
  };
}
