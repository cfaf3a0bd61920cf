import { ConfigError, describeValue } from '@tikv-client/errors';
import type { Clock, Disk, Logger, Random } from '@tikv-client/runtime';
import type { Transport } from '@tikv-client/transport';

/** How a member works. Members of one cluster should agree, but need not. */
export interface RaftNodeOptions {
  /** What other members are told. */
  readonly name: string;
  /**
   * Where the others reach this member now, if that may be elsewhere than its cluster was told: after a restart with another address. They
   * hear of it from the member itself. @default where the cluster was told
   */
  readonly peerUrls?: readonly string[] | undefined;
  /** How often a leader says that it is there. Milliseconds. @default 100 */
  readonly heartbeatMs?: number | undefined;
  /** After how long without a leader a new one is elected; by chance up to twice as long. Milliseconds. @default 1000 */
  readonly electionMs?: number | undefined;
  /** Entries after which the state is written to disk as a snapshot, and the log before it is removed. @default 10000 */
  readonly snapshotCount?: number | undefined;
  /** Entries before a snapshot that stay in memory for members that are a little behind. @default 5000 */
  readonly snapshotCatchUpEntries?: number | undefined;
  /**
   * Bytes of the log that stay in memory for a member while it gets a snapshot, or as many as the snapshot has: what is written meanwhile has
   * to fit, or the member needs another snapshot. @default 256 MiB
   */
  readonly snapshotCatchUpBytes?: number | undefined;
  /** Changes of members are refused when the cluster could not decide anything after them. @default true */
  readonly strictReconfigCheck?: boolean | undefined;
  /** A member that was cut off asks whether it could win before it stands for election, and so disturbs nobody. @default true */
  readonly preVote?: boolean | undefined;
  /** For a member that has just started and reaches others most of `electionMs` is over. @default true */
  readonly initialElectionTickAdvance?: boolean | undefined;
  /** Entries that are applied together and take longer have a line in the log. Milliseconds. @default Infinity */
  readonly warningApplyMs?: number | undefined;
  /**
   * In a burst of writes the leader may send this member entries some milliseconds late, several at once, while no write waits for it: fewer
   * messages, and fewer writes to its disk. Whoever reads its state without `linearize` calls `attend` before. @default false
   */
  readonly batchAppends?: boolean | undefined;
  /** @default 1 */
  readonly maxLearners?: number | undefined;
  /** Largest proposal, in bytes. @default 1.5 MiB */
  readonly maxProposalBytes?: number | undefined;
  /** Memory for proposals that wait for their result, in bytes. Each counts with its bookkeeping. @default 256 MiB */
  readonly maxPendingBytes?: number | undefined;
  /** The member goes on alone, with its data: for when a majority is lost for good. Only for one start. @default false */
  readonly forceNewCluster?: boolean | undefined;
  /** Off: writes are confirmed that a power failure can take back. @default true */
  readonly fsync?: boolean | undefined;
}

export interface RaftNodeDeps {
  /** The data directory, of this member alone. */
  readonly disk: Disk;
  /** For the log alone, of this member alone. @default `disk` */
  readonly logDisk?: Disk | undefined;
  /** To the other members. */
  readonly transport: Transport;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
}

export type ResolvedNodeOptions = {
  readonly [K in keyof RaftNodeOptions]-?: Exclude<RaftNodeOptions[K], undefined>;
};

/** @throws ConfigError that names the option */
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
    strictReconfigCheck: options.strictReconfigCheck ?? true,
    preVote: options.preVote ?? true,
    initialElectionTickAdvance: options.initialElectionTickAdvance ?? true,
    warningApplyMs: options.warningApplyMs ?? Infinity,
    batchAppends: options.batchAppends ?? false,
    maxLearners: count('maxLearners', options.maxLearners ?? 1, 0),
    maxProposalBytes: count('maxProposalBytes', options.maxProposalBytes ?? 1.5 * 1024 * 1024, 1),
    maxPendingBytes: count('maxPendingBytes', options.maxPendingBytes ?? 256 * 1024 * 1024, 1),
    forceNewCluster: options.forceNewCluster ?? false,
    fsync: options.fsync ?? true,
  };
}

function count(name: string, value: number, least: number): number {
  if (Number.isSafeInteger(value) && value >= least) return value;
  throw new ConfigError(name, `must be a whole number of at least ${least}, got ${describeValue(value)}`);
}
