import { TikvError } from '@tikv-client/errors';
import type { TikvErrorCode } from '@tikv-client/errors';
import type { Clock } from '@tikv-client/runtime';
import { InvariantViolation } from '@tikv-client/workloads';
import type { ClientHost } from './client-host.js';
import { NoAnswer } from './store-caller.js';

/** A call that has ended, however it did. */
export interface EndedCall {
  readonly session: string;
  /** As people read it. */
  readonly what: string;
  readonly outcome: string;
  readonly elapsedMs: number;
  readonly timeoutMs: number;
}

/** The process that made the call is no more: nobody hears of its end. */
export class Crashed extends Error {
  override readonly name = 'Crashed';
  readonly code = 'UNDETERMINED';
}

/** What calls of transactions may end with while faults last, and others write the same keys. */
const expected: ReadonlySet<TikvErrorCode> = new Set<TikvErrorCode>([
  'DEADLINE_EXCEEDED',
  'RETRIES_EXHAUSTED',
  'UNDETERMINED',
  'TIMESTAMP_FALLBACK',
  // A clock that runs fast, asked for a time just gone.
  'FUTURE_TIMESTAMP',
  'KEY_WRITE_CONFLICT',
  'KEY_DEADLOCK',
  'KEY_EXISTS',
  'KEY_LOCKED',
  'KEY_TXN_NOT_FOUND',
  'KEY_RETRYABLE',
  'KEY_TXN_ABORTED',
]);

/** Throws `InvariantViolation` for an error that no fault and no other client explains. */
export function demandExpected(error: unknown): void {
  if (error instanceof Crashed || error instanceof NoAnswer || (error instanceof TikvError && expected.has(error.code)))
    return;
  if (error instanceof InvariantViolation) throw error;
  throw new InvariantViolation(`unexpected failure: ${String(error)}`, { cause: error });
}

export interface LifeParts {
  readonly name: string;
  readonly host: ClientHost;
  readonly clock: Clock;
  /** Told of every call that has ended, in the order in which they end. */
  readonly onCall: (call: EndedCall) => void;
  /** Told of writes that stay in the process until the commit. */
  readonly onWrite: () => void;
  /** Told of what is wrong whatever the history says; whoever made the call may not pass it on. */
  readonly onBroken: (promise: InvariantViolation) => void;
}

/** The calls of one transaction, as long as the process it began in lives. */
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

  /** `inner`: within a call that is judged as a whole. It may be ended from outside, when the whole runs out of time. */
  async call<T>(what: string, make: () => Promise<T>, inner = false): Promise<T> {
    const { clock, name, onCall, onBroken } = this.#parts;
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
        if (!inner) demandExpected(error);
      } catch (broken) {
        onBroken(broken as InvariantViolation);
      }
      throw error;
    }
  }
}
