import { PdError } from '@tikv-client/errors';
import { DeadlineWheel, addAbortListener, removeAbortListener } from '@tikv-client/runtime';
import type { CallLimits, Clock, DeadlineHandle } from '@tikv-client/runtime';
import { TsoQueue } from './tso-queue.js';
import type { TsoBatch, TsoRequest } from './tso-queue.js';

/** A pending `getTimestamps` call. */
export interface WaitingCall extends TsoRequest {
  readonly resolve: (timestamps: bigint[]) => void;
  readonly reject: (error: unknown) => void;
  readonly signal: AbortSignal | undefined;
  /** The listener on the signal, if there is a signal. */
  abort: (() => void) | undefined;
  wheelHandle: DeadlineHandle | undefined;
}

export interface WaitingCallsOptions {
  readonly clock: Clock;
  /** Maximum number of waiting calls. More are rejected. */
  readonly maxWaiting: number;
  /** The error of a call whose deadline has passed. */
  readonly late: () => Error;
}

/**
 * The calls that are waiting for timestamps. Each completes once: by a response, its deadline, its signal, or
 * `rejectAll`.
 */
export class WaitingCalls {
  readonly #options: WaitingCallsOptions;
  readonly #queue = new TsoQueue<WaitingCall>();
  readonly #wheel: DeadlineWheel<WaitingCall>;
  #size = 0;
  #handedOut = 0;

  constructor(options: WaitingCallsOptions) {
    this.#options = options;
    this.#wheel = new DeadlineWheel<WaitingCall>({
      clock: options.clock,
      onExpired: (call) => {
        call.wheelHandle = undefined;
        this.#reject(call, options.late());
      },
    });
  }

  get size(): number {
    return this.#size;
  }

  /** Number of calls with undispatched timestamps. */
  get queued(): number {
    return this.#queue.size;
  }

  get handedOut(): number {
    return this.#handedOut;
  }

  /** Queues a call, or throws if it cannot wait. Exactly one of `resolve` and `reject` is called later. */
  add(
    count: number,
    { deadline, signal }: CallLimits,
    resolve: WaitingCall['resolve'],
    reject: WaitingCall['reject'],
  ): void {
    signal?.throwIfAborted();
    const { clock, maxWaiting, late } = this.#options;
    if (this.#size >= maxWaiting) {
      throw new PdError({
        kind: 'unknown',
        message: `the limit of ${maxWaiting} calls waiting for timestamps is reached (maxTsoQueue)`,
      });
    }
    if (deadline <= clock.monotonic()) throw late();
    const call: WaitingCall = {
      count,
      deadline,
      undispatched: count,
      values: [],
      done: false,
      resolve,
      reject,
      signal,
      abort: undefined,
      wheelHandle: undefined,
    };
    if (signal !== undefined) {
      call.abort = () => this.#reject(call, signal.reason);
      addAbortListener(signal, call.abort);
    }
    if (deadline !== Infinity) call.wheelHandle = this.#wheel.add(deadline, call);
    this.#size += 1;
    // Completed calls must not accumulate while nothing can be sent.
    if (this.#queue.size > 2 * this.#size + 1024) this.#queue.prune();
    this.#queue.push(call);
  }

  /** Takes the next batch to request, or returns `undefined` if there is none. */
  cut(maxCount: number): TsoBatch<WaitingCall> | undefined {
    return this.#queue.cut(maxCount, this.#options.clock.monotonic());
  }

  /** Requeues batches that will get no response, ahead of all other calls. */
  putBack(batches: readonly TsoBatch<WaitingCall>[]): void {
    this.#queue.putBack(batches);
  }

  /** Distributes a batch's timestamps, which start at `first` and are `step` apart. */
  deliver(batch: TsoBatch<WaitingCall>, first: bigint, step: bigint): void {
    let next = first;
    for (const { request, count } of batch.slices) {
      for (let i = 0; i < count; i += 1) {
        if (!request.done) request.values.push(next);
        next += step;
      }
      if (request.done || request.values.length < request.count) continue;
      this.#handedOut += request.count;
      this.#end(request);
      request.resolve(request.values);
    }
  }

  /** Rejects the calls of a batch whose response is unusable. */
  rejectBatch(batch: TsoBatch<WaitingCall>, error: unknown): void {
    for (const { request } of batch.slices) this.#reject(request, error);
  }

  /** Rejects all queued calls. */
  rejectAll(error: unknown): void {
    for (const call of this.#queue.drain()) this.#reject(call, error);
  }

  close(error: Error): void {
    this.rejectAll(error);
    this.#wheel.close();
  }

  #reject(call: WaitingCall, error: unknown): void {
    if (call.done) return;
    this.#end(call);
    call.reject(error);
  }

  #end(call: WaitingCall): void {
    call.done = true;
    this.#size -= 1;
    if (call.wheelHandle !== undefined) this.#wheel.remove(call.wheelHandle);
    if (call.abort !== undefined) removeAbortListener(call.signal, call.abort);
  }
}
