import { compareBytes } from '@tikv-client/codec';
import { kvrpcpb } from '@tikv-client/kvproto';
import type { Command, commands } from '@tikv-client/kvproto';
import type { HarmfulFeatureName } from './feature-table.js';

/**
 * What a request needs before it may be sent: a feature on every store, or nothing (`undefined`). `'impossible'` marks
 * a malformed request that crashes current releases too.
 */
export type Need = HarmfulFeatureName | 'impossible' | undefined;

type Commands = typeof commands;
type RequestOf<Name extends keyof Commands> = Commands[Name] extends Command<infer Req, infer _Res> ? Req : never;

const { Op, PessimisticLockWakeUpMode: WakeUpMode } = kvrpcpb;

/** No request of the command is known to harm a supported release, other than through the store's settings or data. */
const safe = undefined;

/** A store panics on a write that latches no key, and on a range to destroy that lacks a bound. */
function unlessEmpty(list: { readonly length: number }, need?: Need): Need {
  return list.length === 0 ? 'impossible' : need;
}

/** A store allocates memory for `limit` rows before it scans, and aborts if it cannot. This many need 48 GiB. */
function needOfScan({ limit }: { readonly limit: number }): Need {
  return limit >= 2 ** 30 ? 'impossible' : undefined;
}

/** From 7.6 on, a store panics when it scans its in-memory locks with such a range. */
function isReversed({ startKey, endKey }: kvrpcpb.ScanLockRequest): boolean {
  return endKey.length > 0 && compareBytes(startKey, endKey) > 0;
}

function needOfMutations(mutations: readonly kvrpcpb.Mutation[]): Need {
  const isShared = mutations.some(({ op }) => op === Op.SharedPessimisticLock || op === Op.SharedLock);
  return unlessEmpty(mutations, isShared ? 'sharedLocks' : undefined);
}

/**
 * The need of each command's requests. The type requires a row for every command, so a new command does not compile
 * until it has been compared with the source of the oldest supported release.
 */
const needs: { readonly [Name in keyof Commands]: ((request: RequestOf<Name>) => Need) | typeof safe } = {
  KvPessimisticLock: ({ mutations, wakeUpMode }) =>
    needOfMutations(mutations) ?? (wakeUpMode === WakeUpMode.WakeUpModeForceLock ? 'fairLocks' : undefined),
  KvPrewrite: ({ mutations }) => needOfMutations(mutations),
  KVPessimisticRollback: ({ keys }) => (keys.length === 0 ? 'regionRollback' : undefined),
  KvFlush: ({ mutations }) => unlessEmpty(mutations, 'pipelinedTransactions'),
  KvBufferBatchGet: () => 'pipelinedTransactions',
  KvCommit: ({ keys }) => unlessEmpty(keys),
  KvBatchRollback: ({ keys }) => unlessEmpty(keys),
  KvCheckSecondaryLocks: ({ keys }) => unlessEmpty(keys),
  RawBatchPut: ({ pairs, forCas }) => (forCas ? unlessEmpty(pairs) : undefined),
  RawBatchDelete: ({ keys, forCas }) => (forCas ? unlessEmpty(keys) : undefined),
  KvResolveLock: ({ keys, startVersion }) => (keys.length > 0 && startVersion === 0n ? 'impossible' : undefined),
  UnsafeDestroyRange: ({ startKey, endKey }) => unlessEmpty(startKey, unlessEmpty(endKey)),
  KvScan: needOfScan,
  KvScanLock: (request) => (isReversed(request) ? 'impossible' : needOfScan(request)),
  // TiKV's handlers of these two panic unconditionally.
  KvImport: () => 'impossible',
  BatchCoprocessor: () => 'impossible',

  KvGet: safe,
  KvBatchGet: safe,
  KvTxnHeartBeat: safe,
  KvCheckTxnStatus: safe,
  KvCleanup: safe,
  KvGC: safe,
  KvDeleteRange: safe,
  KvPrepareFlashbackToVersion: safe,
  KvFlashbackToVersion: safe,
  RawGet: safe,
  RawBatchGet: safe,
  RawPut: safe,
  RawDelete: safe,
  RawScan: safe,
  RawDeleteRange: safe,
  RawBatchScan: safe,
  RawGetKeyTTL: safe,
  RawCompareAndSwap: safe,
  RawChecksum: safe,
  RawCoprocessor: safe,
  RegisterLockObserver: safe,
  CheckLockObserver: safe,
  RemoveLockObserver: safe,
  PhysicalScanLock: safe,
  Coprocessor: safe,
  CoprocessorStream: safe,
  SplitRegion: safe,
  ReadIndex: safe,
  MvccGetByKey: safe,
  MvccGetByStartTs: safe,
  BatchCommands: safe,
  CheckLeader: safe,
  GetStoreSafeTS: safe,
  GetLockWaitInfo: safe,
  GetLockWaitHistory: safe,
  Compact: safe,
  GetTiFlashSystemTable: safe,
  GetHealthFeedback: safe,
  BroadcastTxnStatus: safe,
};

const byName = new Map(Object.entries(needs)) as ReadonlyMap<string, ((request: object) => Need) | undefined>;

/** What this request of the named command needs. */
export function needOf(commandName: string, request: object): Need {
  return byName.get(commandName)?.(request);
}
