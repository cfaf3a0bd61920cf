import { ConfigError, describeValue } from '@tikv-client/errors';
import type { Clock, Disk, Logger, Random } from '@tikv-client/runtime';
import type { Transport } from '@tikv-client/transport';

/** The options of one member. The members of a cluster should use the same values, but need not. */
export interface RaftNodeOptions {
  /** The name that `publish` announces to the other members. */
  readonly name: string;
  /**
   * The URLs at which this member listens now. Set them if it may restart at another address than the log records. The
   * member announces them when it connects.
   * @default the URLs in the log
   */
  readonly peerUrls?: readonly string[] | undefined;
  /** The interval between a leader's heartbeats, in milliseconds. @default 100 */
  readonly heartbeatMs?: number | undefined;
  /** The election timeout, in milliseconds. Each wait is randomized to up to twice this. @default 1000 */
  readonly electionMs?: number | undefined;
  /** The number of applied entries after which a snapshot is taken and the log is truncated. @default 10000 */
  readonly snapshotCount?: number | undefined;
  /** The number of entries before a snapshot that stay in memory for slow followers. @default 5000 */
  readonly snapshotCatchUpEntries?: number | undefined;
  /**
   * The bytes of log that stay in memory for a follower while it receives a snapshot, or the snapshot's size if that is
   * larger. If more is written during the transfer, the follower needs another snapshot.
   * @default 256 MiB
   */
  readonly snapshotCatchUpBytes?: number | undefined;
  /**
   * Keeps a second copy of the log's writes, for a state machine without `persist`. `close` then spends up to two
   * seconds on a snapshot, and a state of up to 4 MiB is also written every minute in which it has changed. A failure
   * of these snapshots is only logged.
   * @default false
   */
  readonly extraSnapshots?: boolean | undefined;
  /** Rejects membership changes that could leave the cluster without a quorum. @default true */
  readonly strictReconfigCheck?: boolean | undefined;
  /** Enables Raft's pre-vote, which keeps a partitioned member from disrupting the leader. @default true */
  readonly preVote?: boolean | undefined;
  /** Skips most of the first election timeout once the member is connected to a peer. @default true */
  readonly initialElectionTickAdvance?: boolean | undefined;
  /** Logs a warning when a batch of entries takes longer to apply, in milliseconds. @default Infinity */
  readonly warningApplyMs?: number | undefined;
  /** @deprecated Has no effect. The leader sends entries to all followers at once. */
  readonly batchAppends?: boolean | undefined;
  /** The maximum number of learners in the cluster. @default 1 */
  readonly maxLearners?: number | undefined;
  /** The maximum size of a proposal, in bytes. @default 1.5 MiB */
  readonly maxProposalBytes?: number | undefined;
  /** The memory limit for pending proposals, in bytes, including their bookkeeping. @default 256 MiB */
  readonly maxPendingBytes?: number | undefined;
  /**
   * The memory limit for entries that a follower has not applied yet, in bytes, including their bookkeeping. Above it,
   * the follower logs a warning and accepts no entries until it has applied half of them.
   * @default 64 MiB
   */
  readonly maxUnappliedBytes?: number | undefined;
  /**
   * Removes all other members at startup and keeps the data. Use it for one start, after a quorum has been lost for
   * good.
   * @default false
   */
  readonly forceNewCluster?: boolean | undefined;
  /**
   * Syncs the log before acknowledging a write. Without it, a power failure can lose acknowledged writes.
   * @default true
   */
  readonly fsync?: boolean | undefined;
}

/** The resources that a member uses. */
export interface RaftNodeDeps {
  /** The data directory. No other member may use it. */
  readonly disk: Disk;
  /** A separate directory for the write-ahead log. No other member may use it. @default `disk` */
  readonly logDisk?: Disk | undefined;
  /** Opens the connections to the other members. */
  readonly transport: Transport;
  /** Drives heartbeats, elections and deadlines. */
  readonly clock: Clock;
  /**
   * Randomizes election timeouts, and the IDs that distinguish this run's proposals and reads from those of other runs.
   */
  readonly random: Random;
  /** Receives the member's log lines. */
  readonly logger: Logger;
}

export type ResolvedNodeOptions = {
  readonly [K in keyof RaftNodeOptions]-?: Exclude<RaftNodeOptions[K], undefined>;
};

/**
 * Validates the options and fills in the defaults.
 * @throws ConfigError that names the option
 */
export function resolveNodeOptions(options: RaftNodeOptions): ResolvedNodeOptions {
  const heartbeatMs = count('heartbeatMs', options.heartbeatMs ?? 100, 1);
  const electionMs = count('electionMs', options.electionMs ?? 1_000, 1);
  if (electionMs < 5 * heartbeatMs) {
    throw new ConfigError('electionMs', `must be at least 5 times heartbeatMs (${heartbeatMs}), got ${electionMs}`);
  }
  return {
    name: options.name,
    peerUrls: options.peerUrls ?? [],
    heartbeatMs,
    electionMs,
    snapshotCount: count('snapshotCount', options.snapshotCount ?? 10_000, 1),
    snapshotCatchUpEntries: count('snapshotCatchUpEntries', options.snapshotCatchUpEntries ?? 5_000, 0),
    snapshotCatchUpBytes: count('snapshotCatchUpBytes', options.snapshotCatchUpBytes ?? 256 * 1024 * 1024, 0),
    extraSnapshots: options.extraSnapshots ?? false,
    strictReconfigCheck: options.strictReconfigCheck ?? true,
    preVote: options.preVote ?? true,
    initialElectionTickAdvance: options.initialElectionTickAdvance ?? true,
    warningApplyMs: options.warningApplyMs ?? Infinity,
    batchAppends: false,
    maxLearners: count('maxLearners', options.maxLearners ?? 1, 0),
    maxProposalBytes: count('maxProposalBytes', options.maxProposalBytes ?? 1.5 * 1024 * 1024, 1),
    maxPendingBytes: count('maxPendingBytes', options.maxPendingBytes ?? 256 * 1024 * 1024, 1),
    maxUnappliedBytes: count('maxUnappliedBytes', options.maxUnappliedBytes ?? 64 * 1024 * 1024, 1),
    forceNewCluster: options.forceNewCluster ?? false,
    fsync: options.fsync ?? true,
  };
}

function count(name: string, value: number, min: number): number {
  if (Number.isSafeInteger(value) && value >= min) return value;
  throw new ConfigError(name, `must be an integer of at least ${min}, got ${describeValue(value)}`);
}
