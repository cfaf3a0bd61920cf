import { DeadlineWheel, shareSignal } from '@tikv-client/runtime';
import type { Clock, DeadlineHandle } from '@tikv-client/runtime';
import { ReplicationError } from './replication-error.js';
import type { ReplicationOutcome } from './replication-error.js';
import type { ReplicatorCall } from './replicator-call.js';

/**
 * How far a call has got. A `queued` proposal is in no member's log yet, and a `reading` call is a read, which changes
 * nothing. Only a call that was `sent` can take effect.
 */
type Stage = 'queued' | 'reading' | 'sent';

/** The state that is needed to explain a timeout. */
export interface ExpiredCall {
  /** Monotonic, in milliseconds. */
  readonly startedAt: number;
  readonly stage: Stage;
  /** The caller's deadline was earlier than the member's own timeout. */
  readonly hasShortDeadline: boolean;
}

/** A call that a caller waits for. It settles once, and ignores later results. */
export class PendingCall<T> implements ExpiredCall {
  readonly promise: Promise<T>;
  stage: Stage = 'sent';
  readonly startedAt: number;
  readonly hasShortDeadline: boolean;
  readonly #onSettled: (call: PendingCall<T>) => void;
  #isSettled = false;
  #resolve!: (value: T) => void;
  #reject!: (reason: unknown) => void;

  // These fields belong to `PendingCalls`. Keeping them here saves an object per call.
  deadline: DeadlineHandle = 0;
  lazySignal: (() => AbortSignal) | undefined = undefined;
  unlisten: (() => void) | undefined = undefined;
  previous: PendingCall<T> | undefined = undefined;
  next: PendingCall<T> | undefined = undefined;

  constructor(startedAt: number, hasShortDeadline: boolean, onSettled: (call: PendingCall<T>) => void) {
    this.startedAt = startedAt;
    this.hasShortDeadline = hasShortDeadline;
    this.#onSettled = onSettled;
    this.promise = new Promise((resolve, reject) => {
      this.#resolve = resolve;
      this.#reject = reject;
    });
  }

  get isSettled(): boolean {
    return this.#isSettled;
  }

  resolve(value: T): void {
    if (this.#settle()) this.#resolve(value);
  }

  reject(reason: unknown): void {
    if (this.#settle()) this.#reject(reason);
  }

  #settle(): boolean {
    if (this.#isSettled) return false;
    this.#isSettled = true;
    this.#onSettled(this);
    return true;
  }
}

type AnyCall = PendingCall<never>;

/** All pending calls of one member. It rejects each at its deadline, when its signal aborts, or when the member stops. */
export class PendingCalls {
  /** The longest that a call waits, in milliseconds. */
  readonly timeoutMs: number;
  readonly #clock: Clock;
  readonly #deadlines: DeadlineWheel<AnyCall>;
  /** A linked list, in the order in which the calls started. */
  #first: AnyCall | undefined;
  #last: AnyCall | undefined;
  #tickedAt = -Infinity;
  #closedError: ((outcome: ReplicationOutcome) => ReplicationError) | undefined;
  readonly #onSettled = (call: AnyCall): void => this.#remove(call);

  /** `timeoutError` creates the error for a call that has reached its deadline. */
  constructor(clock: Clock, timeoutMs: number, timeoutError: (call: ExpiredCall) => Error) {
    this.#clock = clock;
    this.timeoutMs = timeoutMs;
    this.#deadlines = new DeadlineWheel({ clock, onExpired: (call) => call.reject(timeoutError(call)) });
  }

  /** @throws ReplicationError `stopped` or `storage-failed` after `close` */
  assertOpen(): void {
    if (this.#closedError !== undefined) throw this.#closedError('not-applied');
  }

  /**
   * Starts a call. With `allowLongDeadline`, an explicit deadline applies even if it is later than `timeoutMs`.
   * @throws the signal's reason if it is already aborted, and what `assertOpen` throws
   */
  begin<T>({ signal, deadline }: ReplicatorCall, allowLongDeadline = false): PendingCall<T> {
    this.assertOpen();
    const eagerSignal = typeof signal === 'function' ? undefined : signal;
    eagerSignal?.throwIfAborted();
    const now = this.#clock.monotonic();
    const latest = now + this.timeoutMs;
    const call: AnyCall = new PendingCall(now, deadline !== undefined && deadline < latest, this.#onSettled);
    call.deadline = this.#deadlines.add(Math.min(deadline ?? latest, allowLongDeadline ? Infinity : latest), call);
    call.lazySignal = typeof signal === 'function' ? signal : undefined;
    call.previous = this.#last;
    if (this.#last === undefined) this.#first = call;
    else this.#last.next = call;
    this.#last = call;
    if (eagerSignal !== undefined) listen(call, eagerSignal);
    return call as unknown as PendingCall<T>;
  }

  /**
   * Starts listening to the lazy signals (those given as a function) of calls that have waited since the previous tick.
   */
  tick(): void {
    const previousTick = this.#tickedAt;
    this.#tickedAt = this.#clock.monotonic();
    for (const call of this.#all()) {
      if (call.startedAt > previousTick) return;
      if (call.lazySignal === undefined) continue;
      const signal = call.lazySignal();
      call.lazySignal = undefined;
      if (signal.aborted) call.reject(signal.reason);
      else listen(call, signal);
    }
  }

  /** Rejects all pending and future calls. Only those that were already sent have an undetermined outcome. */
  close(code: 'stopped' | 'storage-failed', message: string, cause?: Error): void {
    const errorFor = (outcome: ReplicationOutcome): ReplicationError =>
      new ReplicationError(code, message, cause === undefined ? { outcome } : { outcome, cause });
    this.#closedError = errorFor;
    const [undetermined, notApplied] = [errorFor('undetermined'), errorFor('not-applied')];
    for (const call of this.#all()) call.reject(call.stage === 'sent' ? undetermined : notApplied);
    this.#deadlines.close();
  }

  /**
   * Iterates over the pending calls. The call that was just yielded may settle, and so leave the list, during the
   * iteration.
   */
  *#all(): Generator<AnyCall> {
    for (let call = this.#first; call !== undefined;) {
      const { next } = call;
      yield call;
      call = next;
    }
  }

  #remove(call: AnyCall): void {
    const { previous, next } = call;
    if (previous === undefined) this.#first = next;
    else previous.next = next;
    if (next === undefined) this.#last = previous;
    else next.previous = previous;
    call.previous = undefined;
    call.next = undefined;
    this.#deadlines.remove(call.deadline);
    call.unlisten?.();
  }
}

function listen(call: AnyCall, signal: AbortSignal): void {
  const onAbort = (): void => call.reject(signal.reason);
  shareSignal(signal).addEventListener('abort', onAbort);
  call.unlisten = () => signal.removeEventListener('abort', onAbort);
}
