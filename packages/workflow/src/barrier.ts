import { deadlineAfter, systemClock, waitWithin } from '@tikv-client/runtime';
import type { Clock } from '@tikv-client/runtime';

export interface BarrierOptions {
  readonly clock?: Clock | undefined;
  /** How long the first one waits for the last. Default 30,000. */
  readonly timeoutMs?: number | undefined;
}

/** Not everybody came in time. Whoever waited gets it. */
export class BarrierError extends Error {
  override readonly name = 'BarrierError';
}

/** A point that everybody has to reach before anybody goes on. It can be used again and again. */
export class Barrier {
  #parties: number;
  readonly #clock: Clock;
  readonly #timeoutMs: number;
  #round = new Round();

  constructor(parties: number, { clock = systemClock, timeoutMs = 30_000 }: BarrierOptions = {}) {
    if (!Number.isInteger(parties) || parties < 1)
      throw new RangeError(`parties must be an integer above 0, got ${parties}`);
    this.#parties = parties;
    this.#clock = clock;
    this.#timeoutMs = timeoutMs;
  }

  /** Resolves when all have arrived. Whoever gives up by `signal` is no longer counted. */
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

  /** One party fewer from now on: it will not come any more. */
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
