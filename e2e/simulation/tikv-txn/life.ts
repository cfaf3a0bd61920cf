import { TikvError } from '@tikv-client/errors';
import type { TikvErrorCode } from '@tikv-client/errors';
import type { Clock } from '@tikv-client/runtime';
import { InvariantViolation } from '@tikv-client/workloads';
import type { ClientHost } from './client-host.js';
import { NoAnswer } from './store-caller.js';

/** A completed call, successful or not. */
export interface EndedCall {
  readonly session: string;
  /** The call's description, for display. */
  readonly what: string;
  readonly outcome: string;
  readonly elapsedMs: number;
  readonly timeoutMs: number;
}

/** The error of a call whose process has crashed, so that its outcome is unknown. */
export class Crashed extends Error {
  override readonly name = 'Crashed';
  readonly code = 'UNDETERMINED';
}

/** The errors that faults and contention can cause in transactional calls. */
const expected: ReadonlySet<TikvErrorCode> = new Set<TikvErrorCode>([
  'DEADLINE_EXCEEDED',
  'RETRIES_EXHAUSTED',
  'UNDETERMINED',
  'TIMESTAMP_FALLBACK',
  // A stale read of a very recent time, on a client whose clock runs fast.
  'FUTURE_TIMESTAMP',
  'KEY_WRITE_CONFLICT',
  'KEY_READ_CONFLICT',
  'KEY_DEADLOCK',
  'KEY_EXISTS',
  'KEY_LOCKED',
  'KEY_TXN_NOT_FOUND',
  'KEY_RETRYABLE',
  'KEY_TXN_ABORTED',
]);

/** Throws `InvariantViolation` for an error that no fault and no other client explains. */
export function assertExpected(error: unknown): void {
  if (error instanceof Crashed || error instanceof NoAnswer || (error instanceof TikvError && expected.has(error.code)))
    return;
  if (error instanceof InvariantViolation) throw error;
  throw new InvariantViolation(`unexpected failure: ${String(error)}`, { cause: error });
}

export interface LifeParts {
  readonly name: string;
  readonly host: ClientHost;
  readonly clock: Clock;
  /** Called for each completed call, in completion order. */
  readonly onCall: (call: EndedCall) => void;
  /** Called for each write that is buffered until the commit. */
  readonly onWrite: () => void;
  /**
   * Called with a violation that does not depend on the history. It is reported here, because the caller may swallow
   * the error.
   */
  readonly onViolation: (violation: InvariantViolation) => void;
}

/** The calls of one transaction, which fail once the process that began it has crashed. */
export class Life {
  readonly #parts: LifeParts;
  readonly #generation: number;
  readonly #timeoutMs: number;
  readonly #count: () => void;

  constructor(parts: LifeParts, timeoutMs: number, count: () => void) {
    this.#parts = parts;
    this.#generation = parts.host.generation;
    this.#timeoutMs = timeoutMs;
    this.#count = count;
  }

  get isOver(): boolean {
    return this.#parts.host.generation !== this.#generation;
  }

  wrote(): void {
    this.#count();
    this.#parts.onWrite();
  }

  /**
   * Makes a call. An `inner` call is part of an enclosing one, whose timeout may abort it, so its errors are not
   * checked.
   */
  async call<T>(what: string, make: () => Promise<T>, inner = false): Promise<T> {
    const { clock, name, onCall, onViolation } = this.#parts;
    if (this.isOver) throw new Crashed();
    const from = clock.monotonic();
    const end = (outcome: string): void => {
      this.#count();
      onCall({ session: name, what, outcome, elapsedMs: clock.monotonic() - from, timeoutMs: this.#timeoutMs });
    };
    try {
      const result = await make();
      if (this.isOver) throw new Crashed();
      end('ok');
      return result;
    } catch (error) {
      if (this.isOver) {
        end('died');
        throw new Crashed();
      }
      end(error instanceof TikvError ? error.code : String(error));
      try {
        if (!inner) assertExpected(error);
      } catch (broken) {
        onViolation(broken as InvariantViolation);
      }
      throw error;
    }
  }
}
