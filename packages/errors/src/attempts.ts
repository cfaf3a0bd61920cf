import { TikvError } from './tikv-error.js';
import type { TikvErrorOptions } from './tikv-error.js';

/** One failed attempt of a call. */
export interface FailedAttempt {
  /** Name of the backoff kind, for example `regionMiss`. `undefined` if the failure caused no backoff. */
  readonly kind: string | undefined;
  readonly reason: Error;
  /** Time of the failure, in milliseconds since the Unix epoch. */
  readonly time: number;
}

/**
 * The kind of failure that used up a backoff budget. Except for `etcdUnavailable`, each corresponds to a sentinel error
 * of client-go.
 */
export type RetryReason =
  | 'tikvServerTimeout'
  | 'tiflashServerTimeout'
  | 'resolveLockTimeout'
  | 'pdServerTimeout'
  | 'regionUnavailable'
  | 'tikvServerBusy'
  | 'tiflashServerBusy'
  | 'tikvDiskFull'
  | 'regionRecoveryInProgress'
  | 'tikvStaleCommand'
  | 'tikvMaxTimestampNotSynced'
  | 'commitTsLag'
  | 'regionNotInitialized'
  | 'isWitness'
  | 'etcdUnavailable';

/** Constructor fields of `RetriesExhaustedError`. */
export interface RetriesExhaustedFields {
  readonly reason: RetryReason;
  readonly attempts: readonly FailedAttempt[];
  /** Total backoff time of the call, in milliseconds. */
  readonly sleptMs?: number | undefined;
  /** Number of backoffs, by kind. */
  readonly times?: Readonly<Record<string, number>> | undefined;
}

/** A call used up its backoff budget. Any call can throw it. `attempts` shows why the last attempts failed. */
export class RetriesExhaustedError extends TikvError {
  static readonly codes = ['RETRIES_EXHAUSTED'] as const;
  static {
    this.prototype.name = 'RetriesExhaustedError';
  }
  declare readonly code: 'RETRIES_EXHAUSTED';
  /** The kind of failure with the longest total backoff. */
  readonly reason: RetryReason;
  readonly #attempts: readonly FailedAttempt[];
  readonly sleptMs: number;
  readonly times: Readonly<Record<string, number>>;

  constructor(fields: RetriesExhaustedFields, options?: TikvErrorOptions) {
    const slept = fields.sleptMs === undefined ? '' : ` after ${Math.round(fields.sleptMs)} ms of backoff`;
    super('RETRIES_EXHAUSTED', explain(`retries exhausted${slept}: ${fields.reason}`, fields.attempts), {
      cause: fields.attempts.at(-1)?.reason,
      ...options,
    });
    this.reason = fields.reason;
    this.#attempts = fields.attempts;
    this.sleptMs = fields.sleptMs ?? 0;
    this.times = fields.times ?? {};
  }

  /**
   * The last failed attempts, oldest first. It is a getter so that Node does not print them all for an uncaught error.
   */
  get attempts(): readonly FailedAttempt[] {
    return this.#attempts;
  }
}

/** Constructor fields of `DeadlineExceededError`. */
export interface DeadlineExceededFields {
  /** The operation that timed out, such as `raw get` or `connect to 127.0.0.1:20160`. */
  readonly what: string;
  readonly attempts?: readonly FailedAttempt[] | undefined;
}

/** A call's deadline passed. Any call with `timeoutMs` can throw it. `attempts` lists its last failed attempts. */
export class DeadlineExceededError extends TikvError {
  static readonly codes = ['DEADLINE_EXCEEDED'] as const;
  static {
    this.prototype.name = 'DeadlineExceededError';
  }
  declare readonly code: 'DEADLINE_EXCEEDED';
  readonly what: string;
  readonly #attempts: readonly FailedAttempt[];

  constructor(fields: DeadlineExceededFields, options?: TikvErrorOptions) {
    const attempts = fields.attempts ?? [];
    const last = attempts.at(-1);
    super('DEADLINE_EXCEEDED', explain(`deadline exceeded: ${fields.what}`, attempts), {
      ...(last === undefined ? {} : { cause: last.reason }),
      ...options,
    });
    this.what = fields.what;
    this.#attempts = attempts;
  }

  /** The last failed attempts, oldest first. Empty if the first attempt was still in flight. */
  get attempts(): readonly FailedAttempt[] {
    return this.#attempts;
  }
}

/**
 * A call was interrupted through its kill flag, a number that the application sets to stop retries, as in client-go.
 * `Backoffer` throws this error after a sleep.
 */
export class InterruptedError extends TikvError {
  static readonly codes = ['INTERRUPTED'] as const;
  static {
    this.prototype.name = 'InterruptedError';
  }
  declare readonly code: 'INTERRUPTED';
  /** The value of the kill flag. 2 means that the maximum execution time was exceeded. */
  readonly killSignal: number;

  constructor(killSignal: number, options?: TikvErrorOptions) {
    super('INTERRUPTED', `interrupted by signal ${killSignal}`, options);
    this.killSignal = killSignal;
  }
}

/** Formats an attempt for messages and logs, as in `regionMiss: region 7 is gone at 2026-01-01T00:00:00.000Z`. */
export function describeAttempt({ kind, reason, time }: FailedAttempt): string {
  return `${kind === undefined ? '' : `${kind}: `}${reason.message} at ${new Date(time).toISOString()}`;
}

/**
 * Builds the message. The last failure comes first, because it names the unreachable server and the system's error.
 * Duplicates are omitted.
 */
function explain(summary: string, attempts: readonly FailedAttempt[]): string {
  const [last, ...before] = new Set(attempts.map(({ reason }) => reason.message).reverse());
  if (last === undefined) return summary;
  return `${last} (${[summary, ...before.map((reason) => `before that ${reason}`)].join('; ')})`;
}
