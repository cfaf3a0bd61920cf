import { DeadlineWheel, addAbortListener, removeAbortListener } from '@tikv-client/runtime';
import type { Clock, DeadlineHandle } from '@tikv-client/runtime';

/** The reason why a call stopped waiting for its interceptors. */
export type Abandonment = 'deadline' | 'aborted' | 'closed';

/** The RPC layer times attempts out with this granularity. Waiting this much longer lets its error arrive first. */
const slackMs = 10;

/**
 * Tracks attempts that are inside interceptors. A user's interceptor may never settle, so each wait ends at the call's
 * deadline, on its signal, or when the client closes. All waits share one timer.
 */
export class InterceptorWaits {
  readonly #clock: Clock;
  readonly #closing: AbortSignal;
  readonly #open = new Set<InterceptorWait>();
  #wheel: DeadlineWheel<InterceptorWait> | undefined;

  /** @param closing Aborted when the client closes. */
  constructor(clock: Clock, closing: AbortSignal) {
    this.#clock = clock;
    this.#closing = closing;
  }

  /** Watches one attempt until `settle` is called on the result. */
  open(
    deadline: number,
    signal: AbortSignal | undefined,
    onAbandoned: (why: Abandonment, wait: InterceptorWait) => void,
  ): InterceptorWait {
    const wheel = (this.#wheel ??= this.#start());
    const wait = new InterceptorWait(this, signal, onAbandoned);
    wait.handle = wheel.add(deadline + slackMs, wait);
    this.#open.add(wait);
    addAbortListener(signal, wait);
    return wait;
  }

  forget(wait: InterceptorWait): void {
    this.#open.delete(wait);
    this.#wheel?.remove(wait.handle);
  }

  /**
   * Abandons the wait in the next event-loop iteration, so that a cancelled request can first report whether it was
   * sent.
   */
  abandonSoon(wait: InterceptorWait, why: Abandonment): void {
    this.#clock.nextTurn(() => wait.abandon(why));
  }

  #start(): DeadlineWheel<InterceptorWait> {
    const wheel = new DeadlineWheel<InterceptorWait>({
      clock: this.#clock,
      onExpired: (wait) => wait.abandon('deadline'),
    });
    this.#closing.addEventListener(
      'abort',
      () => {
        for (const wait of this.#open) this.abandonSoon(wait, 'closed');
        wheel.close();
      },
      { once: true },
    );
    return wheel;
  }
}

/** One attempt that is inside the interceptors. */
export class InterceptorWait {
  handle: DeadlineHandle = -1;
  /** Whether a store may have applied the request without the caller knowing. */
  outcomeUnknown = false;
  readonly #waits: InterceptorWaits;
  readonly #signal: AbortSignal | undefined;
  readonly #onAbandoned: (why: Abandonment, wait: InterceptorWait) => void;
  #state: 'open' | 'settled' | 'abandoned' = 'open';

  constructor(
    waits: InterceptorWaits,
    signal: AbortSignal | undefined,
    onAbandoned: (why: Abandonment, wait: InterceptorWait) => void,
  ) {
    this.#waits = waits;
    this.#signal = signal;
    this.#onAbandoned = onAbandoned;
  }

  /** Whether the call has already ended, after which nothing may be sent for it. */
  get abandoned(): boolean {
    return this.#state === 'abandoned';
  }

  /** Marks the interceptors as finished. Returns `false` if the wait was already abandoned. */
  settle(): boolean {
    if (this.#state !== 'open') return false;
    this.#end('settled');
    return true;
  }

  abandon(why: Abandonment): void {
    if (this.#state !== 'open') return;
    this.#end('abandoned');
    this.#onAbandoned(why, this);
  }

  /** The caller's signal was aborted. */
  handleEvent(): void {
    this.#waits.abandonSoon(this, 'aborted');
  }

  #end(state: 'settled' | 'abandoned'): void {
    this.#state = state;
    removeAbortListener(this.#signal, this);
    this.#waits.forget(this);
  }
}
