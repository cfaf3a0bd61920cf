import { InvalidArgumentError } from '@tikv-client/errors';
import type { PessimisticLocks } from '../pessimistic/pessimistic-locks.js';

/**
 * A statement of a pessimistic transaction that may be retried because its reads became outdated. A run is one
 * execution of the statement. The locks of one run are kept until the next run has shown which of them it needs, so no
 * other transaction can intervene.
 */
export class LockStatement {
  readonly #locks: PessimisticLocks;
  /** Throws unless the transaction is active and has no lock request in flight. */
  readonly #assertIdle: () => void;
  #isOver = false;

  constructor(locks: PessimisticLocks, assertIdle: () => void) {
    this.#locks = locks;
    this.#assertIdle = assertIdle;
    locks.beginStatement();
  }

  /** Begins another run. Releases the locks of the run before last that the last run did not request again. */
  repeat(): void {
    this.#assertOpen();
    this.#locks.repeatStatement();
  }

  /** Keeps the locks of the last run, and releases the rest. */
  end(): void {
    this.#assertOpen();
    this.#isOver = true;
    this.#locks.endStatement(true);
  }

  /** Releases all locks that the statement took. */
  cancel(): void {
    this.#assertOpen();
    this.#isOver = true;
    this.#locks.endStatement(false);
  }

  #assertOpen(): void {
    if (this.#isOver) throw new InvalidArgumentError('statement', 'open', 'a statement that has ended');
    this.#assertIdle();
  }
}
