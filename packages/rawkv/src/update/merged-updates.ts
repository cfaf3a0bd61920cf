import { copyBytes } from '@tikv-client/codec';
import { DeadlineExceededError, UndeterminedError } from '@tikv-client/errors';
import type { CallLimits, Clock } from '@tikv-client/runtime';
import { waitWithin } from '@tikv-client/runtime';
import type { RawCompareAndSwapResult } from '../arguments/raw-types.js';

/** Computes a key's new value from its current one. Returning `undefined` leaves it unchanged. */
export type Change = (value: Uint8Array | undefined) => Uint8Array | undefined;

/** The read and compare-and-swap operations of one key. */
export interface UpdatedKey {
  /** Updates with the same name are merged. */
  readonly name: string;
  read(limits: CallLimits): Promise<Uint8Array | undefined>;
  swap(previous: Uint8Array | undefined, value: Uint8Array, limits: CallLimits): Promise<RawCompareAndSwapResult>;
}

/** One caller's pending update. */
interface Update {
  readonly change: Change;
  readonly deadline: number;
  /** `sent` means that it is part of a swap whose outcome is not known yet. */
  state: 'waiting' | 'sent' | 'over';
  readonly resolve: (value: Uint8Array | undefined) => void;
  readonly reject: (reason: unknown) => void;
}

const operation = 'raw update';

/**
 * Runs read-modify-write loops with compare-and-swap, merging the updates of one key. Updates that arrive while a swap
 * is in flight are batched into the next swap, so updates with the same `UpdatedKey.name` never conflict with each
 * other.
 */
export class MergedUpdates {
  readonly #clock: Clock;
  readonly #queues = new Map<string, Update[]>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /**
   * Resolves to the value after this change. If a swap's outcome is unknown, all its updates reject with
   * `UndeterminedError`.
   */
  update(key: UpdatedKey, change: Change, limits: CallLimits): Promise<Uint8Array | undefined> {
    limits.signal?.throwIfAborted();
    const { promise, resolve, reject } = settleable<Uint8Array | undefined>();
    const one: Update = { change, deadline: limits.deadline, state: 'waiting', resolve, reject };
    const queue = this.#queues.get(key.name);
    if (queue === undefined) {
      const fresh = [one];
      this.#queues.set(key.name, fresh);
      void this.#run(key, fresh);
    } else queue.push(one);
    return waitWithin(promise, this.#clock, limits, late).catch((error: unknown) => {
      // A deadline or an abort ends only this caller's wait. A swap in flight continues for the others.
      const isSent = one.state === 'sent';
      one.state = 'over';
      throw isSent ? new UndeterminedError(operation, { cause: error }) : error;
    });
  }

  async #run(key: UpdatedKey, queue: Update[]): Promise<void> {
    let value: Uint8Array | undefined;
    /** `old` means that the last swap wrote the value, and another process may have changed it since. */
    let known: 'no' | 'old' | 'fresh' = 'no';
    /** The updates of the last round that must run again. */
    let again: Update[] = [];
    for (;;) {
      let batch = [...again, ...queue.splice(0)].filter(isLive);
      if (batch.length === 0) break;
      again = [];
      try {
        if (known === 'no') {
          value = await key.read(limitsOf(batch));
          known = 'fresh';
          batch = [...batch, ...queue.splice(0)].filter(isLive);
        }
        const { next, results } = apply(batch, value);
        if (next === value) {
          if (known === 'fresh') for (const [one, result] of results) one.resolve(result);
          else again = [...results.keys()];
          known = 'no';
          continue;
        }
        for (const one of results.keys()) one.state = 'sent';
        const { swapped, previous } = await key.swap(value, next as Uint8Array, limitsOf(batch));
        if (swapped) for (const [one, result] of results) one.resolve(result);
        else again = [...results.keys()].filter(isLive).map(waitAgain);
        value = swapped ? next : previous;
        known = swapped ? 'old' : 'fresh';
      } catch (error) {
        known = 'no';
        for (const one of batch) {
          // An update that stays `sent` wraps the error in its own `UndeterminedError`.
          if (!(error instanceof UndeterminedError)) one.state = 'over';
          one.reject(error);
        }
      }
    }
    this.#queues.delete(key.name);
  }
}

function late(): Error {
  return new DeadlineExceededError({ what: operation, attempts: [] });
}

/** The latest deadline of a batch. A caller with an earlier deadline is timed out by its own timer. */
function limitsOf(batch: readonly Update[]): CallLimits {
  return { deadline: batch.reduce((latest, { deadline }) => Math.max(latest, deadline), -Infinity), signal: undefined };
}

/** Applies the changes in order. An exception fails only its own update. */
function apply(
  batch: readonly Update[],
  value: Uint8Array | undefined,
): { readonly next: Uint8Array | undefined; readonly results: Map<Update, Uint8Array | undefined> } {
  const results = new Map<Update, Uint8Array | undefined>();
  let next = value;
  for (const one of batch) {
    try {
      next = one.change(next === undefined ? undefined : copyBytes(next)) ?? next;
      results.set(one, next === undefined ? undefined : copyBytes(next));
    } catch (error) {
      one.reject(error);
    }
  }
  return { next, results };
}

function isLive({ state }: Update): boolean {
  return state !== 'over';
}

function waitAgain(one: Update): Update {
  one.state = 'waiting';
  return one;
}

function settleable<T>(): {
  readonly promise: Promise<T>;
  readonly resolve: (value: T) => void;
  readonly reject: (reason: unknown) => void;
} {
  let resolve!: (value: T) => void;
  let reject!: (reason: unknown) => void;
  const promise = new Promise<T>((yes, no) => {
    resolve = yes;
    reject = no;
  });
  return { promise, resolve, reject };
}
