import { deadlineAfter, systemClock, waitWithin } from '@tikv-client/runtime';
import type { Clock } from '@tikv-client/runtime';

/** Options of a {@link Barrier}. */
export interface BarrierOptions {
  /** The clock that measures the timeout. Default: the system clock. */
  readonly clock?: Clock | undefined;
  /** How long the first party waits for the last, in milliseconds. Default 30,000. */
  readonly timeoutMs?: number | undefined;
}

/** The error that every waiting party receives when the others do not arrive in time. */
export class BarrierError extends Error {
  override readonly name = 'BarrierError';
}

/** A reusable synchronization point: no party continues until all parties have arrived. */
export class Barrier {
  #parties: number;
  readonly #clock: Clock;
  readonly #timeoutMs: number;
  #round = new Round();

  constructor(parties: number, { clock = systemClock, timeoutMs = 30_000 }: BarrierOptions = {}) {
    if (!Number.isInteger(parties) || parties < 1)
      throw new RangeError(`parties must be a positive integer, got ${parties}`);
    this.#parties = parties;
    this.#clock = clock;
    this.#timeoutMs = timeoutMs;
  }

  /** Waits until all parties have arrived. A party that aborts through `signal` no longer counts as arrived. */
  async arrive(signal?: AbortSignal): Promise<void> {
    const round = this.#round;
    round.arrived++;
    if (this.#opens()) return;
    round.deadline ??= deadlineAfter(this.#clock, this.#timeoutMs);
    const late = (): Error =>
      new BarrierError(`${round.arrived} of ${this.#parties} arrived within ${this.#timeoutMs} ms`);
    try {
      await waitWithin(round.opened, this.#clock, { deadline: round.deadline, signal }, late);
    } catch (error) {
      if (error instanceof BarrierError && this.#round === round) this.#round = new Round();
      if (!(error instanceof BarrierError)) round.arrived--;
      throw error;
    }
  }

  /** Removes one party permanently, so that the others stop waiting for it. */
  leave(): void {
    this.#parties--;
    if (this.#round.arrived > 0) this.#opens();
  }

  #opens(): boolean {
    const round = this.#round;
    if (round.arrived < this.#parties) return false;
    this.#round = new Round();
    round.open();
    return true;
  }
}

class Round {
  arrived = 0;
  deadline: number | undefined;
  open = (): void => {};
  readonly opened = new Promise<void>((resolve) => {
    this.open = resolve;
  });
}
