import { RaftError } from './errors.js';
import type { RaftLogger } from './logger.js';
import type { HardState, ConfState } from './raftpb/messages.js';
import { callable, describeFault, flag, oneOf, optional, record, shapes, uint64 } from './raftpb/shapes.js';
import type { Shape } from './raftpb/shapes.js';
import type { Storage } from './storage.js';

/** The way a leader confirms its leadership before it responds to `readIndex`. */
export type ReadOnlyOption =
  /** The leader confirms with a quorum. */
  | 'safe'
  /**
   * The leader relies on `checkQuorum`, which must be on. A leader that is partitioned, or has just transferred leadership,
   * can serve stale reads for up to two election timeouts.
   */
  | 'lease-based';

/** The configuration of a `RawNode`. Sizes are in bytes of encoded entries, and `Infinity` means no limit. */
export interface RaftConfig {
  /** This member's ID. It must not be 0, `localAppendThread` or `localApplyThread`. */
  readonly id: bigint;
  /** The storage from which the log and the persisted state are read. */
  readonly storage: Storage;
  /**
   * The source of randomness for election timeouts. `below` returns an integer from 0 to `bound - 1`. Members must use
   * independent sources, or their votes keep splitting.
   */
  readonly random: { below(bound: number): number };
  /**
   * The minimum election timeout in ticks. The actual timeout is random, up to twice as long. You choose the tick
   * length, typically 100 ms.
   * @default 10
   */
  readonly electionTick?: number | undefined;
  /**
   * A function that returns the current election timeout in ticks. It is called on every tick, and replaces the random
   * timeout. Use it to prefer some members as leaders, or in tests.
   * @default a random timeout
   */
  readonly electionTimeout?: (() => number) | undefined;
  /** The leader's heartbeat interval in ticks. @default 1 */
  readonly heartbeatTick?: number | undefined;
  /**
   * The index of the last entry that the application applied before a restart. Only later entries are returned for
   * applying.
   * @default 0n
   */
  readonly applied?: bigint | undefined;
  /**
   * Whether storage is driven by messages instead of `advance`, so that writing, replicating and applying overlap.
   *
   * Hold each `MsgVote` until the `MsgStorageAppend` of the same `Ready` is durable. As in etcd's Raft, a candidate can
   * win without its own vote, and one that crashes before its term is stored could then win that term a second time.
   * @default false
   */
  readonly asyncStorageWrites?: boolean | undefined;
  /** The maximum size of the entries in one append message. 0 means one entry. @default 1 MiB */
  readonly maxSizePerMsg?: number | undefined;
  /** The maximum size of the committed entries that have been returned but not yet applied. @default maxSizePerMsg */
  readonly maxCommittedSizePerReady?: number | undefined;
  /**
   * The maximum payload that may wait for a quorum. Further proposals are dropped. 0 means no limit.
   * @default no limit
   */
  readonly maxUncommittedEntriesSize?: number | undefined;
  /**
   * The extra bytes that each entry with a payload counts towards `maxUncommittedEntriesSize`. Set it to the memory
   * that an entry takes besides its payload, so that the limit also holds for tiny entries.
   * @default 0
   */
  readonly entryOverheadBytes?: number | undefined;
  /** The maximum number of appends in flight to one follower. @default 256 */
  readonly maxInflightMsgs?: number | undefined;
  /** The maximum payload in flight to one follower. 0 means no limit. @default no limit */
  readonly maxInflightBytes?: number | undefined;
  /**
   * Whether a leader steps down after an election timeout without contact with a quorum. Followers that have a leader
   * then also ignore candidates.
   * @default false
   */
  readonly checkQuorum?: boolean | undefined;
  /**
   * Whether a member checks that it could win before it starts an election, so that a rejoining member does not disrupt
   * the group.
   * @default false
   */
  readonly preVote?: boolean | undefined;
  /**
   * The way a leader confirms its leadership for reads. `lease-based` saves a round trip and needs `checkQuorum`, but a
   * partitioned leader may serve stale reads for two election timeouts.
   * @default 'safe'
   */
  readonly readOnlyOption?: ReadOnlyOption | undefined;
  /**
   * Whether a leader responds to reads immediately when there is one voter, as etcd's Raft does. Such a read can be
   * stale: the leader may not have committed an entry in its term, may miss its own last writes, or may have been
   * removed and replaced by that voter.
   * @default false
   */
  readonly earlySingletonReads?: boolean | undefined;
  /**
   * Whether a follower's read request, which carries its term, counts as its confirmation of the leader. If the two
   * form a quorum, as with three voters, the read takes one round trip instead of two, with the same safety. Both the
   * follower and the leader must set this option.
   * @default false
   */
  readonly followersConfirmOwnReads?: boolean | undefined;
  /** Whether followers drop proposals instead of forwarding them to the leader. @default false */
  readonly disableProposalForwarding?: boolean | undefined;
  /**
   * Whether the leader skips validating proposed configuration changes. Set it only if the application serializes them,
   * because applying an invalid one is fatal.
   * @default false
   */
  readonly disableConfChangeValidation?: boolean | undefined;
  /**
   * Whether a leader steps down once it applies its own removal or demotion to learner. Otherwise it keeps leading and
   * drops all proposals, so writes are blocked until it is stopped.
   * @default false
   */
  readonly stepDownOnRemoval?: boolean | undefined;
  /** The destination of log lines. @default no logging */
  readonly logger?: RaftLogger | undefined;
}

export type ResolvedConfig = {
  readonly [K in Exclude<keyof RaftConfig, 'electionTimeout'>]-?: Exclude<RaftConfig[K], undefined>;
} & Pick<RaftConfig, 'electionTimeout'>;

