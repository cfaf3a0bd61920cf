// Limits on a pasted bug report, in addition to its size in bytes. They bound memory use and the cost of searching its
// steps.
import { FatalPasteError } from './problems.js';

const limits = { lines: 200_000, statements: 125_000, sessions: 1000, 'blocks of SQL among its results': 200 };

/** Throws ScheduleSyntaxError at `line` if `count` exceeds a limit. */
export function checkCount(what: keyof typeof limits, count: number, line: number): void {
  if (count > limits[what])
    throw new FatalPasteError(line, `a report can have at most ${limits[what]} ${what}; shorten this one`);
}
