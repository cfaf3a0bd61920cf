/** A committed proposal, as every member applies it. */
export interface CommittedEntry {
  /** Its place in the log. Indexes grow, with gaps: the log also holds entries that are not for the state machine. */
  readonly index: bigint;
  /** The term of the leader that took it. */
  readonly term: bigint;
  /** The bytes that were proposed. Valid until `apply` has ended; copy what is kept. */
  readonly data: Uint8Array;
  /**
   * False: nobody on this member waits for the result, so it need not tell what was asked for. What the entry does must not depend on it.
   * @default true
   */
  readonly isAwaited?: boolean | undefined;
}

/** What a state machine holds at one index, to be streamed elsewhere. */
export interface StateMachineSnapshot {
  /** The last entry inside. */
  readonly index: bigint;
  /**
   * The state, as of the moment `snapshot()` was called, whatever is applied while it is read. Read once, at the pace of the reader;
   * leaving the loop early frees what is held. The bytes begin with the format they are in, since files of them outlive this version.
   */
  readonly chunks: AsyncIterable<Uint8Array>;
}

/**
 * What is replicated. Every member is given the same entries in the same order, so what `apply` does may depend on nothing but the
 * entries: no clock, no randomness, no settings that differ between members. Refusals are results, too: a state machine that throws
 * stops its member.
 */
export interface StateMachine<Result> {
  /**
   * The last entry whose effects would survive the end of the process together with the state: 0 for a state machine in memory, which is
   * fed from the newest snapshot and the log whenever its member starts. One on disk is given what follows this entry.
   */
  readonly appliedIndex: bigint;
  /** Applies entries in order; one result for each, in that order. The next call comes after this one has ended. */
  apply(entries: readonly CommittedEntry[]): readonly Result[] | Promise<readonly Result[]>;
  /**
   * Only a state machine that keeps itself on disk has it: resolves when everything applied so far survives a power failure. `index` is the
   * last entry there was, for the state machine or not, and `appliedIndex` no less from now on. It may be more already: after a restart the
   * log is read from the last such moment on. Then the log before is cut, and no
   * snapshot is written. Called between two calls of `apply`, the next of which need not wait.
   */
  readonly persist?: ((index: bigint) => Promise<void>) | undefined;
  /** Called between two calls of `apply`. */
  snapshot(): StateMachineSnapshot;
  /**
   * Replaces everything by a snapshot. `chunks` has its bytes, cut anywhere. The old state stays if `chunks` fails or makes no sense;
   * then it rejects. No `apply` runs meanwhile. A state machine with `persist` resolves when the new state survives a power failure.
   */
  restore(index: bigint, chunks: AsyncIterable<Uint8Array>): Promise<void>;
}
