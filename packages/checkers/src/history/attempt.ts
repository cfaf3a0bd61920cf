import type { HistoryEntry, RegisterInput, RegisterOp, RegisterOutput } from './entry.js';

/**
 * The outcome of an attempt: `ok` (it succeeded), `fail` (it certainly had no effect) or `info` (unknown). It is the
 * kind of the attempt's completion entry in the history, or `info` if there is no such entry.
 */
export type AttemptOutcome = 'ok' | 'fail' | 'info';

/**
 * An attempt (one request that a client sent), with the history entries of its invocation and completion joined. The
 * checkers work on this form.
 */
export interface Attempt {
  /** The `attempt` number of its entries. */
  readonly id: number;
  /** The client that sent the request. It is used only for display. */
  readonly process: string | number;
  /** The operation. */
  readonly op: RegisterOp;
  /** The key, as `keyOf` represents it. */
  readonly key: string;
  /** The arguments of the operation. */
  readonly input: RegisterInput;
  /** The result, if the outcome is `ok`. */
  readonly output: RegisterOutput | undefined;
  /** Whether it succeeded, failed or has an unknown outcome. */
  readonly outcome: AttemptOutcome;
  /** The `index` of the invocation. */
  readonly invoked: number;
  /** The `index` of the completion, or `Infinity` for an open attempt, which is one whose outcome is unknown. */
  readonly completed: number;
  /** The time of the invocation in milliseconds. */
  readonly invokedTime: number;
  /** The time of the completion in milliseconds. */
  readonly completedTime: number;
}

/** Joins the entries of a history into attempts, in invocation order. Throws `TypeError` for a malformed history. */
export function attemptsOf(history: Iterable<HistoryEntry>): Attempt[] {
  const closing = new Map<number, HistoryEntry>();
  const invocations: HistoryEntry[] = [];
  const seen = new Set<number>();
  for (const entry of history) {
    if (entry.kind === 'invoke') {
      if (seen.has(entry.attempt)) throw new TypeError(`attempt ${entry.attempt} is invoked twice`);
      seen.add(entry.attempt);
      invocations.push(entry);
    } else {
      if (closing.has(entry.attempt)) throw new TypeError(`attempt ${entry.attempt} completes twice`);
      closing.set(entry.attempt, entry);
    }
  }
  const attempts = invocations.map((invocation) => {
    const end = closing.get(invocation.attempt);
    closing.delete(invocation.attempt);
    if (end !== undefined && (end.index <= invocation.index || end.key !== invocation.key)) {
      throw new TypeError(`attempt ${invocation.attempt} completes before its invocation, or on another key`);
    }
    return join(invocation, end);
  });
  for (const attempt of closing.keys()) throw new TypeError(`attempt ${attempt} completes without an invocation`);
  return attempts.sort((a, b) => a.invoked - b.invoked);
}

/** Converts attempts to entries in history order. It is the inverse of `attemptsOf`. */
export function entriesOf(attempts: Iterable<Attempt>): HistoryEntry[] {
  const entries: HistoryEntry[] = [];
  for (const {
    id,
    process,
    op,
    key,
    input,
    output,
    outcome,
    invoked,
    completed,
    invokedTime,
    completedTime,
  } of attempts) {
    const shared = { process, attempt: id, op, key, input };
    entries.push({ index: invoked, time: invokedTime, kind: 'invoke', ...shared });
    if (completed !== Infinity)
      entries.push({ index: completed, time: completedTime, kind: outcome, ...shared, output });
  }
  return entries.sort((a, b) => a.index - b.index);
}

/** Groups attempts by key. Each list is in invocation order. */
export function attemptsByKey(attempts: Iterable<Attempt>): Map<string, Attempt[]> {
  const keys = new Map<string, Attempt[]>();
  for (const attempt of attempts) {
    const list = keys.get(attempt.key);
    if (list === undefined) keys.set(attempt.key, [attempt]);
    else list.push(attempt);
  }
  return keys;
}

function join(invocation: HistoryEntry, end: HistoryEntry | undefined): Attempt {
  const open = end === undefined || end.kind === 'info';
  return {
    id: invocation.attempt,
    process: invocation.process,
    op: invocation.op,
    key: invocation.key,
    input: invocation.input,
    output: open ? undefined : end.output,
    outcome: open ? 'info' : end.kind === 'fail' ? 'fail' : 'ok',
    invoked: invocation.index,
    completed: open ? Infinity : end.index,
    invokedTime: invocation.time,
    completedTime: open ? Infinity : end.time,
  };
}
