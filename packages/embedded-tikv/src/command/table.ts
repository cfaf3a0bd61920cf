import { commands } from '@tikv-client/kvproto';
import type { AnyCommand, Command, DeepPartial, kvrpcpb } from '@tikv-client/kvproto';
import type { Store } from '../store/store.js';
import type { Release } from '../version/release.js';
import type { CommandHandler } from './read-region.js';
import {
  inError,
  inErrorAndPair,
  inErrors,
  inKvs,
  inPairs,
  inRegionError,
  inText,
  otherRejection,
} from './rejection.js';
import type { RejectionReporter } from './rejection.js';
import { rawBatchGet, rawBatchScan, rawChecksum, rawGet, rawGetKeyTtl, rawScan } from './raw/raw-reads.js';
import { rawBatchDelete, rawBatchPut, rawCompareAndSwap, rawDelete, rawDeleteRange, rawPut } from './raw/raw-writes.js';
import { kvMvccGetByKey, kvMvccGetByStartTs, kvScanLock } from './txn/inspections.js';
import { inLockResult, kvPessimisticLock } from './txn/pessimistic-lock.js';
import { kvDeleteRange, unsafeDestroyRange } from './txn/ranges.js';
import { inLocked, readIndex } from './txn/read-index.js';
import { kvBatchGet, kvBufferBatchGet, kvGet, kvScan } from './txn/reads.js';
import { kvPessimisticRollback, kvResolveLock } from './txn/region-sweeps.js';
import {
  broadcastTxnStatus,
  coprocessorRequest,
  getHealthFeedback,
  getLockWaitInfo,
  getStoreSafeTs,
  kvImport,
  rawCoprocessor,
} from './txn/store-commands.js';
import {
  kvBatchRollback,
  kvCheckSecondaryLocks,
  kvCheckTxnStatus,
  kvCleanup,
  kvCommit,
  kvFlush,
  kvPrewrite,
  kvTxnHeartBeat,
} from './txn/writes.js';
import { splitRegionCommand } from './split-region.js';

/** A command that stores serve, with its types erased. `handle` takes the request that `command` decodes. */
export interface ServedCommand {
  readonly path: string;
  readonly batch: number | undefined;
  readonly command: AnyCommand;
  /** Whether a version of TiKV has the command. */
  readonly isIn: (release: Release) => boolean;
  /** Calls `done` with the response, whether the request was executed or rejected. */
  readonly handle: (store: Store, request: object, done: (response: object) => void) => void;
}

/**
 * Whether a decoded request carries another cluster's id. Always false if the imitated TiKV version does not check the
 * id.
 */
export function isForOtherCluster({ options }: Store, request: object): boolean {
  const clusterId = (request as { readonly context?: kvrpcpb.Context | undefined }).context?.clusterId ?? 0n;
  return clusterId !== 0n && clusterId !== options.clusterId && options.release.checksClusterId;
}

/** Builds a table row from a command, its handler, and the response fields that report a rejection. */
function serve<Req extends object, Res extends object>(
  command: Command<Req, Res>,
  carryOut: CommandHandler<Req, Res>,
  report: RejectionReporter<Req, Res>,
  isIn: ServedCommand['isIn'] = () => true,
): ServedCommand {
  const handle = (store: Store, request: Req, done: (response: Res) => void): void =>
    carryOut(store, request, done, (rejection) => {
      const isPanic = rejection.by === 'storage' && rejection.isPanic === true;
      const reported = isPanic
        ? otherRejection(store.violations.panic(command.name, rejection.error.display))
        : rejection;
      done({ ...command.response.fromPartial({} as DeepPartial<Res>), ...report(reported, request) });
    });
  // The argument types have proved that the command and the handler match, so it is safe to erase them together.
  const erased = { command, handle } as unknown as Pick<ServedCommand, 'command' | 'handle'>;
  return { path: command.path, batch: command.batch, isIn, ...erased };
}

/** For commands whose response has no error field. */
const never: RejectionReporter<unknown, object> = () => ({});

/** All commands that stores serve. KvGC is absent: a unary call gets UNIMPLEMENTED, and a batched one no response. */
export const servedCommands: readonly ServedCommand[] = [
  serve(commands.RawGet, rawGet, inText),
  serve(commands.RawBatchGet, rawBatchGet, inPairs),
  serve(commands.RawPut, rawPut, inText),
  serve(commands.RawBatchPut, rawBatchPut, inText),
  serve(commands.RawDelete, rawDelete, inText),
  serve(commands.RawBatchDelete, rawBatchDelete, inText),
  serve(commands.RawDeleteRange, rawDeleteRange, inText),
  serve(commands.RawScan, rawScan, inKvs),
  serve(commands.RawBatchScan, rawBatchScan, inKvs),
  serve(commands.RawGetKeyTTL, rawGetKeyTtl, inText),
  serve(commands.RawCompareAndSwap, rawCompareAndSwap, inText),
  serve(commands.RawChecksum, rawChecksum, inText),
  serve(commands.KvDeleteRange, kvDeleteRange, inText),
  serve(commands.UnsafeDestroyRange, unsafeDestroyRange, inText),
  serve(commands.SplitRegion, splitRegionCommand, inRegionError),
  serve(commands.KvGet, kvGet, inError),
  serve(commands.KvBatchGet, kvBatchGet, inErrorAndPair),
  serve(commands.KvScan, kvScan, inErrorAndPair),
  serve(commands.KvPrewrite, kvPrewrite, inErrors),
  serve(commands.KvCommit, kvCommit, inError),
  serve(commands.KvCleanup, kvCleanup, inError),
  serve(commands.KvBatchRollback, kvBatchRollback, inError),
  serve(commands.KvPessimisticLock, kvPessimisticLock, inLockResult),
  serve(commands.KVPessimisticRollback, kvPessimisticRollback, inErrors),
  serve(commands.KvTxnHeartBeat, kvTxnHeartBeat, inError),
  serve(commands.KvCheckTxnStatus, kvCheckTxnStatus, inError),
  serve(commands.KvCheckSecondaryLocks, kvCheckSecondaryLocks, inError),
  serve(commands.KvScanLock, kvScanLock, inError),
  serve(commands.KvResolveLock, kvResolveLock, inError),
  serve(commands.KvFlush, kvFlush, inErrors, (release) => release.hasPipelinedTransactions),
  serve(commands.KvBufferBatchGet, kvBufferBatchGet, inError, (release) => release.hasPipelinedTransactions),
  serve(commands.ReadIndex, readIndex, inLocked),
  serve(commands.MvccGetByKey, kvMvccGetByKey, inText),
  serve(commands.MvccGetByStartTs, kvMvccGetByStartTs, inText),
  serve(commands.GetLockWaitInfo, getLockWaitInfo, never),
  serve(commands.BroadcastTxnStatus, broadcastTxnStatus, never, (release) => release.hasBroadcastTxnStatus),
  serve(commands.Coprocessor, coprocessorRequest, inRegionError),
  serve(commands.RawCoprocessor, rawCoprocessor, inText),
  serve(commands.KvImport, kvImport, inText),
  serve(commands.GetStoreSafeTS, getStoreSafeTs, never),
  serve(commands.GetHealthFeedback, getHealthFeedback, inRegionError, (release) => release.hasGetHealthFeedback),
];
