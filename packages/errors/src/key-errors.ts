import { hideFields, redactKey } from './redact.js';
import type { RedactMode } from './redact.js';
import { TikvError } from './tikv-error.js';
import type { TikvErrorCode, TikvErrorOptions } from './tikv-error.js';

/** Constructor options of `KeyError` and its subclasses. */
export interface KeyErrorOptions extends TikvErrorOptions {
  /** How keys appear in the message and in `util.inspect`. @default 'off' */
  readonly redact?: RedactMode | undefined;
}

/** Base class of the errors that concern a key of a transaction (`kvrpcpb.KeyError`). Its keys are copies. */
export abstract class KeyError extends TikvError {
  static readonly codes: readonly TikvErrorCode[] = [
    'KEY_WRITE_CONFLICT',
    'KEY_READ_CONFLICT',
    'KEY_LATCH_CONFLICT',
    'KEY_EXISTS',
    'KEY_DEADLOCK',
    'KEY_LOCKED',
    'KEY_ASSERTION_FAILED',
    'KEY_RETRYABLE',
    'KEY_TXN_NOT_FOUND',
    'KEY_COMMIT_TS_TOO_LARGE',
    'KEY_TXN_ABORTED',
  ];
  static {
    this.prototype.name = 'KeyError';
  }
}

/** The kind of check that found a write conflict. */
export type WriteConflictReason =
  | 'unknown'
  | 'optimistic'
  | 'pessimisticRetry'
  | 'selfRolledBack'
  | 'rcCheckTs'
  | 'lazyUniquenessCheck'
  | 'notLockedKeyConflict';

/** Details of a `WriteConflictError`. */
export interface WriteConflictFields {
  readonly startTs: bigint;
  readonly conflictTs: bigint;
  readonly conflictCommitTs: bigint;
  readonly key: Uint8Array;
  readonly primary: Uint8Array;
  readonly reason: WriteConflictReason;
}

/**
 * Another transaction wrote the key after this one began. Commits and pessimistic locking throw it. Retry the
 * transaction.
 */
export class WriteConflictError extends KeyError implements WriteConflictFields {
  static override readonly codes = ['KEY_WRITE_CONFLICT'] as const;
  static {
    this.prototype.name = 'WriteConflictError';
  }
  declare readonly code: 'KEY_WRITE_CONFLICT';
  readonly startTs: bigint;
  readonly conflictTs: bigint;
  readonly conflictCommitTs: bigint;
  readonly key: Uint8Array;
  readonly primary: Uint8Array;
  readonly reason: WriteConflictReason;

  constructor(fields: WriteConflictFields, options?: KeyErrorOptions) {
    const { startTs, conflictTs, conflictCommitTs, key, primary, reason } = fields;
    super(
      'KEY_WRITE_CONFLICT',
      `write conflict: startTs ${startTs}, conflictTs ${conflictTs}, conflictCommitTs ${conflictCommitTs}, ` +
        `key ${redactKey(key, options?.redact)}, primary ${redactKey(primary, options?.redact)}, reason ${reason}`,
      options,
    );
    this.startTs = startTs;
    this.conflictTs = conflictTs;
    this.conflictCommitTs = conflictCommitTs;
    this.key = new Uint8Array(key);
    this.primary = new Uint8Array(primary);
    this.reason = reason;
    hideFields(this, options?.redact, ['key', 'primary']);
  }
}

/** Details of a `ReadConflictError`. */
export interface ReadConflictFields {
  readonly startTs: bigint;
  /** The key that another transaction has added, changed, deleted or locked. */
  readonly key: Uint8Array;
  /** The range of the scan that depends on the key, or `undefined` for a point read. An empty bound is open. */
  readonly range?: { readonly start: Uint8Array; readonly end: Uint8Array } | undefined;
  /** `changed` if the other transaction has committed, and `locked` if it still may. */
  readonly reason: 'changed' | 'locked';
}

/** A read of a serializable transaction no longer holds at its commit. Nothing was committed. Retry the transaction. */
export class ReadConflictError extends KeyError implements ReadConflictFields {
  static override readonly codes = ['KEY_READ_CONFLICT'] as const;
  static {
    this.prototype.name = 'ReadConflictError';
  }
  declare readonly code: 'KEY_READ_CONFLICT';
  readonly startTs: bigint;
  readonly key: Uint8Array;
  readonly range: ReadConflictFields['range'];
  readonly reason: ReadConflictFields['reason'];

  constructor(fields: ReadConflictFields, options?: KeyErrorOptions) {
    const { startTs, key, range, reason } = fields;
    const show = (bytes: Uint8Array): string => redactKey(bytes, options?.redact);
    const where = range === undefined ? '' : ` in the scanned range [${show(range.start)}, ${show(range.end)})`;
    super(
      'KEY_READ_CONFLICT',
      `read conflict: startTs ${startTs}, another transaction has ${reason} key ${show(key)}${where}`,
      options,
    );
    this.startTs = startTs;
    this.key = new Uint8Array(key);
    this.range = range && { start: new Uint8Array(range.start), end: new Uint8Array(range.end) };
    this.reason = reason;
    hideFields(this, options?.redact, ['key', 'range']);
  }
}

