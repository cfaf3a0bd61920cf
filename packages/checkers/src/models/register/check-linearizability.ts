import type { Attempt } from '../../history/attempt.js';
import { attemptsByKey, attemptsOf } from '../../history/attempt.js';
import type { HistoryEntry } from '../../history/entry.js';
import type { CheckOptions, KeyVerdict } from './check-key.js';
import { checkKeyAttempts } from './check-key.js';

/** The result of `checkLinearizability`. */
export interface LinearizabilityVerdict {
  /** The overall result: `violation` if any key has one, and otherwise `unknown` if any key is undecided. */
  readonly result: 'ok' | 'violation' | 'unknown';
  /** Whether the check passed. */
  readonly ok: boolean;
  /** The number of keys checked. */
  readonly keys: number;
  /** The number of attempts checked. */
  readonly attempts: number;
  /** The number of attempts with an unknown outcome. */
  readonly open: number;
  /** The verdicts of the keys that are not linearizable. */
  readonly violations: readonly KeyVerdict[];
  /** The verdicts of the keys whose search reached `maxStates`. */
  readonly unknown: readonly KeyVerdict[];
}

/**
 * Checks whether the history of every key is linearizable. Linearizability is local (Herlihy and Wing), so each key is
 * checked separately.
 *
 * @example
 * ```ts
 * const verdict = checkLinearizability(recorder.byKey());
 * for (const key of verdict.violations) console.log(describeVerdict(key));
 * ```
 */
export function checkLinearizability(
  history: Iterable<HistoryEntry> | ReadonlyMap<string, readonly Attempt[]>,
  options: CheckOptions = {},
): LinearizabilityVerdict {
  const keys =
    history instanceof Map
      ? (history as ReadonlyMap<string, readonly Attempt[]>)
      : attemptsByKey(attemptsOf(history as Iterable<HistoryEntry>));
  const violations: KeyVerdict[] = [];
  const unknown: KeyVerdict[] = [];
  let attempts = 0;
  let open = 0;
  for (const list of keys.values()) {
    const verdict = checkKeyAttempts(list, options);
    attempts += verdict.attempts;
    open += verdict.open;
    if (verdict.result === 'violation') violations.push(verdict);
    if (verdict.result === 'unknown') unknown.push(verdict);
  }
  const result = violations.length > 0 ? 'violation' : unknown.length > 0 ? 'unknown' : 'ok';
  return { result, ok: result === 'ok', keys: keys.size, attempts, open, violations, unknown };
}
