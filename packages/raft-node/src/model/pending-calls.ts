import { DeadlineWheel, shareSignal } from '@tikv-client/runtime';
import type { Clock, DeadlineHandle } from '@tikv-client/runtime';
import type { ReplicatorCall } from './replicator.js';

/** What a call waits for: a leader who takes its proposal, the confirmation of a read, or an answer to what was sent. */
type Awaited = 'leader' | 'read' | 'answer';

/** What tells why a call had no answer in time. */
export interface ExpiredCall {
  /** On the clock's monotonic scale. */
  readonly startedAt: number;
  readonly awaits: Awaited;
  /** Its caller gave it less time than the member gives every call. */
  readonly isCutShort: boolean;
}

/** A call whose caller waits. It ends once; what comes later has no effect. */
export class PendingCall<T> implements ExpiredCall {
  readonly promise: Promise<T>;
  awaits: Awaited = 'answer';
  /** A read that asks no second leader. */
  endsWithLeader = false;
  readonly startedAt: number;
  readonly isCutShort: boolean;
  readonly caller: string | undefined;
  readonly #onOver: (call: PendingCall<T>) => void;
  #isOver = false;
  #resolve!: (value: T) => void;
  #reject!: (reason: unknown) => void;

  // What ends it if nothing else does, and its neighbours: for `PendingCalls`, which would need an object more for each call.
  deadline: DeadlineHandle = 0;
  /** Not asked for yet. */
  lateSignal: (() => AbortSignal) | undefined = undefined;
  unlisten: (() => void) | undefined = undefined;
  before: PendingCall<T> | undefined = undefined;
  after: PendingCall<T> | undefined = undefined;

  constructor(
    startedAt: number,
    isCutShort: boolean,
    caller: string | undefined,
    onOver: (call: PendingCall<T>) => void,
  ) {
    this.startedAt = startedAt;
    this.isCutShort = isCutShort;
    this.caller = caller;
    this.#onOver = onOver;
    this.promise = new Promise((resolve, reject) => {
      this.#resolve = resolve;
      this.#reject = reject;
    });
  }

  get isOver(): boolean {
    return this.#isOver;
  }

  resolve(value: T): void {
    if (this.#end()) this.#resolve(value);
  }

  reject(reason: unknown): void {
    if (this.#end()) this.#reject(reason);
  }

  #end(): boolean {
    if (this.#isOver) return false;
    this.#isOver = true;
    this.#onOver(this);
    return true;
  }
}

type AnyCall = PendingCall<never>;

/** All calls of one member that wait for something: each ends with its deadline or its signal, if nothing else ends it before. */
export class PendingCalls {
  readonly #clock: Clock;
  readonly #timeoutMs: number;
  readonly #deadlines: DeadlineWheel<AnyCall>;
  /** A list, in the order in which they began. */
  #first: AnyCall | undefined;
  #last: AnyCall | undefined;
  #tickedAt = -Infinity;
  readonly #onOver = (call: AnyCall): void => this.#forget(call);

  /** No call waits longer than `timeoutMs`, unless it is patient. `onExpired` makes the error of one that has met its deadline. */
  constructor(clock: Clock, timeoutMs: number, onExpired: (call: ExpiredCall) => Error) {
    this.#clock = clock;
    this.#timeoutMs = timeoutMs;
    this.#deadlines = new DeadlineWheel({ clock, onExpired: (call) => call.reject(onExpired(call)) });
  }

  /** Throws the signal's reason when it is aborted already. `isPatient`: a deadline that is given counts, however late it is. */
  begin<T>({ signal, deadline, caller }: ReplicatorCall, isPatient = false): PendingCall<T> {
    const lateSignal = typeof signal === 'function' ? signal : undefined;
    const knownSignal = typeof signal === 'function' ? undefined : signal;
    knownSignal?.throwIfAborted();
    const now = this.#clock.monotonic();
    const latest = now + this.#timeoutMs;
    const call: AnyCall = new PendingCall(now, deadline !== undefined && deadline < latest, caller, this.#onOver);
    call.deadline = this.#deadlines.add(Math.min(deadline ?? latest, isPatient ? Infinity : latest), call);
    call.lateSignal = lateSignal;
    call.before = this.#last;
    if (this.#last === undefined) this.#first = call;
    else this.#last.after = call;
    this.#last = call;
    if (knownSignal !== undefined) listen(call, knownSignal);
    return call as unknown as PendingCall<T>;
  }

  /** Once a heartbeat: whoever has waited since the one before may have been given up by its caller. */
  tick(): void {
    const before = this.#tickedAt;
    this.#tickedAt = this.#clock.monotonic();
    for (const call of this.#all()) {
      if (call.startedAt > before) return;
      if (call.lateSignal === undefined) continue;
      const signal = call.lateSignal();
      call.lateSignal = undefined;
      if (signal.aborted) call.reject(signal.reason);
      else listen(call, signal);
    }
  }

  rejectAll(reason: Error): void {
    for (const call of this.#all()) call.reject(reason);
  }

  close(): void {
    this.#deadlines.close();
  }

  /** Each may end while it is looked at. */
  *#all(): Generator<AnyCall> {
    for (let call = this.#first; call !== undefined;) {
      const { after } = call;
      yield call;
      call = after;
    }
  }

  #forget(call: AnyCall): void {
    const { before, after } = call;
    if (before === undefined) this.#first = after;
    else before.after = after;
    if (after === undefined) this.#last = before;
    else after.before = before;
    call.before = undefined;
    call.after = undefined;
    this.#deadlines.remove(call.deadline);
    call.unlisten?.();
  }
}

function listen(call: AnyCall, signal: AbortSignal): void {
  const onAbort = (): void => call.reject(signal.reason);
  shareSignal(signal).addEventListener('abort', onAbort);
  call.unlisten = () => signal.removeEventListener('abort', onAbort);
}