/**
 * The client's local latches (in-process locks on keys) show that another of its transactions committed one of this
 * transaction's keys after `startTs`. `commit` throws this error before the prewrite.
 */
export class LatchConflictError extends KeyError {
  static override readonly codes = ['KEY_LATCH_CONFLICT'] as const;
  static {
    this.prototype.name = 'LatchConflictError';
  }
  declare readonly code: 'KEY_LATCH_CONFLICT';
  readonly startTs: bigint;

  constructor(startTs: bigint, options?: TikvErrorOptions) {
    super('KEY_LATCH_CONFLICT', `write conflict in latch: startTs ${startTs}`, options);
    this.startTs = startTs;
  }
}

/** Constructor fields of `KeyExistsError`. */
export interface KeyExistsFields {
  readonly key: Uint8Array;
  /** The existing value, if the client knows it. */
  readonly value?: Uint8Array | undefined;
}

/** An inserted key already exists. It is thrown when the key is locked or committed. */
export class KeyExistsError extends KeyError {
  static override readonly codes = ['KEY_EXISTS'] as const;
  static {
    this.prototype.name = 'KeyExistsError';
  }
  declare readonly code: 'KEY_EXISTS';
  readonly key: Uint8Array;
  readonly value: Uint8Array | undefined;

  constructor(fields: KeyExistsFields, options?: KeyErrorOptions) {
    super('KEY_EXISTS', `key exists: ${redactKey(fields.key, options?.redact)}`, options);
    this.key = new Uint8Array(fields.key);
    this.value = fields.value && new Uint8Array(fields.value);
    hideFields(this, options?.redact, ['key', 'value']);
  }
}

/** One edge of a deadlock: `txn` waits for `waitForTxn` on `key`. */
export interface DeadlockEdge {
  readonly txn: bigint;
  readonly waitForTxn: bigint;
  readonly key: Uint8Array;
  readonly keyHash: bigint;
}

/** Details of a `DeadlockError`. */
export interface DeadlockFields {
  readonly lockTs: bigint;
  readonly lockKey: Uint8Array;
  readonly deadlockKeyHash: bigint;
  readonly deadlockKey: Uint8Array;
  readonly waitChain: readonly DeadlockEdge[];
  readonly retryable: boolean;
}

/** Transactions are waiting for each other, and TiKV chose this one as the victim. Pessimistic locking throws it. */
export class DeadlockError extends KeyError implements DeadlockFields {
  static override readonly codes = ['KEY_DEADLOCK'] as const;
  static {
    this.prototype.name = 'DeadlockError';
  }
  declare readonly code: 'KEY_DEADLOCK';
  readonly lockTs: bigint;
  readonly lockKey: Uint8Array;
  readonly deadlockKeyHash: bigint;
  /** The key held by this transaction that closes the cycle. Empty if the store did not report it. */
  readonly deadlockKey: Uint8Array;
  readonly waitChain: readonly DeadlockEdge[];
  /** Whether the deadlock involves a key of the current statement, which can then be retried without a rollback. */
  readonly retryable: boolean;

  constructor(fields: DeadlockFields, options?: KeyErrorOptions) {
    super(
      'KEY_DEADLOCK',
      `deadlock: key ${redactKey(fields.lockKey, options?.redact)}, lockTs ${fields.lockTs}`,
      options,
    );
    this.lockTs = fields.lockTs;
    this.lockKey = new Uint8Array(fields.lockKey);
    this.deadlockKeyHash = fields.deadlockKeyHash;
    this.deadlockKey = new Uint8Array(fields.deadlockKey);
    this.waitChain = fields.waitChain.map((edge) => ({ ...edge, key: new Uint8Array(edge.key) }));
    this.retryable = fields.retryable;
    hideFields(this, options?.redact, ['lockKey', 'deadlockKey', 'waitChain']);
  }
}

/** Constructor fields of `KeyLockedError`. */
export interface KeyLockedFields {
  readonly key: Uint8Array;
  readonly primary: Uint8Array;
  /** Start timestamp of the transaction that holds the lock. */
  readonly lockTs: bigint;
  readonly ttlMs: bigint;
  /** Why the call gave up: its wait timed out, `noWait` was set, or the lock could not be resolved. */
  readonly reason?: 'waitTimeout' | 'noWait' | 'unresolved' | undefined;
}

/**
 * Another transaction holds a lock on the key, and the call could not wait for it. Locking calls and reads throw it.
 */
export class KeyLockedError extends KeyError {
  static override readonly codes = ['KEY_LOCKED'] as const;
  static {
    this.prototype.name = 'KeyLockedError';
  }
  declare readonly code: 'KEY_LOCKED';
  readonly key: Uint8Array;
  readonly primary: Uint8Array;
  readonly lockTs: bigint;
  readonly ttlMs: bigint;
  readonly reason: 'waitTimeout' | 'noWait' | 'unresolved';

