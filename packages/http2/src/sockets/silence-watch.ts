import type { Clock, Timer } from '@tikv-client/runtime';

/** The byte counters of a socket. */
export interface Traffic {
  /** The bytes received. */
  readonly read: number;
  /** The bytes passed to the socket for sending. */
  readonly written: number;
  /** The part of `written` that the operating system has not accepted yet. */
  readonly queued: number;
}

/** Options of a `SilenceWatch`. */
export interface SilenceWatchOptions {
  /** The clock that drives the checks. */
  readonly clock: Pick<Clock, 'monotonic' | 'setTimer' | 'nextTurn'>;
  /**
   * The interval between pings while calls are in flight, in milliseconds. After an idle period that long, the first
   * ping is immediate.
   */
  readonly pingMs: number;
  /** The time to wait for a ping ack, in milliseconds. */
  readonly answerMs: number;
  /** Returns the socket's current counters. */
  readonly traffic: () => Traffic;
  /** Sends a ping and calls back when it is acknowledged. Omit it if another component sends the pings. */
  readonly ping?: ((onAnswer: () => void) => void) | undefined;
  /** Called at most once, when the peer is considered dead. */
  readonly onSilent: (silentMs: number) => void;
}

/**
 * A keepalive monitor that detects a dead peer while calls are in flight. Any transfer in progress counts as a sign of
 * life, even if a ping ack is stuck behind it. grpc-js alone would close such a connection.
 */
export class SilenceWatch {
  readonly #options: SilenceWatchOptions;
  #timer: Timer | undefined;
  #busy = false;
  #over = false;
  #last: Traffic = { read: 0, written: 0, queued: 0 };
  #quietSince = 0;
  #limitMs = 0;
  #idleSince: number;
  #hasPinged = false;

  constructor(options: SilenceWatchOptions) {
    this.#options = options;
    this.#idleSince = options.clock.monotonic();
  }

  /** Starts monitoring. Call it when the first call starts. */
  begin(): void {
    const { clock, pingMs, answerMs, traffic } = this.#options;
    const now = clock.monotonic();
    this.#busy = true;
    this.#quietSince = now;
    this.#limitMs = now - this.#idleSince >= pingMs ? answerMs : pingMs + answerMs;
    this.#last = traffic();
    this.#hasPinged = false;
    if (this.#limitMs === answerMs) this.#ping();
    // An existing timer fires soon enough, so sequential calls do not each set a new timer.
    if (this.#timer === undefined) this.#arm();
  }

  /** Pauses monitoring. Call it when the last call ends. */
  end(): void {
    this.#busy = false;
    this.#idleSince = this.#options.clock.monotonic();
  }

  /** Stops monitoring permanently. */
  close(): void {
    this.#over = true;
    this.#timer?.cancel();
  }

  #arm(): void {
    const { clock, pingMs, answerMs, ping } = this.#options;
    const quietMs = clock.monotonic() - this.#quietSince;
    const pingDueMs = ping === undefined || this.#hasPinged ? Infinity : pingMs - quietMs;
    const dueMs = Math.min(answerMs, pingDueMs, this.#limitMs - quietMs);
    this.#timer = clock.setTimer(Math.max(0, dueMs), () => {
      // First read any data that arrived while this process was busy.
      clock.nextTurn(() => this.#check());
    });
    this.#timer.unref();
  }

  #ping(): void {
    this.#hasPinged = true;
    this.#options.ping?.(() => {
      if (this.#over || !this.#busy) return;
      const { clock, pingMs, answerMs } = this.#options;
      this.#quietSince = clock.monotonic();
      this.#limitMs = pingMs + answerMs;
      this.#hasPinged = false;
      this.#timer?.cancel();
      this.#arm();
    });
  }

  #check(): void {
    this.#timer = undefined;
    if (this.#over || !this.#busy) return;
    const { clock, pingMs, answerMs, traffic, ping, onSilent } = this.#options;
    const now = clock.monotonic();
    const seen = traffic();
    if (hasMoved(this.#last, seen)) {
      this.#quietSince = now;
      this.#limitMs = pingMs + answerMs;
      this.#hasPinged = false;
    }
    this.#last = seen;
    if (now - this.#quietSince >= pingMs && !this.#hasPinged) {
      // A ping that is late, because this process was frozen or busy, still gets its full time.
      if (ping !== undefined) this.#limitMs = now - this.#quietSince + answerMs;
      this.#ping();
    }
    if (now - this.#quietSince < this.#limitMs) this.#arm();
    else {
      this.#over = true;
      onSilent(now - this.#quietSince);
    }
  }
}

/**
 * Whether data has arrived, or a send backlog has advanced. Merely accepting new data for sending does not show that
 * the peer is alive.
 */
function hasMoved(before: Traffic, now: Traffic): boolean {
  return now.read !== before.read || (before.queued > 0 && now.written - now.queued > before.written - before.queued);
}
