import { ScheduleSyntaxError } from '../syntax/parse-schedule.js';
import type { Token } from './model.js';

/** Reports a problem at a line of a pasted bug report. Reading continues, so that one run finds the other problems too. */
export type Reject = (line: number, message: string) => void;

/** A problem after which reading stops. */
export class FatalPasteError extends ScheduleSyntaxError {}

const maxProblems = 50;

/** Collects the problems of a pasted bug report, at most one for each line. */
export class Problems {
  readonly #messages = new Map<number, string>();

  readonly reject: Reject = (line, message) => {
    if (this.#messages.has(line)) return;
    if (this.#messages.size === maxProblems) this.throwIfAny(`only ${maxProblems} problems are listed`);
    this.#messages.set(line, message);
  };

  /** Whether a line after `start`, up to and including `end`, has a problem. */
  hasIn(start: number, end: number): boolean {
    return [...this.#messages.keys()].some((line) => line > start && line <= end);
  }

  /**
   * Returns a `Reject` for checks that depend on all the steps above a line. It drops a problem below one that is
   * already known, because a misread line there may be its only cause.
   */
  aboveKnownProblems(): Reject {
    const first = Math.min(...this.#messages.keys());
    return (line, message) => {
      if (line < first) this.reject(line, message);
    };
  }

  /** Throws one ScheduleSyntaxError that lists the problems in the order of the file, followed by `notes`. */
  throwIfAny(...notes: readonly string[]): void {
    const [first, ...others] = [...this.#messages].toSorted(([a], [b]) => a - b);
    if (first === undefined) return;
    const lines = [first[1], ...others.map(([line, message]) => `line ${line}: ${message}`), ...notes];
    throw new FatalPasteError(first[0], lines.join('\n'));
  }
}

/** The token that takes the place of rejected text, so that the label above it does not count as empty. */
export function rejectedLine(line: number): Token {
  return { type: 'ignored', line, until: line, reason: 'rejected' };
}

export function isRejectedLine(token: Token): boolean {
  return token.type === 'ignored' && token.reason === 'rejected';
}

/** Runs `work`. If it throws a ScheduleSyntaxError that is not fatal, reports that and returns the result of `recover`. */
export function recovering<Result>(reject: Reject, work: () => Result, recover: () => Result): Result {
  try {
    return work();
  } catch (error) {
    if (!(error instanceof ScheduleSyntaxError) || error instanceof FatalPasteError) throw error;
    reject(error.line, error.message.replace(/^line \d+: /, ''));
    return recover();
  }
}
