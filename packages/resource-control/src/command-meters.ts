import type { commands, kvrpcpb } from '@tikv-client/kvproto';

/** How the requests of one command are metered. Every request costs the base price of a read or a write. */
export interface CommandMeter<Req = unknown, Res = unknown> {
  /**
   * - `finishes`: commits, rolls back, checks or keeps alive a transaction. It never waits for request units.
   * - `locks`: leaves locks, so later requests of its transaction are served before those of transactions without
   *   locks.
   * - `other`: neither.
   */
  readonly role: 'finishes' | 'locks' | 'other';
  /** The start timestamp of the request's transaction. */
  readonly startTs?: (request: Req) => bigint;
  /** The bytes that the request writes to one replica. */
  readonly written?: (request: Req) => number;
  /** The bytes that the store read. For a read, the store's own figure takes precedence. */
  readonly read?: (response: Res) => number;
}

type Commands = typeof commands;
type MeterOf<Name extends keyof Commands> = CommandMeter<
  ReturnType<Commands[Name]['request']['decode']>,
  ReturnType<Commands[Name]['response']['decode']>
>;

function keysSize(keys: readonly Uint8Array[]): number {
  return keys.reduce((sum, { length }) => sum + length, 0);
}

function pairsSize(pairs: readonly Pick<kvrpcpb.KvPair, 'key' | 'value'>[]): number {
  return pairs.reduce((sum, { key, value }) => sum + key.length + value.length, 0);
}

function locksSize(locks: readonly kvrpcpb.LockInfo[]): number {
  return locks.reduce((sum, lock) => sum + lock.key.length + lock.primaryLock.length + keysSize(lock.secondaries), 0);
}

function historySize({ info }: { readonly info: kvrpcpb.MvccInfo | undefined }): number {
  if (info === undefined) return 0;
  return keysSize([...info.writes.map(({ shortValue }) => shortValue), ...info.values.map(({ value }) => value)]);
}

const role = 'other';
/** The request has no payload, or its size is not known to the client. */
const basePrice = { role } as const;
const finishesKeys = {
  role: 'finishes',
  written: ({ keys }: { readonly keys: readonly Uint8Array[] }) => keysSize(keys),
} as const;
const readsPairs = {
  role,
  startTs: ({ version }: { readonly version: bigint }) => version,
  read: ({ pairs }: { readonly pairs: readonly kvrpcpb.KvPair[] }) => pairsSize(pairs),
} as const;

/**
 * One row for every command, enforced by the type. client-go counts the written bytes of prewrites and commits only,
 * and the read bytes of gets, scans and coprocessor requests only. This table uses the same formulas for those
 * commands, and also counts the payload of other commands where the client knows its size.
 */
const meters: { readonly [Name in keyof Commands]: MeterOf<Name> } = {
  KvGet: { role, startTs: ({ version }) => version, read: ({ value }) => value.length },
  KvBatchGet: readsPairs,
  KvBufferBatchGet: readsPairs,
  KvScan: readsPairs,
  KvScanLock: { role, read: ({ locks }) => locksSize(locks) },
  MvccGetByKey: { role, read: historySize },
  MvccGetByStartTs: { role, read: historySize },

  KvPrewrite: {
    role: 'locks',
    startTs: ({ startVersion }) => startVersion,
    written: ({ mutations, primaryLock, secondaries }) =>
      pairsSize(mutations) + primaryLock.length + keysSize(secondaries),
  },
  KvPessimisticLock: {
    role: 'locks',
    startTs: ({ startVersion }) => startVersion,
    written: ({ mutations, primaryLock }) => pairsSize(mutations) + primaryLock.length,
    read: ({ values, results }) => keysSize(values) + keysSize(results.map(({ value }) => value)),
  },
  KvFlush: {
    role: 'locks',
    startTs: ({ startTs }) => startTs,
    written: ({ mutations, primaryKey }) => pairsSize(mutations) + primaryKey.length,
  },

  KvCommit: finishesKeys,
  KvBatchRollback: finishesKeys,
  KVPessimisticRollback: finishesKeys,
  KvResolveLock: finishesKeys,
  KvCheckSecondaryLocks: finishesKeys,
  KvCleanup: { role: 'finishes', written: ({ key }) => key.length },
  KvCheckTxnStatus: { role: 'finishes', written: ({ primaryKey }) => primaryKey.length },
  KvTxnHeartBeat: {
    role: 'finishes',
    startTs: ({ startVersion }) => startVersion,
    written: ({ primaryLock }) => primaryLock.length,
  },
  BroadcastTxnStatus: { role: 'finishes' },

  RawGet: { role, read: ({ value }) => value.length },
  RawGetKeyTTL: basePrice,
  RawBatchGet: { role, read: ({ pairs }) => pairsSize(pairs) },
  RawScan: { role, read: ({ kvs }) => pairsSize(kvs) },
  RawBatchScan: { role, read: ({ kvs }) => pairsSize(kvs) },
  RawChecksum: { role, read: ({ totalBytes }) => Number(totalBytes) },
  RawPut: { role, written: ({ key, value }) => key.length + value.length },
  RawBatchPut: { role, written: ({ pairs }) => pairsSize(pairs) },
  RawDelete: { role, written: ({ key }) => key.length },
  RawBatchDelete: { role, written: ({ keys }) => keysSize(keys) },
  RawCompareAndSwap: {
    role,
    written: ({ key, value }) => key.length + value.length,
    read: ({ previousValue }) => previousValue.length,
  },

  // Stores do not report how much a range operation touched.
  RawDeleteRange: basePrice,
  KvDeleteRange: basePrice,
  UnsafeDestroyRange: basePrice,
  KvPrepareFlashbackToVersion: basePrice,
  KvFlashbackToVersion: basePrice,
  KvGC: basePrice,
  Compact: basePrice,

  KvImport: { role, written: ({ mutations }) => pairsSize(mutations) },
  PhysicalScanLock: { role, read: ({ locks }) => locksSize(locks) },
  Coprocessor: { role, read: ({ data }) => data.length },
  CoprocessorStream: { role, read: ({ data }) => data.length },
  BatchCoprocessor: { role, read: ({ data }) => data.length },
  RawCoprocessor: { role, read: ({ data }) => data.length },

  SplitRegion: basePrice,
  ReadIndex: basePrice,
  BatchCommands: basePrice,
  CheckLeader: basePrice,
  RegisterLockObserver: basePrice,
  CheckLockObserver: basePrice,
  RemoveLockObserver: basePrice,
  GetStoreSafeTS: basePrice,
  GetLockWaitInfo: basePrice,
  GetLockWaitHistory: basePrice,
  GetTiFlashSystemTable: basePrice,
  GetHealthFeedback: basePrice,
};

/** How a command is metered. A command that is defined outside `commands` costs the base price. */
export function meterOf({ name }: { readonly name: string }): CommandMeter {
  return Object.hasOwn(meters, name) ? (meters[name as keyof Commands] as CommandMeter) : basePrice;
}