  constructor(fields: KeyLockedFields, options?: KeyErrorOptions) {
    const reason = fields.reason ?? 'unresolved';
    super(
      'KEY_LOCKED',
      `key locked (${reason}): key ${redactKey(fields.key, options?.redact)}, ` +
        `primary ${redactKey(fields.primary, options?.redact)}, lockTs ${fields.lockTs}, ttl ${fields.ttlMs} ms`,
      options,
    );
    this.key = new Uint8Array(fields.key);
    this.primary = new Uint8Array(fields.primary);
    this.lockTs = fields.lockTs;
    this.ttlMs = fields.ttlMs;
    this.reason = reason;
    hideFields(this, options?.redact, ['key', 'primary']);
  }
}

/** Details of an `AssertionFailedError`. */
export interface AssertionFailedFields {
  readonly startTs: bigint;
  readonly key: Uint8Array;
  readonly assertion: 'none' | 'exist' | 'notExist';
  readonly existingStartTs: bigint;
  readonly existingCommitTs: bigint;
}

/** A key violates `assertExists` or `assertNotExists`. The prewrite throws it, and a retry does not help. */
export class AssertionFailedError extends KeyError implements AssertionFailedFields {
  static override readonly codes = ['KEY_ASSERTION_FAILED'] as const;
  static {
    this.prototype.name = 'AssertionFailedError';
  }
  declare readonly code: 'KEY_ASSERTION_FAILED';
  readonly startTs: bigint;
  readonly key: Uint8Array;
  readonly assertion: 'none' | 'exist' | 'notExist';
  readonly existingStartTs: bigint;
  readonly existingCommitTs: bigint;

  constructor(fields: AssertionFailedFields, options?: KeyErrorOptions) {
    super(
      'KEY_ASSERTION_FAILED',
      `assertion failed: key ${redactKey(fields.key, options?.redact)}, assertion ${fields.assertion}, startTs ` +
        `${fields.startTs}, existing startTs ${fields.existingStartTs}, existing commitTs ${fields.existingCommitTs}`,
      options,
    );
    this.startTs = fields.startTs;
    this.key = new Uint8Array(fields.key);
    this.assertion = fields.assertion;
    this.existingStartTs = fields.existingStartTs;
    this.existingCommitTs = fields.existingCommitTs;
    hideFields(this, options?.redact, ['key']);
  }
}

/** TiKV requires the whole transaction to be retried. `commit` throws it. */
export class RetryableError extends KeyError {
  static override readonly codes = ['KEY_RETRYABLE'] as const;
  static {
    this.prototype.name = 'RetryableError';
  }
  declare readonly code: 'KEY_RETRYABLE';

  constructor(message: string, options?: TikvErrorOptions) {
    super('KEY_RETRYABLE', message, options);
  }
}

/** Details of a `TxnNotFoundError`. */
export interface TxnNotFoundFields {
  readonly startTs: bigint;
  readonly primary: Uint8Array;
}

/** The transaction that owns a lock was not found. Lock resolution throws it. */
export class TxnNotFoundError extends KeyError implements TxnNotFoundFields {
  static override readonly codes = ['KEY_TXN_NOT_FOUND'] as const;
  static {
    this.prototype.name = 'TxnNotFoundError';
  }
  declare readonly code: 'KEY_TXN_NOT_FOUND';
  readonly startTs: bigint;
  readonly primary: Uint8Array;

  constructor(fields: TxnNotFoundFields, options?: KeyErrorOptions) {
    super(
      'KEY_TXN_NOT_FOUND',
      `transaction not found: startTs ${fields.startTs}, primary ${redactKey(fields.primary, options?.redact)}`,
      options,
    );
    this.startTs = fields.startTs;
    this.primary = new Uint8Array(fields.primary);
    hideFields(this, options?.redact, ['primary']);
  }
}

/** The commit timestamp would exceed what the caller accepts. The transaction is not committed. */
export class CommitTsTooLargeError extends KeyError {
  static override readonly codes = ['KEY_COMMIT_TS_TOO_LARGE'] as const;
  static {
    this.prototype.name = 'CommitTsTooLargeError';
  }
  declare readonly code: 'KEY_COMMIT_TS_TOO_LARGE';
  readonly commitTs: bigint;

  constructor(commitTs: bigint, options?: TikvErrorOptions) {
    super('KEY_COMMIT_TS_TOO_LARGE', `the commit timestamp ${commitTs} is too large`, options);
    this.commitTs = commitTs;
  }
}

/** TiKV aborted the transaction, for the reason in the message. Nothing was committed. */
export class TxnAbortedError extends KeyError {
  static override readonly codes = ['KEY_TXN_ABORTED'] as const;
  static {
    this.prototype.name = 'TxnAbortedError';
  }
  declare readonly code: 'KEY_TXN_ABORTED';

  constructor(message: string, options?: TikvErrorOptions) {
    super('KEY_TXN_ABORTED', `TiKV aborted the transaction: ${message}`, options);
  }
}
