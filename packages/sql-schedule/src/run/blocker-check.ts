import type { LockWait, StepOutcome } from '@tikv-client/sql-session';
import { describeOutcome } from '../syntax/expectation.js';
import type { Expectation } from '../syntax/expectation.js';

/**
 * Checks `waits for X` where the server does not name the blocker. A session keeps its locks while it is idle, so a
 * statement that completes while X is idle was not waiting for X.
 */
export class BlockerCheck {
  readonly #kind: LockWait['kind'];
  readonly #alternatives: readonly (readonly string[])[];
  readonly #active = new Set<string>();
  #isDisturbed = false;

  private constructor(kind: LockWait['kind'], alternatives: readonly (readonly string[])[]) {
    this.#kind = kind;
    this.#alternatives = alternatives;
  }

  /**
   * Creates a check for a lock wait. Returns undefined if the server named the blockers, or the schedule's line accepts
   * a wait without naming a blocker.
   */
  static of(wait: LockWait, expected: readonly Expectation[]): BlockerCheck | undefined {
    const alternatives = expected.flatMap((one) => (one.type === 'waits' ? [one.behind] : []));
    const isNeeded =
      wait.blockers.length === 0 && alternatives.length > 0 && alternatives.every(({ length }) => length > 0);
    return isNeeded ? new BlockerCheck(wait.kind, alternatives) : undefined;
  }

  /** The sessions that did something during the wait. */
  get active(): readonly string[] {
    return [...this.#active];
  }

  noteActivity(session: string): void {
    this.#active.add(session);
  }

  /**
   * Records that a lock may be released while its holder's session runs no line: a KILL was sent, or a second statement
   * is blocked and may complete at any time.
   */
  noteDisturbance(): void {
    this.#isDisturbed = true;
  }

  verdict(outcome: StepOutcome): 'confirmed' | 'refuted' | 'unverified' {
    // GET_LOCK returns 0 when it times out.
    const gotLock = outcome.ok && !(this.#kind === 'named' && describeOutcome(outcome) !== '1');
    if (!gotLock || this.#isDisturbed || this.#active.size === 0) return 'unverified';
    const possible = this.#alternatives.filter((names) => names.every((name) => this.#active.has(name)));
    if (possible.length === 0) return 'refuted';
    return this.#active.size === 1 ? 'confirmed' : 'unverified';
  }
}
