const brand: unique symbol = Symbol.for('@tikv-client/raft/RaftError');

const texts = {
  /**
   * Thrown by `propose` and `step`: there is no leader, a transfer is in progress, or too much is uncommitted. Retry
   * later.
   */
  PROPOSAL_DROPPED: 'raft proposal dropped',
  /** Thrown by `step`: this message type is local to a node, and must not come from the network. */
  LOCAL_MESSAGE: 'raft: cannot step raft local message',
  /** Thrown by `step`: the response is from a node that is not a member. */
  PEER_NOT_FOUND: 'raft: cannot step as peer not found',
  /** Thrown by storage: the entry is older than the log. */
  COMPACTED: 'requested index is unavailable due to compaction',
  /** Thrown by storage: the entry is newer than the log. */
  UNAVAILABLE: 'requested entry at index is unavailable',
  /** Thrown by storage: a snapshot at or after this index already exists. */
  SNAPSHOT_OUT_OF_DATE: 'requested index is older than the existing snapshot',
  /** Thrown by storage that is still preparing a snapshot. Raft retries later. */
  SNAPSHOT_TEMPORARILY_UNAVAILABLE: 'snapshot is temporarily unavailable',
} as const;

/** The `code` of a `RaftError`. */
export type RaftErrorCode = keyof typeof texts | 'INVALID_CONFIG' | 'INVALID_BOOTSTRAP';

/** An error for an operation that had no effect. The node is unchanged. The messages match etcd's. */
export class RaftError extends Error {
  override readonly name = 'RaftError';
  /** The reason for the error. */
  readonly code: RaftErrorCode;
  readonly [brand] = true;

  /** Creates the error. `message` is required for codes that have no fixed text. */
  constructor(code: RaftErrorCode, message: string = (texts as Partial<Record<RaftErrorCode, string>>)[code] ?? code) {
    super(message);
    this.code = code;
  }

  /**
   * Returns whether `value` is a `RaftError`, optionally with this code. Unlike `instanceof`, it works across copies of
   * this package.
   */
  static is(value: unknown, code?: RaftErrorCode): value is RaftError {
    return (
      typeof value === 'object' &&
      value !== null &&
      brand in value &&
      (code === undefined || (value as RaftError).code === code)
    );
  }
}

/**
 * An error for an invalid argument, such as a `number` for an ID. The call had no effect, and retrying it does not
 * help.
 */
export class RaftArgumentError extends TypeError {
  override readonly name = 'RaftArgumentError';
  /** The error code. */
  readonly code = 'INVALID_ARGUMENT';
}

/**
 * An error for a violated Raft invariant, such as a log that lost entries, a configuration change that cannot be
 * applied, or a skipped `advance`. Stop the node, and restart it from its storage once the cause is known.
 */
export class RaftInvariantError extends Error {
  override readonly name: string = 'RaftInvariantError';
  /** The error code. */
  readonly code = 'INVARIANT';
}
