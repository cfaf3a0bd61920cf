import type { TikvClient, Transaction, TransactionMode } from 'tikv-client';
import { UndeterminedError } from 'tikv-client';
import { put } from '../txn/txn-setup.js';
import { keys, ttlMs } from './stage.js';
import type { CommitProtocol, Stage } from './stage.js';

/** The outcome that the client reported for its transaction. */
export type ReportedOutcome =
  | { readonly kind: 'committed'; readonly commitTs: bigint | undefined }
  | { readonly kind: 'rolledBack'; readonly error: unknown }
  | { readonly kind: 'undetermined' };

/** A transaction of the client that the fault hits, with its reported outcome. */
export interface Acted {
  readonly txn: Pick<Transaction, 'startTs' | 'outcome'>;
  readonly reported: ReportedOutcome;
}

/** A transaction whose client crashed, and what is known about its outcome. */
export interface Crashed {
  readonly startTs: bigint;
  readonly mustBe: 'committed' | 'rolledBack';
}

/** A small transaction that is guaranteed to use a given command. */
export interface Scenario {
  readonly name: string;
  readonly command: string;
  /** Selects the request that the fault hits: the first of that command for which this returns true. */
  readonly aim: (request: object) => boolean;
  /** Sets up the locks that a crashed client has left behind. */
  readonly before?: ((stage: Stage) => Promise<Crashed>) | undefined;
  readonly act: (stage: Stage) => Promise<Acted>;
  /** The commit protocol. @default two-phase commit */
  readonly protocol?: CommitProtocol | undefined;
  /** The expected outcome if no other client interferes. */
  readonly goal: 'committed' | 'rolledBack';
}

const any = (): boolean => true;

/** The keys in a request, from whichever fields the command has. */
function keysOf(request: object): string[] {
  const {
    keys: plain,
    mutations,
    primaryKey,
  } = request as {
    readonly keys?: readonly Uint8Array[];
    readonly mutations?: readonly { readonly key: Uint8Array }[];
    readonly primaryKey?: Uint8Array;
  };
  const named = plain ?? mutations?.map(({ key }) => key) ?? (primaryKey === undefined ? [] : [primaryKey]);
  // Requests carry unencoded keys. Only region boundaries are encoded.
  return named.map((key) => Buffer.from(key).toString());
}

const aboutPrimary = (request: object): boolean => keysOf(request).includes('a');
const aboutOthers = (request: object): boolean => keysOf(request).some((key) => key >= 'm');

async function begin(client: TikvClient, mode: TransactionMode): Promise<Transaction> {
  return client.begin({ mode });
}

function write(txn: Transaction): void {
  for (const key of keys) txn.put(key, `new ${txn.startTs}`);
}

async function end(txn: Transaction, timeoutMs?: number): Promise<Acted> {
  try {
    const { commitTs } = await txn.commit({ timeoutMs });
    return { txn, reported: { kind: 'committed', commitTs } };
  } catch (error) {
    return {
      txn,
      reported: error instanceof UndeterminedError ? { kind: 'undetermined' } : { kind: 'rolledBack', error },
    };
  }
}

/** Writes everything, in a transaction of that mode. */
export async function writeAll({ actor }: Stage, mode: TransactionMode, timeoutMs?: number): Promise<Acted> {
  const txn = await begin(actor, mode);
  try {
    if (mode === 'pessimistic') await txn.lockKeys(keys);
  } catch (error) {
    await txn.rollback();
    return { txn, reported: { kind: 'rolledBack', error } };
  }
  write(txn);
  return end(txn, timeoutMs);
}

/** Locks the keys one by one, which takes fair locks, and writes them. */
async function lockEach({ actor }: Stage): Promise<Acted> {
  const txn = await begin(actor, 'pessimistic');
  try {
    for (const key of keys) await txn.lockKeys([key]);
  } catch (error) {
    await txn.rollback();
    return { txn, reported: { kind: 'rolledBack', error } };
  }
  write(txn);
  return end(txn);
}

/** Writes everything in flushes of a key or two. */
async function pipelined({ actor }: Stage): Promise<Acted> {
  const txn = await actor.beginPipelined({ flushKeys: 1, flushBytes: 1 });
  try {
    for (const key of keys) await txn.put(key, `new ${txn.startTs}`);
    const { commitTs } = await txn.commit();
    return { txn, reported: { kind: 'committed', commitTs } };
  } catch (error) {
    return {
      txn,
      reported: error instanceof UndeterminedError ? { kind: 'undetermined' } : { kind: 'rolledBack', error },
    };
  }
}

/** Crashes another client just before it sends the `nth` request of a command. */
async function crash(stage: Stage, command: string, nth: number, mode: TransactionMode): Promise<Transaction> {
  const dying = await stage.dying();
  const { client } = dying;
  const { sim } = stage;
  const txn = await sim.run(client.begin({ mode }));
  if (mode === 'pessimistic') await sim.run(txn.lockKeys(keys));
  write(txn);
  dying.diesAt(command, nth);
  await sim.run(txn.commit({ timeoutMs: 1000 }).catch(() => undefined));
  return txn;
}

const crashedBeforeCommit = async (stage: Stage): Promise<Crashed> => {
  const { startTs } = await crash(stage, 'KvCommit', 1, 'optimistic');
  return { startTs, mustBe: 'rolledBack' };
};
const crashedAfterPrimary = async (stage: Stage): Promise<Crashed> => {
  const { startTs } = await crash(stage, 'KvCommit', 2, 'optimistic');
  return { startTs, mustBe: 'committed' };
};
const crashedWithLocks = async (stage: Stage): Promise<Crashed> => {
  const { startTs } = await crash(stage, 'KvPrewrite', 1, 'pessimistic');
  return { startTs, mustBe: 'rolledBack' };
};

