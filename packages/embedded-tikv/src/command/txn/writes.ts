import { kvrpcpb } from '@tikv-client/kvproto';
import {
  batchRollback,
  checkSecondaryLocks,
  checkTxnStatus,
  cleanup,
  commit,
  flush,
  prewrite,
  txnHeartBeat,
} from '@tikv-client/percolator';
import { newestTs } from '../../store/txn/concurrency/max-ts.js';
import { mutationsPanic } from './request-panics.js';
import type { Release } from '../../version/release.js';
import { allCommits, forgottenCommit, withoutRecords } from './seeded-bug-results.js';
import { txnWrite } from './txn-write.js';
import { viewOf } from './txn-request.js';

const { AllowedOnAlmostFull, NotAllowedOnFull } = kvrpcpb.DiskFullOpt;

export const kvPrewrite = txnWrite<kvrpcpb.PrewriteRequest, kvrpcpb.PrewriteResponse>({
  checkedAs: 'prewrite',
  panic: mutationsPanic,
  keys: (request) => request.mutations.map((mutation) => mutation.key),
  reads: {
    as: 'KvPrewrite',
    at: (request) => (request.mutations.some(({ op }) => mustNotExist(op)) ? request.startVersion : 0n),
  },
  diskFullOpt: (requested) => requested,
  act: (request, store, peer) =>
    prewrite(viewOf(store, peer), prewriteAsDecoded(store.options.release, request), {
      maxTs: store.txn.maxTs.value,
      maxTsSynced: store.txn.isMaxTsSynced(peer),
      knownCommitted:
        store.options.release.hasTxnStatusCache &&
        request.forUpdateTs !== 0n &&
        store.txn.committed.commitTs(request.startVersion) !== undefined,
    }),
  applied: (request, reply, txn) => txn.committed.committed(request.startVersion, reply.onePcCommitTs),
});

export const kvFlush = txnWrite<kvrpcpb.FlushRequest, kvrpcpb.FlushResponse>({
  checkedAs: 'flush',
  panic: mutationsPanic,
  keys: (request) => request.mutations.map((mutation) => mutation.key),
  reads: {
    as: 'KvFlush',
    at: (request) => (request.mutations.some(({ op }) => mustNotExist(op)) ? request.startTs : 0n),
  },
  diskFullOpt: onlyAlmostFull,
  act: (request, store, peer) => flush(viewOf(store, peer), request),
});

export const kvCommit = txnWrite<kvrpcpb.CommitRequest, kvrpcpb.CommitResponse>({
  keys: (request) => request.keys,
  act: (request, store, peer) => commit(allCommits(store, viewOf(store, peer)), request),
  applied: (request, reply, txn) => {
    if (reply.error === undefined) txn.committed.committed(request.startVersion, reply.commitVersion);
  },
});

export const kvCleanup = txnWrite<kvrpcpb.CleanupRequest, kvrpcpb.CleanupResponse>({
  keys: (request) => [request.key],
  reads: { as: 'KvCleanup', at: (request) => request.startVersion },
  act: (request, store, peer) => withoutRecords(store, cleanup(viewOf(store, peer), request)),
});

export const kvBatchRollback = txnWrite<kvrpcpb.BatchRollbackRequest, kvrpcpb.BatchRollbackResponse>({
  keys: (request) => request.keys,
  act: (request, store, peer) => withoutRecords(store, batchRollback(viewOf(store, peer), request)),
});

export const kvTxnHeartBeat = txnWrite<kvrpcpb.TxnHeartBeatRequest, kvrpcpb.TxnHeartBeatResponse>({
  keys: (request) => [request.primaryLock],
  act: (request, store, peer) => {
    const { heartbeatPushesMinCommitTs, reportsRuV2 } = store.options.release;
    const result = txnHeartBeat(
      viewOf(store, peer),
      heartbeatPushesMinCommitTs ? request : { ...request, minCommitTs: 0n },
    );
    if (!reportsRuV2) return result;
    return { ...result, reply: { ...result.reply, execDetailsV2: kvrpcpb.ExecDetailsV2.fromPartial({ ruV2: {} }) } };
  },
});

export const kvCheckTxnStatus = txnWrite<kvrpcpb.CheckTxnStatusRequest, kvrpcpb.CheckTxnStatusResponse>({
  keys: (request) => [request.primaryKey],
  reads: {
    as: 'KvCheckTxnStatus',
    at: ({ lockTs, callerStartTs, currentTs }) =>
      [lockTs, callerStartTs, currentTs].reduce((max, ts) => (ts > max && ts !== newestTs ? ts : max), 0n),
  },
  act: (request, store, peer) =>
    forgottenCommit(store, withoutRecords(store, checkTxnStatus(viewOf(store, peer), request))),
  applied: (request, reply, txn) => txn.committed.committed(request.lockTs, reply.commitVersion),
});

export const kvCheckSecondaryLocks = txnWrite<kvrpcpb.CheckSecondaryLocksRequest, kvrpcpb.CheckSecondaryLocksResponse>({
  keys: (request) => request.keys,
  reads: { as: 'KvCheckSecondaryLocks', at: (request) => request.startVersion },
  act: (request, store, peer) => withoutRecords(store, checkSecondaryLocks(viewOf(store, peer), request)),
  applied: (request, reply, txn) => txn.committed.committed(request.startVersion, reply.commitTs),
});

/** A prewrite as an older version decodes it: an unknown field is dropped, and an unknown operation becomes the default, `Put`. */
function prewriteAsDecoded(release: Release, request: kvrpcpb.PrewriteRequest): kvrpcpb.PrewriteRequest {
  if (release.hasSharedLocks && release.checksForUpdateTsConstraints) return request;
  const { Put, SharedLock } = kvrpcpb.Op;
  return {
    ...request,
    forUpdateTsConstraints: release.checksForUpdateTsConstraints ? request.forUpdateTsConstraints : [],
    mutations: request.mutations.map((one) =>
      one.op === SharedLock && !release.hasSharedLocks ? { ...one, op: Put } : one,
    ),
  };
}

/** TiKV's reading of `disk_full_opt` for locks and flushes: only `AllowedOnAlmostFull` is honoured. */
export function onlyAlmostFull(requested: kvrpcpb.DiskFullOpt): kvrpcpb.DiskFullOpt {
  return requested === AllowedOnAlmostFull ? requested : NotAllowedOnFull;
}

function mustNotExist(op: kvrpcpb.Op): boolean {
  return op === kvrpcpb.Op.Insert || op === kvrpcpb.Op.CheckNotExists;
}
