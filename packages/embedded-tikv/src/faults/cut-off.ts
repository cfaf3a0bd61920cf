import { StatusCode, StatusError } from '@tikv-client/transport';
import type { Clock } from '@tikv-client/runtime';

/** The partition state of a port. */
export interface CutOffGate {
  readonly clock: Clock;
  /** True while the port is partitioned. */
  readonly isCutOff: () => boolean;
  /** Calls `listener` once, when the partition heals. Returns a function that unregisters it. */
  readonly onHealed: (listener: () => void) => () => void;
}

/** Either end closes a connection after this much silence: the default keepalive interval plus the ping timeout. */
const connectionTimeoutMs = 20_000;
/** Maximum number of messages held per stream. Beyond it, the connection is reset when the partition heals. */
const maxHeld = 100_000;

export const resetStatus = {
  code: StatusCode.UNAVAILABLE,
  message: `the connection was reset after ${connectionTimeoutMs} ms of silence`,
} as const;

/**
 * Waits until the partition heals. Throws if the connection would have timed out by then, or if the call is aborted.
 */
export async function untilHealed(gate: CutOffGate, signal: AbortSignal): Promise<void> {
  const since = gate.clock.monotonic();
  await new Promise<void>((resolve, reject) => {
    const onAbort = (): void => {
      forget();
      reject(new StatusError(StatusCode.CANCELLED, 'the call has ended'));
    };
    const forget = gate.onHealed(() => {
      signal.removeEventListener('abort', onAbort);
      if (gate.clock.monotonic() - since < connectionTimeoutMs) resolve();
      else reject(new StatusError(resetStatus.code, resetStatus.message));
    });
    if (signal.aborted) onAbort();
    else signal.addEventListener('abort', onAbort, { once: true });
  });
}

/** Holds a stream's messages in both directions during a partition, and delivers them in order when it heals. */
export class HeldMessages {
  readonly #gate: CutOffGate;
  readonly #onReset: () => void;
  #held: (() => void)[] = [];
  #since = 0;
  #forget: (() => void) | undefined;

  /** @param onReset Called if the partition outlasted the connection. */
  constructor(gate: CutOffGate, onReset: () => void) {
    this.#gate = gate;
    this.#onReset = onReset;
  }

  /** Whether messages are being held. New messages must then queue behind them. */
  get isHolding(): boolean {
    return this.#forget !== undefined;
  }

  /** Calls `act` now, or when the partition heals. */
  through(act: () => void): void {
    if (!this.isHolding) {
      if (!this.#gate.isCutOff()) {
        act();
        return;
      }
      this.#since = this.#gate.clock.monotonic();
      this.#forget = this.#gate.onHealed(() => this.#goOn());
    }
    if (this.#held.length < maxHeld) this.#held.push(act);
    else this.#since = -Infinity;
  }

  /** Discards the held messages, because the stream has closed. */
  drop(): void {
    // Truncating in place also stops a replay in progress.
    this.#held.length = 0;
    this.#forget?.();
  }

  #goOn(): void {
    if (this.#gate.clock.monotonic() - this.#since >= connectionTimeoutMs) {
      this.#held.length = 0;
      this.#onReset();
    }
    // Messages sent during the replay are appended, and this loop delivers them too.
    for (const act of this.#held) act();
    this.#held = [];
    this.#forget = undefined;
  }
}
