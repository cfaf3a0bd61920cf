import { RaftError } from './errors.js';
import type { RaftLogger } from './logger.js';
import type { HardState, ConfState } from './raftpb/messages.js';
import { callable, describeFault, flag, oneOf, optional, record, shapes, uint64 } from './raftpb/shapes.js';
import type { Shape } from './raftpb/shapes.js';
import type { Storage } from './storage.js';

/** How a leader makes sure that it still leads before it answers `readIndex`. */
export type ReadOnlyOption =
  /** It asks a majority. */
  | 'safe'
  /**
   * It trusts that nobody else leads until `checkQuorum`, which must be on, says so. A leader that is cut off, or has just handed over, can
   * answer from the past for up to two election timeouts.
   */
  | 'lease-based';

/** Sizes are in bytes of encoded entries; `Infinity` means no limit. */
export interface RaftConfig {
  /** Which member this is. Not 0, and not one of the two highest numbers, which stand for storage. */
  readonly id: bigint;
  /** Where the log and the last state are read back from. */
  readonly storage: Storage;
  /** Draws election timeouts: an integer from 0 to `bound - 1`. Members must draw independently, or they keep standing against each other. */
  readonly random: { below(bound: number): number };
  /**
   * After how many ticks without a leader a member stands for election: from this number to twice as many, by chance.
   * @default 10
   */
  readonly electionTick?: number | undefined;
  /**
   * The election timeout that holds right now, in ticks: asked at every tick, in the place of the one drawn from `random`. For members
   * that should lead rather than others, and for tests.
   */
  readonly electionTimeout?: (() => number) | undefined;
  /**
   * Every how many ticks a leader sends heartbeats.
   * @default 1
   */
  readonly heartbeatTick?: number | undefined;
  /** After a restart: the last entry the application has applied. Only what follows is given out. */
  readonly applied?: bigint | undefined;
  /** Storage is driven by messages instead of `advance`: writes, replication and applying overlap. */
  readonly asyncStorageWrites?: boolean | undefined;
  /**
   * The most that one append carries. 0 means one entry.
   * @default 1 MiB
   */
  readonly maxSizePerMsg?: number | undefined;
  /**
   * The most that is given out for applying and not yet applied.
   * @default maxSizePerMsg
   */
  readonly maxCommittedSizePerReady?: number | undefined;
  /**
   * The most payload that may wait for a majority; proposals beyond are dropped. 0 means no limit.
   * @default no limit
   */
  readonly maxUncommittedEntriesSize?: number | undefined;
  /**
   * Bytes that each entry with a payload adds to `maxUncommittedEntriesSize`. Set it to an entry's size in memory, so
   * that the limit also holds for tiny entries.
   * @default 0
   */
  readonly entryOverheadBytes?: number | undefined;
  /**
   * How many appends may be on their way to one member.
   * @default 256
   */
  readonly maxInflightMsgs?: number | undefined;
  /**
   * How much payload may be on its way to one member. 0 means no limit.
   * @default no limit
   */
  readonly maxInflightBytes?: number | undefined;
  /** A leader that does not hear from a majority for an election timeout steps down, and followers with a leader ignore candidates. */
  readonly checkQuorum?: boolean | undefined;
  /** Members ask whether they could win before they stand, so that one that was cut off does not disturb the others. */
  readonly preVote?: boolean | undefined;
  /** @default 'safe' */
  readonly readOnlyOption?: ReadOnlyOption | undefined;
  /**
   * Where there is a single voter, a leader answers reads at once, as etcd's Raft always does: before it has committed anything in its term,
   * perhaps without its own last writes, and even if it was removed and that voter leads by now.
   */
  readonly earlySingletonReads?: boolean | undefined;
  /**
   * A follower that asks for a read says which term it is in, and that counts as its confirmation of the leader. Where the two are a
   * majority, as of three voters, the read takes one round trip instead of two, and is as safe. Takes effect where both have it set.
   */
  readonly followersConfirmOwnReads?: boolean | undefined;
  /** Followers drop proposals instead of sending them to the leader. */
  readonly disableProposalForwarding?: boolean | undefined;
  /** The leader does not check configuration changes when they are proposed. Only for who serialises them above raft: applying a wrong one is fatal. */
  readonly disableConfChangeValidation?: boolean | undefined;
  /**
   * A leader that is removed or made a learner steps down as soon as it applies that. Otherwise it goes on leading, and drops all proposals:
   * nobody can write until it is stopped.
   */
  readonly stepDownOnRemoval?: boolean | undefined;
  /** @default no logging */
  readonly logger?: RaftLogger | undefined;
}

export type ResolvedConfig = {
  readonly [K in Exclude<keyof RaftConfig, 'electionTimeout'>]-?: Exclude<RaftConfig[K], undefined>;
} & Pick<RaftConfig, 'electionTimeout'>;

/** Messages from and to a node's own storage carry these ids. */
export const localAppendThread = 0xffff_ffff_ffff_ffffn;
export const localApplyThread = 0xffff_ffff_ffff_fffen;

export function isLocalThread(id: bigint): boolean {
  return id === localAppendThread || id === localApplyThread;
}

const method = callable;
const option = optional(flag);
const given = record({
  // A member with the id 1 and not 1n would find itself among no voters, and never stand for election.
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
  const refuse = (text: string): never => {
    throw new RaftError('INVALID_CONFIG', text);
  };
  const fault = given(config);
  if (fault !== undefined) refuse(describeFault(fault, 'config').replace(/^config\./, ''));
  const count = (name: keyof RaftConfig, value: number): number =>
    Number.isSafeInteger(value) && value >= 0 ? value : refuse(`${name} must be an integer from 0 on, not ${value}`);
  const size = (name: keyof RaftConfig, value: number): number => (value === Infinity ? value : count(name, value));

  const { id, storage } = config;
  if (id === 0n) refuse('cannot use none as id');
  if (isLocalThread(id)) refuse('cannot use local target as id');
  const heartbeatTick = count('heartbeatTick', config.heartbeatTick ?? 1);
  const electionTick = count('electionTick', config.electionTick ?? 10);
  if (heartbeatTick === 0) refuse('heartbeat tick must be greater than 0');
  if (electionTick <= heartbeatTick) refuse('election tick must be greater than heartbeat tick');
  const maxSizePerMsg = size('maxSizePerMsg', config.maxSizePerMsg ?? 0x10_0000);
  const maxInflightMsgs = count('maxInflightMsgs', config.maxInflightMsgs ?? 256);
  if (maxInflightMsgs === 0) refuse('max inflight messages must be greater than 0');
  const maxInflightBytes = size('maxInflightBytes', config.maxInflightBytes ?? 0) || Infinity;
  if (maxInflightBytes < maxSizePerMsg) refuse('max inflight bytes must be >= max message size');
  const readOnlyOption = config.readOnlyOption ?? 'safe';
  if (readOnlyOption === 'lease-based' && config.checkQuorum !== true) {
    refuse('CheckQuorum must be enabled when ReadOnlyOption is ReadOnlyLeaseBased');
  }
  const maxCommitted = size('maxCommittedSizePerReady', config.maxCommittedSizePerReady ?? 0) || maxSizePerMsg;
  if (maxCommitted === 0) refuse('maxCommittedSizePerReady must be greater than 0 when maxSizePerMsg is 0');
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
  return unknown === undefined ? resolved : refuse(`there is no option ${unknown}`);
}

/** Reads where a member begins. @throws RaftError `INVALID_CONFIG` when that is not what storage has to say */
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
