import type { Clock, Timer } from '@tikv-client/runtime';
import { onTestFinished } from 'vitest';

/** A clock that knows which of its timers would keep a process alive. */
export class WatchedClock implements Clock {
  readonly #inner: Clock;
  /** Each pending timer that is not unref'd, as an error whose stack shows where it was set. */
  readonly #pending = new Set<Error>();

  constructor(inner: Clock) {
    this.#inner = inner;
  }

  get pending(): string[] {
    return [...this.#pending].map(({ stack = '' }) => stack);
  }

  now(): number {
    return this.#inner.now();
  }

  monotonic(): number {
    return this.#inner.monotonic();
  }

  nextTurn(fn: () => void): void {
    this.#inner.nextTurn(fn);
  }

  sleep(ms: number, signal?: AbortSignal): Promise<void> {
    const forget = this.#note(ms);
    const sleeping = this.#inner.sleep(ms, signal);
    sleeping.then(forget, forget);
    return sleeping;
  }

  setTimer(ms: number, fn: () => void): Timer {
    const forget = this.#note(ms);
    const timer = this.#inner.setTimer(ms, () => {
      forget();
      fn();
    });
    return {
      cancel() {
        forget();
        timer.cancel();
      },
      unref() {
        forget();
        timer.unref();
      },
    };
  }

  #note(ms: number): () => void {
    const origin = new Error(`a timer of ${ms} ms is pending`);
    this.#pending.add(origin);
    return () => void this.#pending.delete(origin);
  }
}

/** Collects the uncaught exceptions and unhandled rejections of the current test. */
export function collectStrayErrors(): unknown[] {
  const errors: unknown[] = [];
  const note = (error: unknown): void => void errors.push(error);
  process.on('uncaughtException', note).on('unhandledRejection', note);
  onTestFinished(() => void process.off('uncaughtException', note).off('unhandledRejection', note));
  return errors;
}
