import type { Clock } from '@tikv-client/runtime';

/** Calls start immediately while no more than this many are in flight. */
const unpacedCalls = 4096;
const callsPerTurn = 512;

/**
 * Spreads the start of a large burst over event-loop iterations, in order. Otherwise the burst would keep handshakes and
 * responses from being read until their timeouts had passed. It does not limit the calls in flight, so calls that wait for
 * one store do not hold back those for another.
 */
export class BurstPacer {
  readonly #clock: Pick<Clock, 'nextTurn'>;
  /** Resolves when the newest group of waiting calls may start. */
  #last: Promise<void> | undefined;
  #lastSize = 0;

  constructor(clock: Pick<Clock, 'nextTurn'>) {
    this.#clock = clock;
  }

  /** Returns `undefined` if a call may start now, or else a promise for its turn. */
  turn(inFlight: number): Promise<void> | undefined {
    if (this.#last === undefined && inFlight <= unpacedCalls) return undefined;
    if (this.#last === undefined || this.#lastSize === callsPerTurn) this.#addGroup();
    this.#lastSize += 1;
    return this.#last;
  }

  #addGroup(): void {
    const group: Promise<void> = Promise.resolve(this.#last).then(async () => {
      await new Promise<void>((resolve) => this.#clock.nextTurn(resolve));
      if (this.#last === group) this.#last = undefined;
    });
    this.#last = group;
    this.#lastSize = 0;
  }
}
