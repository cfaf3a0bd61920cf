import { TikvError } from './tikv-error.js';
import type { TikvErrorOptions } from './tikv-error.js';

/** Details of a `TooLargeError`. */
export interface TooLargeFields {
  readonly what: 'key' | 'entry' | 'transaction';
  /** The actual size, in bytes. */
  readonly size: number;
  /** The maximum size, in bytes. */
  readonly limit: number;
  /** Replaces the default message, which names the transaction client's option for `what`. */
  readonly message?: string | undefined;
}

/** The option of the transaction client that sets each limit. */
const optionOf = { key: 'maxKeyBytes', entry: 'maxEntryBytes', transaction: 'maxTxnBytes' } as const;

/** A key, entry or transaction exceeds its size limit. A write that throws it has no effect. */
export class TooLargeError extends TikvError implements TooLargeFields {
  static readonly codes = ['TOO_LARGE'] as const;
  static {
    this.prototype.name = 'TooLargeError';
  }
  declare readonly code: 'TOO_LARGE';
  readonly what: 'key' | 'entry' | 'transaction';
  readonly size: number;
  readonly limit: number;

  constructor(fields: TooLargeFields, options?: TikvErrorOptions) {
    const { what, size, limit } = fields;
    const message = `the ${what} is too large: ${size} bytes, the limit is ${limit} (txn.${optionOf[what]})`;
    super('TOO_LARGE', fields.message ?? message, options);
    this.what = what;
    this.size = size;
    this.limit = limit;
  }
}

/** A timestamp is ahead of PD's. Nothing was read. */
export class FutureTimestampError extends TikvError {
  static readonly codes = ['FUTURE_TIMESTAMP'] as const;
  static {
    this.prototype.name = 'FutureTimestampError';
  }
  declare readonly code: 'FUTURE_TIMESTAMP';
  readonly timestamp: bigint;
  /** The newest timestamp that is allowed. */
  readonly limit: bigint;

  constructor(timestamp: bigint, limit: bigint, options?: TikvErrorOptions) {
    super('FUTURE_TIMESTAMP', `timestamp ${timestamp} is from the future: the latest allowed is ${limit}`, options);
    this.timestamp = timestamp;
    this.limit = limit;
  }
}

/** Garbage collection may have removed versions that a snapshot or transaction reads. Reads and commits throw it. */
export class TxnAbortedByGcError extends TikvError {
  static readonly codes = ['TXN_ABORTED_BY_GC'] as const;
  static {
    this.prototype.name = 'TxnAbortedByGcError';
  }
  declare readonly code: 'TXN_ABORTED_BY_GC';
  readonly startTs: bigint;
  /** The oldest timestamp that can still be read. */
  readonly safePoint: bigint;

  constructor(startTs: bigint, safePoint: bigint, options?: TikvErrorOptions) {
    super('TXN_ABORTED_BY_GC', `timestamp ${startTs} is older than the GC safe point ${safePoint}`, options);
    this.startTs = startTs;
    this.safePoint = safePoint;
  }
}

/** PD's timestamps did not pass a commit's `waitUntilTs` in time. The transaction is not committed. */
export class CommitTsLagError extends TikvError {
  static readonly codes = ['COMMIT_TS_LAG'] as const;
  static {
    this.prototype.name = 'CommitTsLagError';
  }
  declare readonly code: 'COMMIT_TS_LAG';
  /** The last timestamp that PD issued. */
  readonly timestamp: bigint;
  /** The timestamp that had to be passed. */
  readonly limit: bigint;

  constructor(timestamp: bigint, limit: bigint, options?: TikvErrorOptions) {
    super('COMMIT_TS_LAG', `timestamp ${timestamp} is not above ${limit}, which the commit has to wait for`, options);
    this.timestamp = timestamp;
    this.limit = limit;
  }
}

/**
 * A `runTransaction` callback keeps conflicting with another transaction that it runs itself. The outer transaction is
 * not committed. The nested one is committed, up to once for each run of the callback.
 */
export class NestedTransactionError extends TikvError {
  static readonly codes = ['NESTED_TRANSACTION'] as const;
  static {
    this.prototype.name = 'NestedTransactionError';
  }
  declare readonly code: 'NESTED_TRANSACTION';
  /** How often the callback ran. */
  readonly runs: number;
  /** The commit timestamps, or etcd revisions, of the conflicting nested transactions. The first run is not recorded. */
  readonly committedAt: readonly bigint[];

  constructor(fields: { readonly runs: number; readonly committedAt: readonly bigint[] }, options?: TikvErrorOptions) {
    const { runs, committedAt } = fields;
    super(
      'NESTED_TRANSACTION',
      'the callback of runTransaction conflicts with a transaction nested in it. The outer transaction is not ' +
        `committed. The nested one was committed in up to ${runs} runs of the callback, last at ${committedAt.at(-1)}. ` +
        'Pass the outer transaction to the inner code instead',
      options,
    );
    this.runs = runs;
    this.committedAt = committedAt;
  }
}