/** Locks all keys and rolls back. */
async function lockAndRollBack({ actor }: Stage): Promise<Acted> {
  const txn = await begin(actor, 'pessimistic');
  await txn.lockKeys(keys);
  write(txn);
  await txn.rollback();
  return { txn, reported: { kind: 'rolledBack', error: undefined } };
}

/** Gets a conflict on its last key, and so has to roll back its earlier prewrites. */
async function conflict(stage: Stage): Promise<Acted> {
  const txn = await begin(stage.actor, 'optimistic');
  await put(stage.rival, { z: 'between' });
  write(txn);
  const acted = await end(txn);
  await stage.actor.txn.backgroundIdle();
  return acted;
}

/** Holds locks beyond their TTL, so that they need heartbeats. */
async function holdLocks(stage: Stage): Promise<Acted> {
  const txn = await begin(stage.actor, 'pessimistic');
  await txn.lockKeys(keys);
  await stage.sleep(2 * ttlMs);
  write(txn);
  return end(txn);
}

export const scenarios: readonly Scenario[] = [
  {
    name: 'prewrite of the primary',
    command: 'KvPrewrite',
    aim: aboutPrimary,
    act: async (stage) => writeAll(stage, 'optimistic'),
    goal: 'committed',
  },
  {
    name: 'prewrite of secondaries',
    command: 'KvPrewrite',
    aim: aboutOthers,
    act: async (stage) => writeAll(stage, 'optimistic'),
    goal: 'committed',
  },
  {
    name: 'pessimistic prewrite',
    command: 'KvPrewrite',
    aim: aboutPrimary,
    act: async (stage) => writeAll(stage, 'pessimistic'),
    goal: 'committed',
  },
  {
    name: 'commit of the primary',
    command: 'KvCommit',
    aim: aboutPrimary,
    act: async (stage) => writeAll(stage, 'optimistic'),
    goal: 'committed',
  },
  {
    name: 'commit of secondaries',
    command: 'KvCommit',
    aim: aboutOthers,
    act: async (stage) => writeAll(stage, 'optimistic'),
    goal: 'committed',
  },
  ...(['optimistic', 'pessimistic'] as const).flatMap((mode): readonly Scenario[] => {
    const act = async (stage: Stage): Promise<Acted> => writeAll(stage, mode);
    const async = { command: 'KvPrewrite', act, protocol: 'asyncCommit', goal: 'committed' } as const;
    return [
      { name: `${mode} async commit, the locks of its primary`, aim: aboutPrimary, ...async },
      { name: `${mode} async commit, its other locks`, aim: aboutOthers, ...async },
      { ...async, name: `${mode} one-phase commit`, aim: any, protocol: 'onePhaseCommit' },
    ];
  }),
  {
    name: 'commits after an async commit',
    command: 'KvCommit',
    aim: aboutPrimary,
    act: async (stage) => writeAll(stage, 'optimistic'),
    protocol: 'asyncCommit',
    goal: 'committed',
  },
  {
    name: 'lock of the primary',
    command: 'KvPessimisticLock',
    aim: aboutPrimary,
    act: async (stage) => writeAll(stage, 'pessimistic'),
    goal: 'committed',
  },
  { name: 'pipelined flush', command: 'KvFlush', aim: aboutOthers, act: pipelined, goal: 'committed' },
  { name: 'pipelined flush of the primary', command: 'KvFlush', aim: aboutPrimary, act: pipelined, goal: 'committed' },
  { name: 'commit of flushes', command: 'KvCommit', aim: any, act: pipelined, goal: 'committed' },
  { name: 'resolution of flushed locks', command: 'KvResolveLock', aim: any, act: pipelined, goal: 'committed' },
  { name: 'fair lock', command: 'KvPessimisticLock', aim: aboutOthers, act: lockEach, goal: 'committed' },
  {
    name: 'fair lock of the primary',
    command: 'KvPessimisticLock',
    aim: aboutPrimary,
    act: lockEach,
    goal: 'committed',
  },
  { name: 'rollback of a prewrite', command: 'KvBatchRollback', aim: any, act: conflict, goal: 'rolledBack' },
  { name: 'rollback of locks', command: 'KVPessimisticRollback', aim: any, act: lockAndRollBack, goal: 'rolledBack' },
  { name: 'heartbeat', command: 'KvTxnHeartBeat', aim: any, act: holdLocks, goal: 'committed' },
  {
    name: 'check-status of what will be rolled back',
    command: 'KvCheckTxnStatus',
    aim: any,
    before: crashedBeforeCommit,
    act: async (stage) => writeAll(stage, 'optimistic'),
    goal: 'committed',
  },
  {
    name: 'check-status of what is committed',
    command: 'KvCheckTxnStatus',
    aim: any,
    before: crashedAfterPrimary,
    act: async (stage) => writeAll(stage, 'pessimistic'),
    goal: 'committed',
  },
  {
    name: 'resolve to roll back',
    command: 'KvResolveLock',
    aim: any,
    before: crashedBeforeCommit,
    act: async (stage) => writeAll(stage, 'pessimistic'),
    goal: 'committed',
  },
  {
    name: 'resolve to commit',
    command: 'KvResolveLock',
    aim: any,
    before: crashedAfterPrimary,
    act: async (stage) => writeAll(stage, 'optimistic'),
    goal: 'committed',
  },
  {
    name: 'resolve of pessimistic locks',
    command: 'KVPessimisticRollback',
    aim: any,
    before: crashedWithLocks,
    act: async (stage) => writeAll(stage, 'pessimistic'),
    goal: 'committed',
  },
];
