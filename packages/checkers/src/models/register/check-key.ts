import type { Attempt } from '../../history/attempt.js';
import { attemptsOf } from '../../history/attempt.js';
import type { HistoryEntry } from '../../history/entry.js';
import type { Value } from '../../history/value.js';
import { firstImpossible } from '../../search/first-impossible.js';
import { searchLinearization } from '../../search/linearization-search.js';
import { RegisterSpace } from './register-space.js';
import { absent, stepsOf, ValueTable } from './steps.js';
import { decideByZones } from './zones.js';

/** The options of the linearizability checks. */
export interface CheckOptions {
  /** The maximum number of states that the search visits per key before it returns `unknown`. @default 1000000 */
  readonly maxStates?: number | undefined;
}

/** The shortest evidence that a key's history is not linearizable. */
export interface Violation {
  /**
   * The attempt (one request of a client) whose response no linearization explains. All earlier responses can be
   * explained.
   */
  readonly attempt: Attempt;
  /** The number of responses up to and including that of `attempt`. */
  readonly answered: number;
  /**
   * A linearization of all earlier responses, including the attempts of unknown outcome that it needs. No longer prefix
   * of the history is linearizable.
   */
  readonly longest: readonly Attempt[];
  /** The value after `longest`. */
  readonly state: Value;
}

/** The result of checking one key for linearizability. */
export interface KeyVerdict {
  /** The key, as `keyOf` represents it. */
  readonly key: string;
  /** The result. `unknown` means that the search reached `maxStates` without finding a linearization or a violation. */
  readonly result: 'ok' | 'violation' | 'unknown';
  /** Whether the check passed. */
  readonly ok: boolean;
  /** The number of attempts checked. */
  readonly attempts: number;
  /** The number of attempts with an unknown outcome. */
  readonly open: number;
  /** The algorithm that produced the result: Gibbons and Korach's fast test (`zones`), or a backtracking `search`. */
  readonly method: 'zones' | 'search';
  /** The number of states visited. It is 0 if the zones algorithm decided. */
  readonly visited: number;
  /** The evidence for a violation. It is absent if finding the shortest failing prefix would exceed `maxStates`. */
  readonly violation?: Violation | undefined;
}

/** Checks whether the history of one key is linearizable. The key is initially absent. */
export function checkKeyLinearizability(history: Iterable<HistoryEntry>, options: CheckOptions = {}): KeyVerdict {
  return checkKeyAttempts(attemptsOf(history), options);
}

/** Runs `checkKeyLinearizability` on attempts that are already joined and in invocation order. */
export function checkKeyAttempts(
  attempts: readonly Attempt[],
  { maxStates = 1_000_000 }: CheckOptions = {},
): KeyVerdict {
  const key = attempts[0]?.key ?? '';
  if (attempts.some((attempt) => attempt.key !== key)) throw new TypeError('the history must contain exactly one key');
  const shared = {
    key,
    attempts: attempts.length,
    open: attempts.filter((attempt) => attempt.outcome === 'info').length,
  };
  const steps = stepsOf(attempts, new ValueTable());
  const zones = decideByZones(steps);
  if (zones === 'ok') return { ...shared, result: 'ok', ok: true, method: 'zones', visited: 0 };
  if (zones === 'violation') {
    const violation = explain(attempts, maxStates);
    return { ...shared, result: 'violation', ok: false, method: 'zones', visited: 0, violation };
  }
  const { result, visited } = searchLinearization(new RegisterSpace(steps), maxStates);
  const verdict = { ...shared, result, ok: result === 'ok', method: 'search', visited } as const;
  return result === 'violation' ? { ...verdict, violation: explain(attempts, maxStates) } : verdict;
}

function explain(attempts: readonly Attempt[], maxStates: number): Violation | undefined {
  const answered = attempts.filter((attempt) => attempt.outcome === 'ok');
  const first = firstImpossible(answered, (until) => decide(attempts, until, maxStates));
  if (first === undefined) return undefined;
  const values = new ValueTable();
  const steps = stepsOf(attempts, values, first.before);
  const taken = searchLinearization(new RegisterSpace(steps), maxStates).order.flatMap((index) => steps[index] ?? []);
  const state = taken.reduce((value, step) => (step.write === -1 ? value : step.write), absent);
  const longest = taken.map((step) => step.attempt);
  return { attempt: first.answer, answered: first.count, longest, state: values.valueOf(state) };
}

function decide(attempts: readonly Attempt[], until: number, maxStates: number): 'ok' | 'violation' | 'unknown' {
  const steps = stepsOf(attempts, new ValueTable(), until);
  return decideByZones(steps) ?? searchLinearization(new RegisterSpace(steps), maxStates).result;
}
