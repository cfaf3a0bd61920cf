import { InvalidArgumentError } from '@tikv-client/errors';
import type { CallOptions } from '@tikv-client/runtime';
import type { LockQuestion } from '../request/pessimistic-lock.js';

/** Options that limit the wait for other transactions' locks. */
export interface LockWaitOptions extends CallOptions {
  /** Fails immediately with `KeyLockedError` (reason `noWait`) instead of waiting. @default false */
  readonly noWait?: boolean | undefined;
  /**
   * Maximum wait, in milliseconds, at least 0. The call then fails with `KeyLockedError` (reason `waitTimeout`).
   * @default the call's deadline
   */
  readonly waitTimeoutMs?: number | undefined;
}

/** Options of `lockKeys`. */
export interface LockKeysOptions extends LockWaitOptions {
  /** Returns the latest committed values of the locked keys. @default false */
  readonly returnValues?: boolean | undefined;
  /** Reports which keys exist. @default false */
  readonly checkExistence?: boolean | undefined;
  /** Skips keys that do not exist. Implies `returnValues`. @default false */
  readonly lockOnlyIfExists?: boolean | undefined;
  /**
   * Takes shared locks, which prevent writes but allow other shared locks. The transaction must be pessimistic and
   * already hold an exclusive lock. It cannot later write these keys or lock them exclusively. Keys that it holds
   * exclusively stay so. Cannot be combined with `lockOnlyIfExists`.
   * @default false
   */
  readonly shared?: boolean | undefined;
}

/** Result of `lockKeys` for one key. */
export interface LockedKey {
  readonly key: Uint8Array;
  /** Whether the key was locked. It is `false` only for a missing key with `lockOnlyIfExists`. */
  readonly locked: boolean;
  /** Whether the key has a value, or `undefined` if no option requested that. */
  readonly exists: boolean | undefined;
  /** The latest committed value, with `returnValues`. `undefined` if the key is absent. */
  readonly value: Uint8Array | undefined;
}

/** `LockKeysOptions` after validation, with the defaults filled in. */
export interface LockSettings extends LockQuestion {
  readonly wait: LockWait;
}

/**
 * How long a lock request waits. `noWait` and a wait of 0 send the same request but throw different errors. `untilMs`
 * is on the clock's monotonic scale.
 */
export type LockWait = { readonly kind: 'noWait' } | { readonly kind: 'until'; readonly untilMs: number };

export const lockWaitOptionNames: ReadonlySet<string> = new Set([
  'signal',
  'timeoutMs',
  'noWait',
  'waitTimeoutMs',
] satisfies (keyof LockWaitOptions)[]);

export const lockKeysOptionNames: ReadonlySet<string> = new Set([
  ...lockWaitOptionNames,
  ...(['returnValues', 'checkExistence', 'lockOnlyIfExists', 'shared'] satisfies (keyof LockKeysOptions)[]),
]);

export function resolveLockSettings(options: LockKeysOptions | undefined, nowMs: number): LockSettings {
  const flag = (name: 'noWait' | 'returnValues' | 'checkExistence' | 'lockOnlyIfExists' | 'shared'): boolean => {
    const value: unknown = options?.[name] ?? false;
    if (typeof value !== 'boolean') throw new InvalidArgumentError(`options.${name}`, 'a boolean', typeof value);
    return value;
  };
  const waitMs: unknown = options?.waitTimeoutMs ?? Infinity;
  if (typeof waitMs !== 'number' || !(waitMs >= 0)) {
    throw InvalidArgumentError.of('options.waitTimeoutMs', 'a number of at least 0', waitMs);
  }
  const lockOnlyIfExists = flag('lockOnlyIfExists');
  const shared = flag('shared');
  // Stores lock shared keys whether or not they exist.
  if (shared && lockOnlyIfExists) throw new InvalidArgumentError('options.shared', 'used without lockOnlyIfExists');
  return {
    // With `lockOnlyIfExists`, only the returned values show which keys the store locked.
    returnValues: flag('returnValues') || lockOnlyIfExists,
    checkExistence: flag('checkExistence'),
    lockOnlyIfExists,
    shared,
    wait: flag('noWait') ? { kind: 'noWait' } : { kind: 'until', untilMs: nowMs + waitMs },
  };
}

/**
 * Maximum lock wait in a store, after which the store responds and the request is sent again. Without this limit, the
 * client could not distinguish a long wait from a lost response.
 */
export const maxStoreWaitMs = 2000;

/**
 * With at most this much time left in the call, one attempt may use all of it. With more, an attempt may use half (see
 * the requester's `attemptTimeout`).
 */
const undividedMs = 1000;
/** Time reserved for the response to arrive before the deadline. */
const responseMarginMs = 50;

/**
 * Computes a request's `wait_timeout`. -1 means no wait, and 0 would select the store's default.
 *
 * A store is not notified when a lock expires, so the wait is capped at `ttlMs`, the blocking lock's remaining TTL. It
 * is also capped at one attempt's share of `restMs`, the call's remaining time. The store then reports the lock's
 * holder before the attempt times out.
 */
export function storeWaitMs(wait: LockWait, nowMs: number, restMs: number, ttlMs = Infinity): bigint {
  if (wait.kind === 'noWait') return -1n;
  const attemptShareMs = restMs > undividedMs ? restMs * 0.4 : Math.max(restMs - responseMarginMs, restMs / 2);
  const left = Math.min(wait.untilMs - nowMs, maxStoreWaitMs, attemptShareMs, Math.max(1, ttlMs));
  return left < 1 ? -1n : BigInt(Math.floor(left));
}
