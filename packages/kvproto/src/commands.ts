import * as coprocessor from './gen/coprocessor.js';
import * as kvrpcpb from './gen/kvrpcpb.js';
import * as tikvpb from './gen/tikvpb.js';
import * as getCodecs from './batch/get-codecs.js';
import * as pairCodecs from './batch/pair-codecs.js';
import * as rawCodecs from './batch/raw-codecs.js';
import * as txnCodecs from './batch/txn-codecs.js';
import { command } from './command.js';
import type { AnyCommand } from './command.js';

/** Every RPC of `tikvpb.Tikv` that clients call, by its name in the service. */
export const commands = {
  KvGet: command('KvGet', kvrpcpb.GetRequest, kvrpcpb.GetResponse, {
    batch: 1,
    access: 'read',
    family: 'txn',
    requestKeys: { key: 'key' },
    responseKeys: { regionError: 'regionError', error: 'keyError' },
    hotRequest: getCodecs.getRequest,
    hotResponse: getCodecs.getResponse,
  }),
  KvScan: command('KvScan', kvrpcpb.ScanRequest, kvrpcpb.ScanResponse, {
    batch: 2,
    access: 'read',
    family: 'txn',
    requestKeys: { startKey: 'rangeStart', endKey: 'rangeEnd' },
    responseKeys: { regionError: 'regionError', 'pairs[]': 'pair', error: 'keyError' },
    hotRequest: pairCodecs.scanRequest,
    hotResponse: pairCodecs.scanResponse,
  }),
  KvPrewrite: command('KvPrewrite', kvrpcpb.PrewriteRequest, kvrpcpb.PrewriteResponse, {
    batch: 3,
    access: 'write',
    family: 'txn',
    requestKeys: { 'mutations[].key': 'key', primaryLock: 'key', 'secondaries[]': 'key' },
    responseKeys: { regionError: 'regionError', 'errors[]': 'keyError' },
    hotRequest: txnCodecs.prewriteRequest,
    hotResponse: txnCodecs.prewriteResponse,
  }),
  KvPessimisticLock: command('KvPessimisticLock', kvrpcpb.PessimisticLockRequest, kvrpcpb.PessimisticLockResponse, {
    batch: 23,
    access: 'write',
    family: 'txn',
    requestKeys: { 'mutations[].key': 'key', primaryLock: 'key' },
    responseKeys: { regionError: 'regionError', 'errors[]': 'keyError' },
  }),
  KVPessimisticRollback: command(
    'KVPessimisticRollback',
    kvrpcpb.PessimisticRollbackRequest,
    kvrpcpb.PessimisticRollbackResponse,
    {
      batch: 24,
      access: 'write',
      family: 'txn',
      requestKeys: { 'keys[]': 'key' },
      responseKeys: { regionError: 'regionError', 'errors[]': 'keyError' },
    },
  ),
  KvTxnHeartBeat: command('KvTxnHeartBeat', kvrpcpb.TxnHeartBeatRequest, kvrpcpb.TxnHeartBeatResponse, {
    batch: 26,
    access: 'write',
    family: 'txn',
    requestKeys: { primaryLock: 'key' },
    responseKeys: { regionError: 'regionError', error: 'keyError' },
  }),
  KvCheckTxnStatus: command('KvCheckTxnStatus', kvrpcpb.CheckTxnStatusRequest, kvrpcpb.CheckTxnStatusResponse, {
    batch: 25,
    access: 'write',
    family: 'txn',
    requestKeys: { primaryKey: 'key' },
    responseKeys: { regionError: 'regionError', error: 'keyError', lockInfo: 'lockInfo' },
  }),
  KvCheckSecondaryLocks: command(
    'KvCheckSecondaryLocks',
    kvrpcpb.CheckSecondaryLocksRequest,
    kvrpcpb.CheckSecondaryLocksResponse,
    {
      batch: 33,
      access: 'write',
      family: 'txn',
      requestKeys: { 'keys[]': 'key' },
      responseKeys: { regionError: 'regionError', error: 'keyError', 'locks[]': 'lockInfo' },
    },
  ),
  KvCommit: command('KvCommit', kvrpcpb.CommitRequest, kvrpcpb.CommitResponse, {
    batch: 4,
    access: 'write',
    family: 'txn',
    requestKeys: { 'keys[]': 'key', primaryKey: 'optionalKey' },
    responseKeys: { regionError: 'regionError', error: 'keyError' },
    hotRequest: txnCodecs.commitRequest,
    hotResponse: txnCodecs.commitResponse,
  }),
  KvImport: command('KvImport', kvrpcpb.ImportRequest, kvrpcpb.ImportResponse, {
    batch: 5,
    access: 'write',
    family: 'txn',
    requestKeys: { 'mutations[].key': 'key' },
    responseKeys: { regionError: 'regionError' },
  }),
  KvCleanup: command('KvCleanup', kvrpcpb.CleanupRequest, kvrpcpb.CleanupResponse, {
    batch: 6,
    access: 'write',
    family: 'txn',
    requestKeys: { key: 'key' },
    responseKeys: { regionError: 'regionError', error: 'keyError' },
  }),
  KvBatchGet: command('KvBatchGet', kvrpcpb.BatchGetRequest, kvrpcpb.BatchGetResponse, {
    batch: 7,
    access: 'read',
    family: 'txn',
    requestKeys: { 'keys[]': 'key' },
    responseKeys: { regionError: 'regionError', 'pairs[]': 'pair', error: 'keyError' },
    hotRequest: pairCodecs.batchGetRequest,
    hotResponse: pairCodecs.batchGetResponse,
  }),
  KvBatchRollback: command('KvBatchRollback', kvrpcpb.BatchRollbackRequest, kvrpcpb.BatchRollbackResponse, {
    batch: 8,
    access: 'write',
    family: 'txn',
    requestKeys: { 'keys[]': 'key' },
    responseKeys: { regionError: 'regionError', error: 'keyError' },
  }),
  KvScanLock: command('KvScanLock', kvrpcpb.ScanLockRequest, kvrpcpb.ScanLockResponse, {
    batch: 9,
    access: 'read',
    family: 'txn',
    requestKeys: { startKey: 'rangeStart', endKey: 'rangeEnd' },
    responseKeys: { regionError: 'regionError', error: 'keyError', 'locks[]': 'lockInfo' },
  }),
  KvResolveLock: command('KvResolveLock', kvrpcpb.ResolveLockRequest, kvrpcpb.ResolveLockResponse, {
    batch: 10,
    access: 'write',
    family: 'txn',
    requestKeys: { 'keys[]': 'key' },
    responseKeys: { regionError: 'regionError', error: 'keyError' },
  }),
  KvGC: command('KvGC', kvrpcpb.GCRequest, kvrpcpb.GCResponse, {
    batch: 11,
    access: 'write',
    family: 'txn',
    responseKeys: { regionError: 'regionError', error: 'keyError' },
  }),
  KvDeleteRange: command('KvDeleteRange', kvrpcpb.DeleteRangeRequest, kvrpcpb.DeleteRangeResponse, {
    batch: 12,
    access: 'write',
    family: 'txn',
    requestKeys: { startKey: 'rangeStart', endKey: 'rangeEnd' },
    responseKeys: { regionError: 'regionError' },
  }),
  KvPrepareFlashbackToVersion: command(
    'KvPrepareFlashbackToVersion',
    kvrpcpb.PrepareFlashbackToVersionRequest,
    kvrpcpb.PrepareFlashbackToVersionResponse,
    {
      batch: 36,
      access: 'write',
      family: 'txn',
      requestKeys: { startKey: 'rangeStart', endKey: 'rangeEnd' },
      responseKeys: { regionError: 'regionError' },
    },
  ),
  KvFlashbackToVersion: command(
    'KvFlashbackToVersion',
    kvrpcpb.FlashbackToVersionRequest,
    kvrpcpb.FlashbackToVersionResponse,
    {
      batch: 35,
      access: 'write',
      family: 'txn',
      requestKeys: { startKey: 'rangeStart', endKey: 'rangeEnd' },
      responseKeys: { regionError: 'regionError' },
    },
  ),
  KvFlush: command('KvFlush', kvrpcpb.FlushRequest, kvrpcpb.FlushResponse, {
    batch: 37,
    access: 'write',
    family: 'txn',
    requestKeys: { 'mutations[].key': 'key', primaryKey: 'optionalKey' },
    responseKeys: { regionError: 'regionError', 'errors[]': 'keyError' },
  }),
  KvBufferBatchGet: command('KvBufferBatchGet', kvrpcpb.BufferBatchGetRequest, kvrpcpb.BufferBatchGetResponse, {
    batch: 38,
    access: 'read',
    family: 'txn',
    requestKeys: { 'keys[]': 'key' },
    responseKeys: { regionError: 'regionError', error: 'keyError', 'pairs[]': 'pair' },
  }),
  RawGet: command('RawGet', kvrpcpb.RawGetRequest, kvrpcpb.RawGetResponse, {
    batch: 13,
    access: 'read',
    family: 'raw',
    requestKeys: { key: 'key' },
    responseKeys: { regionError: 'regionError' },
    hotRequest: rawCodecs.rawGetRequest,
    hotResponse: rawCodecs.rawGetResponse,
  }),
  RawBatchGet: command('RawBatchGet', kvrpcpb.RawBatchGetRequest, kvrpcpb.RawBatchGetResponse, {
    batch: 14,
    access: 'read',
    family: 'raw',
    requestKeys: { 'keys[]': 'key' },
    responseKeys: { regionError: 'regionError', 'pairs[]': 'pair' },
    hotRequest: rawCodecs.rawBatchGetRequest,
    hotResponse: pairCodecs.rawBatchGetResponse,
  }),
  RawPut: command('RawPut', kvrpcpb.RawPutRequest, kvrpcpb.RawPutResponse, {
    batch: 15,
    access: 'write',
    family: 'raw',
    requestKeys: { key: 'key' },
    responseKeys: { regionError: 'regionError' },
    hotRequest: rawCodecs.rawPutRequest,
    hotResponse: rawCodecs.rawPutResponse,
  }),
  RawBatchPut: command('RawBatchPut', kvrpcpb.RawBatchPutRequest, kvrpcpb.RawBatchPutResponse, {
    batch: 16,
    access: 'write',
    family: 'raw',
    requestKeys: { 'pairs[]': 'pair' },
    responseKeys: { regionError: 'regionError' },
    hotRequest: rawCodecs.rawBatchPutRequest,
  }),
  RawDelete: command('RawDelete', kvrpcpb.RawDeleteRequest, kvrpcpb.RawDeleteResponse, {
    batch: 17,
    access: 'write',
    family: 'raw',
    requestKeys: { key: 'key' },
    responseKeys: { regionError: 'regionError' },
    hotRequest: rawCodecs.rawDeleteRequest,
    hotResponse: rawCodecs.rawDeleteResponse,
  }),
  RawBatchDelete: command('RawBatchDelete', kvrpcpb.RawBatchDeleteRequest, kvrpcpb.RawBatchDeleteResponse, {
    batch: 18,
    access: 'write',
    family: 'raw',
    requestKeys: { 'keys[]': 'key' },
    responseKeys: { regionError: 'regionError' },
  }),
  RawScan: command('RawScan', kvrpcpb.RawScanRequest, kvrpcpb.RawScanResponse, {
    batch: 19,
    access: 'read',
    family: 'raw',
    requestKeys: { startKey: 'rangeStart', endKey: 'rangeEnd' },
    responseKeys: { regionError: 'regionError', 'kvs[]': 'pair' },
    hotRequest: pairCodecs.rawScanRequest,
    hotResponse: pairCodecs.rawScanResponse,
  }),
  RawDeleteRange: command('RawDeleteRange', kvrpcpb.RawDeleteRangeRequest, kvrpcpb.RawDeleteRangeResponse, {
    batch: 20,
    access: 'write',
    family: 'raw',
    requestKeys: { startKey: 'rangeStart', endKey: 'rangeEnd' },
    responseKeys: { regionError: 'regionError' },
  }),
  RawBatchScan: command('RawBatchScan', kvrpcpb.RawBatchScanRequest, kvrpcpb.RawBatchScanResponse, {
    batch: 21,
    access: 'read',
    family: 'raw',
    requestKeys: { 'ranges[].startKey': 'rangeStart', 'ranges[].endKey': 'rangeEnd' },
    responseKeys: { regionError: 'regionError', 'kvs[]': 'pair' },
  }),
  RawGetKeyTTL: command('RawGetKeyTTL', kvrpcpb.RawGetKeyTTLRequest, kvrpcpb.RawGetKeyTTLResponse, {
    access: 'read',
    family: 'raw',
    requestKeys: { key: 'key' },
    responseKeys: { regionError: 'regionError' },
  }),
  RawCompareAndSwap: command('RawCompareAndSwap', kvrpcpb.RawCASRequest, kvrpcpb.RawCASResponse, {
    access: 'write',
    family: 'raw',
    requestKeys: { key: 'key' },
    responseKeys: { regionError: 'regionError' },
  }),
  RawChecksum: command('RawChecksum', kvrpcpb.RawChecksumRequest, kvrpcpb.RawChecksumResponse, {
    access: 'read',
    family: 'raw',
    requestKeys: { 'ranges[].startKey': 'rangeStart', 'ranges[].endKey': 'rangeEnd' },
    responseKeys: { regionError: 'regionError' },
  }),
  UnsafeDestroyRange: command(
    'UnsafeDestroyRange',
    kvrpcpb.UnsafeDestroyRangeRequest,
    kvrpcpb.UnsafeDestroyRangeResponse,
    {
      access: 'write',
      family: 'store',
      requestKeys: { startKey: 'rangeStart', endKey: 'rangeEnd' },
      responseKeys: { regionError: 'regionError' },
    },
  ),
  RegisterLockObserver: command(
    'RegisterLockObserver',
    kvrpcpb.RegisterLockObserverRequest,
    kvrpcpb.RegisterLockObserverResponse,
    {
      access: 'write',
      family: 'store',
      regionError: false,
    },
  ),
  CheckLockObserver: command('CheckLockObserver', kvrpcpb.CheckLockObserverRequest, kvrpcpb.CheckLockObserverResponse, {
    access: 'read',
    family: 'store',
    regionError: false,
    responseKeys: { 'locks[]': 'lockInfo' },
  }),
  RemoveLockObserver: command(
    'RemoveLockObserver',
    kvrpcpb.RemoveLockObserverRequest,
    kvrpcpb.RemoveLockObserverResponse,
    {
      access: 'write',
      family: 'store',
      regionError: false,
    },
  ),
  PhysicalScanLock: command('PhysicalScanLock', kvrpcpb.PhysicalScanLockRequest, kvrpcpb.PhysicalScanLockResponse, {
    access: 'read',
    family: 'store',
    regionError: false,
    requestKeys: { startKey: 'key' },
    responseKeys: { 'locks[]': 'lockInfo' },
  }),
  Coprocessor: command('Coprocessor', coprocessor.Request, coprocessor.Response, {
    batch: 22,
    access: 'read',
    family: 'txn',
    requestKeys: {
      'ranges[].start': 'rangeStart',
      'ranges[].end': 'rangeEnd',
      'tasks[].ranges[].start': 'rangeStart',
      'tasks[].ranges[].end': 'rangeEnd',
      'tasks[].versionedRanges[].range.start': 'rangeStart',
      'tasks[].versionedRanges[].range.end': 'rangeEnd',
      'tableShardInfos[].shardInfos[].ranges[].start': 'opaque',
      'tableShardInfos[].shardInfos[].ranges[].end': 'opaque',
      'versionedRanges[].range.start': 'rangeStart',
      'versionedRanges[].range.end': 'rangeEnd',
    },
    responseKeys: {
      regionError: 'regionError',
      locked: 'lockInfo',
      'range.start': 'rangeStart',
      'range.end': 'rangeEnd',
      'batchResponses[].regionError': 'regionError',
      'batchResponses[].locked': 'lockInfo',
    },
  }),
  CoprocessorStream: command('CoprocessorStream', coprocessor.Request, coprocessor.Response, {
    kind: 'serverStream',
    access: 'read',
    family: 'txn',
    requestKeys: {
      'ranges[].start': 'rangeStart',
      'ranges[].end': 'rangeEnd',
      'tasks[].ranges[].start': 'rangeStart',
      'tasks[].ranges[].end': 'rangeEnd',
      'tasks[].versionedRanges[].range.start': 'rangeStart',
      'tasks[].versionedRanges[].range.end': 'rangeEnd',
      'tableShardInfos[].shardInfos[].ranges[].start': 'opaque',
      'tableShardInfos[].shardInfos[].ranges[].end': 'opaque',
      'versionedRanges[].range.start': 'rangeStart',
      'versionedRanges[].range.end': 'rangeEnd',
    },
    responseKeys: {
      regionError: 'regionError',
      locked: 'lockInfo',
      'range.start': 'rangeStart',
      'range.end': 'rangeEnd',
      'batchResponses[].regionError': 'regionError',
      'batchResponses[].locked': 'lockInfo',
    },
  }),
  BatchCoprocessor: command('BatchCoprocessor', coprocessor.BatchRequest, coprocessor.BatchResponse, {
    kind: 'serverStream',
    access: 'read',
    family: 'txn',
    regionError: false,
    requestKeys: {
      'regions[].ranges[].start': 'rangeStart',
      'regions[].ranges[].end': 'rangeEnd',
      'tableRegions[].regions[].ranges[].start': 'rangeStart',
      'tableRegions[].regions[].ranges[].end': 'rangeEnd',
      'tableShardInfos[].shardInfos[].ranges[].start': 'opaque',
      'tableShardInfos[].shardInfos[].ranges[].end': 'opaque',
    },
    responseKeys: {
      'retryRegions[]': 'region',
      'retryShards[].ranges[].start': 'opaque',
      'retryShards[].ranges[].end': 'opaque',
    },
  }),
  RawCoprocessor: command('RawCoprocessor', kvrpcpb.RawCoprocessorRequest, kvrpcpb.RawCoprocessorResponse, {
    batch: 34,
    access: 'read',
    family: 'raw',
    requestKeys: { 'ranges[].startKey': 'rangeStart', 'ranges[].endKey': 'rangeEnd' },
    responseKeys: { regionError: 'regionError' },
  }),
  SplitRegion: command('SplitRegion', kvrpcpb.SplitRegionRequest, kvrpcpb.SplitRegionResponse, {
    access: 'write',
    family: 'store',
    requestKeys: { splitKey: 'optionalKey', 'splitKeys[]': 'key' },
    responseKeys: {
      regionError: 'regionError',
      left: 'region',
      right: 'region',
      'regions[]': 'region',
      'errors[]': 'keyError',
    },
  }),
  ReadIndex: command('ReadIndex', kvrpcpb.ReadIndexRequest, kvrpcpb.ReadIndexResponse, {
    access: 'read',
    family: 'store',
    requestKeys: { 'ranges[].startKey': 'rangeStart', 'ranges[].endKey': 'rangeEnd' },
    responseKeys: { regionError: 'regionError', locked: 'lockInfo' },
  }),
  MvccGetByKey: command('MvccGetByKey', kvrpcpb.MvccGetByKeyRequest, kvrpcpb.MvccGetByKeyResponse, {
    access: 'read',
    family: 'txn',
    requestKeys: { key: 'key' },
    responseKeys: { regionError: 'regionError', info: 'mvccInfo' },
  }),
  MvccGetByStartTs: command('MvccGetByStartTs', kvrpcpb.MvccGetByStartTsRequest, kvrpcpb.MvccGetByStartTsResponse, {
    access: 'read',
    family: 'txn',
    responseKeys: { regionError: 'regionError', key: 'key', info: 'mvccInfo' },
  }),
  BatchCommands: command('BatchCommands', tikvpb.BatchCommandsRequest, tikvpb.BatchCommandsResponse, {
    kind: 'bidi',
    access: 'write',
    family: 'store',
    regionError: false,
  }),
  CheckLeader: command('CheckLeader', kvrpcpb.CheckLeaderRequest, kvrpcpb.CheckLeaderResponse, {
    access: 'read',
    family: 'store',
    regionError: false,
  }),
  GetStoreSafeTS: command('GetStoreSafeTS', kvrpcpb.StoreSafeTSRequest, kvrpcpb.StoreSafeTSResponse, {
    access: 'read',
    family: 'store',
    regionError: false,
    requestKeys: { 'keyRange.startKey': 'rangeStart', 'keyRange.endKey': 'rangeEnd' },
  }),
  GetLockWaitInfo: command('GetLockWaitInfo', kvrpcpb.GetLockWaitInfoRequest, kvrpcpb.GetLockWaitInfoResponse, {
    access: 'read',
    family: 'store',
    responseKeys: { regionError: 'regionError', 'entries[].key': 'key' },
  }),
  Compact: command('Compact', kvrpcpb.CompactRequest, kvrpcpb.CompactResponse, {
    access: 'write',
    family: 'store',
    regionError: false,
    requestKeys: { startKey: 'opaque' },
    responseKeys: { compactedStartKey: 'opaque', compactedEndKey: 'opaque' },
  }),
  GetLockWaitHistory: command(
    'GetLockWaitHistory',
    kvrpcpb.GetLockWaitHistoryRequest,
    kvrpcpb.GetLockWaitHistoryResponse,
    {
      access: 'read',
      family: 'store',
      responseKeys: { regionError: 'regionError', 'entries[].key': 'key' },
    },
  ),
  GetTiFlashSystemTable: command(
    'GetTiFlashSystemTable',
    kvrpcpb.TiFlashSystemTableRequest,
    kvrpcpb.TiFlashSystemTableResponse,
    {
      access: 'read',
      family: 'store',
      regionError: false,
    },
  ),
  GetHealthFeedback: command('GetHealthFeedback', kvrpcpb.GetHealthFeedbackRequest, kvrpcpb.GetHealthFeedbackResponse, {
    batch: 39,
    access: 'read',
    family: 'store',
    responseKeys: { regionError: 'regionError' },
  }),
  BroadcastTxnStatus: command(
    'BroadcastTxnStatus',
    kvrpcpb.BroadcastTxnStatusRequest,
    kvrpcpb.BroadcastTxnStatusResponse,
    {
      batch: 40,
      access: 'write',
      family: 'store',
      regionError: false,
    },
  ),
} as const;

/** An empty probe that exists only in batches. It has no unary RPC, keys or region. */
export const emptyCommand = command('Empty', tikvpb.BatchCommandsEmptyRequest, tikvpb.BatchCommandsEmptyResponse, {
  batch: 255,
  access: 'read',
  family: 'store',
  regionError: false,
});

const all: readonly AnyCommand[] = Object.values(commands);
const byPath: ReadonlyMap<string, AnyCommand> = new Map(all.map((each) => [each.path, each]));
// An array is faster than a map, and this lookup runs for every message of every batch.
const byBatchTag: readonly (AnyCommand | undefined)[] = [...all, emptyCommand].reduce<(AnyCommand | undefined)[]>(
  (table, each) => (each.batch === undefined ? table : table.with(each.batch, each)),
  Array.from({ length: 256 }),
);

/** Returns the command with this field number in the oneofs of BatchCommands, or `undefined` if there is none. */
export function commandByBatchTag(tag: number): AnyCommand | undefined {
  return byBatchTag[tag];
}

/** The command with this gRPC path, such as `/tikvpb.Tikv/RawGet`. */
export function commandByPath(path: string): AnyCommand | undefined {
  return byPath.get(path);
}
