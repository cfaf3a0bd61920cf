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
    // A store that is to lock existing keys only tells by the values which they were.
    returnValues: flag('returnValues') || lockOnlyIfExists,
    checkExistence: flag('checkExistence'),
    lockOnlyIfExists,
    shared,
    wait: flag('noWait') ? { kind: 'noWait' } : { kind: 'until', untilMs: nowMs + waitMs },
  };
}

/** A store waits no longer than this, so that silence still indicates a failure. The request is then sent again. */
export const longestStoreWaitMs = 2000;

/** Up to this much time left, an attempt may use up all of it; of more, half (see `attemptTimeout` of the requester). */
const undividedMs = 1000;
/** For the answer to come back before the call's time is up. */
const answerMs = 50;

/**
 * `wait_timeout` of a request: -1 does not wait, 0 would be the store's default. Nobody tells a store when a lock expires, so it is
 * not left waiting beyond `ttlMs`, what the lock in the way has left to live. Nor beyond what `restMs`, the time left of the
 * call, leaves for one attempt: then it answers and says who holds the lock, where silence would look like a failure.
 */
export function storeWaitMs(wait: LockWait, nowMs: number, restMs: number, ttlMs = Infinity): bigint {
  if (wait.kind === 'noWait') return -1n;
  const patience = restMs > undividedMs ? restMs * 0.4 : Math.max(restMs - answerMs, restMs / 2);
  const left = Math.min(wait.untilMs - nowMs, longestStoreWaitMs, patience, Math.max(1, ttlMs));
  return left < 1 ? -1n : BigInt(Math.floor(left));
}
