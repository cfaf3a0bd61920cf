/** A committed proposal, as every member applies it. */
export interface CommittedEntry {
  /**
   * The entry's log index. Indexes have gaps, because the log also holds Raft's own entries, such as membership
   * changes.
   */
  readonly index: bigint;
  /** The term of the leader that appended the entry. */
  readonly term: bigint;
  /** The bytes that were proposed. They are valid until `apply` completes, so copy what you keep. */
  readonly data: Uint8Array;
  /**
   * False if no caller on this member waits for the result, so computing the result can be skipped. The entry's effect
   * on the state must not depend on this flag.
   * @default true
   */
  readonly isAwaited?: boolean | undefined;
}

/** A state machine's state at one index, as a stream. */
export interface StateMachineSnapshot {
  /** The index of the last entry that the snapshot contains. */
  readonly index: bigint;
  /**
   * The state at the moment of the `snapshot()` call, unaffected by entries that are applied while it is read. It is
   * read once, at the reader's pace, and must free its resources if the reader stops early. Start it with a format
   * version, because snapshot files outlive the program that wrote them.
   */
  readonly chunks: AsyncIterable<Uint8Array>;
}

/**
 * The state that a cluster replicates. Every member receives the same entries in the same order, so `apply` must depend
 * only on the entries: not on a clock, randomness or per-member settings.
 *
 * Return a rejected command as a result. If a method throws, the member takes no more writes until it is restarted.
 */
export interface StateMachine<Result> {
  /**
   * The index of the last entry whose effects survive a restart. The Raft node applies only later entries. The index is
   * 0 for an in-memory state machine, which is rebuilt from the newest snapshot and the log at every start.
   */
  readonly appliedIndex: bigint;
  /** Applies entries in order, and returns one result for each. Calls never overlap. */
  apply(entries: readonly CommittedEntry[]): readonly Result[] | Promise<readonly Result[]>;
  /**
   * Makes everything applied so far survive a power failure. Implement it only if the state machine stores its own
   * state on disk. The Raft node then truncates the log without writing a snapshot.
   *
   * `index` is the last applied log entry, which may be one of Raft's own entries that `apply` never received.
   * Afterwards `appliedIndex` must be at least `index`. `appliedIndex` may already be higher, because a restart replays
   * the log from the last `persist`.
   *
   * `persist` is called between two calls of `apply`, and the next `apply` does not wait for it.
   */
  readonly persist?: ((index: bigint) => Promise<void>) | undefined;
  /**
   * Resolves with the cause if the state machine finds outside these methods that it cannot go on, for example because
   * a read met damaged data. The member then fails as if `apply` had thrown. It must not reject.
   */
  readonly storageFailed?: Promise<Error> | undefined;
  /**
   * The oldest disk operation that the state machine has in progress, such as its promise. The disk counts as stalled
   * if this stays the same object, so leave out operations that take long on a healthy disk.
   */
  readonly oldestPendingIo?: object | undefined;
  /** Captures the current state. It is called between two calls of `apply`. */
  snapshot(): StateMachineSnapshot;
  /**
   * Replaces the state with a snapshot, whose bytes may be split into `chunks` anywhere. No `apply` runs meanwhile. If
   * `chunks` fails or is invalid, it must keep the old state and reject. A state machine with `persist` must resolve
   * only once the new state survives a power failure.
   */
  restore(index: bigint, chunks: AsyncIterable<Uint8Array>): Promise<void>;
}