/** The ID in messages to and from a node's log writer, with `asyncStorageWrites`. */
export const localAppendThread = 0xffff_ffff_ffff_ffffn;
/** The ID in messages to and from a node's state machine, with `asyncStorageWrites`. */
export const localApplyThread = 0xffff_ffff_ffff_fffen;

export function isLocalThread(id: bigint): boolean {
  return id === localAppendThread || id === localApplyThread;
}

const method = callable;
const option = optional(flag);
const given = record({
  // With the ID 1 instead of 1n, a member would not find itself among the voters, and would never campaign.
  id: uint64,
  storage: record({
    initialState: method,
    entries: method,
    term: method,
    firstIndex: method,
    lastIndex: method,
    snapshot: method,
  }),
  random: record({ below: method }),
  electionTimeout: optional(method),
  applied: optional(uint64),
  asyncStorageWrites: option,
  checkQuorum: option,
  preVote: option,
  readOnlyOption: optional(oneOf(['safe', 'lease-based'])),
  earlySingletonReads: option,
  followersConfirmOwnReads: option,
  disableProposalForwarding: option,
  disableConfChangeValidation: option,
  stepDownOnRemoval: option,
  logger: optional(record({})),
});

const initialState = record({ hardState: shapes.hardState, confState: shapes.confState });

/** @throws RaftError `INVALID_CONFIG` */
export function resolveConfig(config: RaftConfig, noLogger: RaftLogger): ResolvedConfig {
  const invalid = (text: string): never => {
    throw new RaftError('INVALID_CONFIG', text);
  };
  const fault = given(config);
  if (fault !== undefined) invalid(describeFault(fault, 'config').replace(/^config\./, ''));
  const count = (name: keyof RaftConfig, value: number): number =>
    Number.isSafeInteger(value) && value >= 0 ? value : invalid(`${name} must be a non-negative integer, not ${value}`);
  const size = (name: keyof RaftConfig, value: number): number => (value === Infinity ? value : count(name, value));

  const { id, storage } = config;
  if (id === 0n) invalid('cannot use none as id');
  if (isLocalThread(id)) invalid('cannot use local target as id');
  const heartbeatTick = count('heartbeatTick', config.heartbeatTick ?? 1);
  const electionTick = count('electionTick', config.electionTick ?? 10);
  if (heartbeatTick === 0) invalid('heartbeat tick must be greater than 0');
  if (electionTick <= heartbeatTick) invalid('election tick must be greater than heartbeat tick');
  const maxSizePerMsg = size('maxSizePerMsg', config.maxSizePerMsg ?? 0x10_0000);
  const maxInflightMsgs = count('maxInflightMsgs', config.maxInflightMsgs ?? 256);
  if (maxInflightMsgs === 0) invalid('max inflight messages must be greater than 0');
  const maxInflightBytes = size('maxInflightBytes', config.maxInflightBytes ?? 0) || Infinity;
  if (maxInflightBytes < maxSizePerMsg) invalid('max inflight bytes must be >= max message size');
  const readOnlyOption = config.readOnlyOption ?? 'safe';
  if (readOnlyOption === 'lease-based' && config.checkQuorum !== true) {
    invalid('CheckQuorum must be enabled when ReadOnlyOption is ReadOnlyLeaseBased');
  }
  const maxCommitted = size('maxCommittedSizePerReady', config.maxCommittedSizePerReady ?? 0) || maxSizePerMsg;
  if (maxCommitted === 0) invalid('maxCommittedSizePerReady must be greater than 0 when maxSizePerMsg is 0');
  const resolved: ResolvedConfig = {
    id,
    storage,
    random: config.random,
    electionTick,
    electionTimeout: config.electionTimeout,
    heartbeatTick,
    applied: config.applied ?? 0n,
    asyncStorageWrites: config.asyncStorageWrites ?? false,
    maxSizePerMsg,
    maxCommittedSizePerReady: maxCommitted,
    maxUncommittedEntriesSize: size('maxUncommittedEntriesSize', config.maxUncommittedEntriesSize ?? 0) || Infinity,
    maxInflightMsgs,
    maxInflightBytes,
    entryOverheadBytes: count('entryOverheadBytes', config.entryOverheadBytes ?? 0),
    checkQuorum: config.checkQuorum ?? false,
    preVote: config.preVote ?? false,
    readOnlyOption,
    earlySingletonReads: config.earlySingletonReads ?? false,
    followersConfirmOwnReads: config.followersConfirmOwnReads ?? false,
    disableProposalForwarding: config.disableProposalForwarding ?? false,
    disableConfChangeValidation: config.disableConfChangeValidation ?? false,
    stepDownOnRemoval: config.stepDownOnRemoval ?? false,
    logger: config.logger ?? noLogger,
  };
  const unknown = Object.keys(config).find((name) => !Object.hasOwn(resolved, name));
  return unknown === undefined ? resolved : invalid(`unknown option ${unknown}`);
}

/** Reads and validates the persisted state. @throws RaftError `INVALID_CONFIG` if storage returns invalid values */
export function readInitialState(storage: Storage): { readonly hardState: HardState; readonly confState: ConfState } {
  const read = <T>(call: string, shape: Shape, value: T): T => {
    const fault = shape(value);
    if (fault !== undefined) throw new RaftError('INVALID_CONFIG', describeFault(fault, `storage.${call}`));
    return value;
  };
  read('firstIndex()', uint64, storage.firstIndex());
  const lastIndex = read('lastIndex()', uint64, storage.lastIndex());
  read('term(lastIndex())', uint64, storage.term(lastIndex));
  return read('initialState()', initialState, storage.initialState());
}
