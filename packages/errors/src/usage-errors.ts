import { describeValue, shorten } from './describe-value.js';
import { TikvError } from './tikv-error.js';
import type { TikvErrorOptions } from './tikv-error.js';

/**
 * An option is invalid, unknown, or incompatible with the server. It is thrown when a client, server or tool is
 * created.
 */
export class ConfigError extends TikvError {
  static readonly codes = ['CONFIG'] as const;
  static {
    this.prototype.name = 'ConfigError';
  }
  declare readonly code: 'CONFIG';
  /** Path of the option, for example `tls.ca`. */
  readonly field: string;

  constructor(field: string, problem: string, options?: TikvErrorOptions) {
    super('CONFIG', `${field}: ${problem}`, options);
    this.field = field;
  }

  /**
   * Creates the error for an unknown option. `known` lists the valid options. The keys of `deps` are the names of
   * dependencies, which belong in the second argument of a `create…` function.
   */
  static unknown(this: void, field: string, known: Iterable<string>, deps: object = {}): ConfigError {
    if (Object.hasOwn(deps, field)) {
      return new ConfigError(field, `is not an option: pass it in the second argument, as { ${field}: … }`);
    }
    return new ConfigError(field, `is not an option; use one of ${[...known].join(', ')}`);
  }
}

/** An argument is invalid. Public methods check their arguments first, so nothing was sent. */
export class InvalidArgumentError extends TikvError {
  static readonly codes = ['INVALID_ARGUMENT'] as const;
  static {
    this.prototype.name = 'InvalidArgumentError';
  }
  declare readonly code: 'INVALID_ARGUMENT';
  /** Name of the argument. */
  readonly field: string;
  /** A description of the allowed values. */
  readonly limit: string;

  constructor(field: string, limit: string, got?: string, options?: TikvErrorOptions) {
    super('INVALID_ARGUMENT', `${field} must be ${limit}${got === undefined ? '' : `, got ${shorten(got)}`}`, options);
    this.field = field;
    this.limit = limit;
  }

  /** Creates the error. This is the factory that `resolveCall` and the other validators of the base packages take. */
  static of(this: void, field: string, limit: string, got: unknown): InvalidArgumentError {
    return new InvalidArgumentError(field, limit, describeValue(got));
  }
}

/** The client, channel or server was closed before or during the call. */
export class ClosedError extends TikvError {
  static readonly codes = ['CLOSED'] as const;
  static {
    this.prototype.name = 'ClosedError';
  }
  declare readonly code: 'CLOSED';
  /** The object that is closed, such as `client`. */
  readonly what: string;
  /**
   * Set if closing an etcd client cut off a write that had been sent and is not idempotent, so it may have been applied.
   * The TiKV client fails such a write with `UndeterminedError`.
   */
  declare readonly outcomeUnknown?: true;

  constructor(what: string, options?: TikvErrorOptions & { readonly outcomeUnknown?: boolean | undefined }) {
    super('CLOSED', `the ${what} is closed`, options);
    this.what = what;
    if (options?.outcomeUnknown === true) this.outcomeUnknown = true;
  }
}

/** The transaction whose commit is undetermined. Another client can pass it to `getOutcome`. */
export interface UndeterminedTransaction {
  readonly startTs: bigint;
  /** The primary key, whose record decides the outcome. */
  readonly primary: Uint8Array;
  /** Determines whether the transaction committed. It waits while the primary lock is live, up to `timeoutMs`. */
  outcome(options?: {
    readonly timeoutMs?: number | undefined;
    readonly signal?: AbortSignal | undefined;
  }): Promise<{ readonly kind: 'committed'; readonly commitTs: bigint | undefined } | { readonly kind: 'rolledBack' }>;
}

/**
 * The outcome of a write is unknown: it may have been applied, or may be applied later. It is thrown when an attempt
 * that must not be repeated, such as a commit or compare-and-swap, gets no response. It is never retried. Call
 * `transaction.outcome()` after a commit, or read the key, to find out.
 */
export class UndeterminedError extends TikvError {
  static readonly codes = ['UNDETERMINED'] as const;
  static {
    this.prototype.name = 'UndeterminedError';
  }
  declare readonly code: 'UNDETERMINED';
  /** The operation, such as `commit` or `compareAndSwap`. */
  readonly operation: string;
  /** The transaction, if `runTransaction` or `Transaction.commit` of the TiKV client threw the error. */
  declare readonly transaction?: UndeterminedTransaction;

  constructor(operation: string, options?: TikvErrorOptions) {
    const { cause } = options ?? {};
    const why = cause instanceof Error && cause.message !== '' ? ` (${cause.message})` : '';
    super('UNDETERMINED', `the outcome of ${operation} is undetermined: it may have been applied${why}`, options);
    this.operation = operation;
  }
}
