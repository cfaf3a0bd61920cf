import { kvrpcpb } from '@tikv-client/kvproto';
import { batchGet, bufferBatchGet, bufferReadPanic, get, scan } from '@tikv-client/percolator';
import type { MvccView } from '@tikv-client/percolator';
import type { Store } from '../../store/store.js';
import { checkBusy } from '../admission.js';
import { readRegion } from '../read-region.js';
import type { CommandHandler } from '../read-region.js';
import { byKey, byPanic } from '../rejection.js';
import type { Rejection, Reject } from '../rejection.js';
import { scanLimitPanic } from './request-panics.js';
import {
  guardedConflict,
  keyOutside,
  keysOutside,
  raiseForRead,
  rangeOutside,
  checkMode,
  replicaQuery,
  scopeOf,
  seekOutside,
  tryRead,
  viewOf,
} from './txn-request.js';

export const kvGet: CommandHandler<kvrpcpb.GetRequest, kvrpcpb.GetResponse> = (store, request, done, reject) => {
  const { context, key, version } = request;
  const rejection =
    checkMode(store, context, { keys: [key] }, 'get') ??
    checkBusy(store, context) ??
    raiseForRead(store, 'KvGet', version, context) ??
    (store.txn.guarded.isEmpty ? undefined : guardedConflict(store, context, [key], version));
  if (rejection !== undefined) return reject(rejection);
  readRegion(
    store,
    context,
    (peer) => {
      // An RC read skips the lock lookup, and starts with a seek in the write column family.
      const isSeek = context?.isolationLevel === kvrpcpb.IsolationLevel.RC;
      const outside = isSeek ? seekOutside(peer, key) : keyOutside(peer, key);
      if (outside === undefined) tryRead(() => get(viewOf(store, peer), asDecoded(store, request)), done, reject);
      else reject(outside);
    },
    reject,
    replicaQuery(context, version, (locks, scope) => locks.conflict([key], scope)),
  );
};

export const kvBatchGet: CommandHandler<kvrpcpb.BatchGetRequest, kvrpcpb.BatchGetResponse> = (
  store,
  request,
  done,
  reject,
) => readKeys(store, request, 'KvBatchGet', (view) => batchGet(view, asDecoded(store, request)), done, reject);

export const kvBufferBatchGet: CommandHandler<kvrpcpb.BufferBatchGetRequest, kvrpcpb.BufferBatchGetResponse> = (
  store,
  request,
  done,
  reject,
) => {
  const read = (view: MvccView): kvrpcpb.BufferBatchGetResponse | Rejection =>
    byPanic(bufferReadPanic(view, request)) ?? bufferBatchGet(view, request);
  readKeys(
    store,
    request,
    'KvBufferBatchGet',
    read,
    (result) => ('by' in result ? reject(result) : done(result)),
    reject,
  );
};

/** Returns the request as the imitated version would decode it: older versions drop `need_commit_ts`. */
function asDecoded<Req extends { readonly needCommitTs: boolean }>(store: Store, request: Req): Req {
  return request.needCommitTs && !store.options.release.returnsCommitTs ? { ...request, needCommitTs: false } : request;
}

function readKeys<Res>(
  store: Store,
  request: Pick<kvrpcpb.BatchGetRequest, 'context' | 'keys' | 'version'>,
  command: 'KvBatchGet' | 'KvBufferBatchGet',
  read: (view: MvccView) => Res,
  done: (reply: Res) => void,
  reject: Reject,
): void {
  const { context, keys, version } = request;
  const rejection =
    checkMode(store, context, { keys }, command === 'KvBatchGet' ? 'batch_get' : 'buffer_batch_get') ??
    checkBusy(store, context) ??
    raiseForRead(store, command, version, context) ??
    guardedConflict(store, context, keys, version);
  if (rejection !== undefined) return reject(rejection);
  readRegion(
    store,
    context,
    (peer) => {
      const outside = keysOutside(peer, keys);
      if (outside === undefined) tryRead(() => read(viewOf(store, peer)), done, reject);
      else reject(outside);
    },
    reject,
    replicaQuery(context, version, (locks, scope) => locks.conflict(keys, scope)),
  );
}

export const kvScan: CommandHandler<kvrpcpb.ScanRequest, kvrpcpb.ScanResponse> = (store, request, done, reject) => {
  const { context, version, reverse } = request;
  const [lower, upper] = reverse ? [request.endKey, request.startKey] : [request.startKey, request.endKey];
  const { guarded, options } = store.txn;
  const rejection =
    checkMode(store, context, { start: request.startKey, end: request.endKey }, 'scan') ??
    checkBusy(store, context) ??
    raiseForRead(store, 'KvScan', version, context) ??
    (guarded.isEmpty || options.seededBugs.guardedLocksIgnored === true
      ? undefined
      : byKey(guarded.conflictInRange(lower, upper, scopeOf(context, version))));
  if (rejection !== undefined) return reject(rejection);
  readRegion(
    store,
    context,
    (peer) => {
      const outside =
        rangeOutside(peer, request) ??
        byPanic(scanLimitPanic(request.limit)) ??
        // Check that the scan's first seek is inside the region. With a limit of 0 there is no seek. An empty start key
        // counts as the lowest key, even in a reverse scan.
        (request.limit > 0 && (reverse || request.startKey.length > 0)
          ? seekOutside(peer, request.startKey)
          : undefined);
      if (outside === undefined) tryRead(() => scan(viewOf(store, peer), request), done, reject);
      else reject(outside);
    },
    reject,
    replicaQuery(context, version, (locks, scope) => locks.conflictInRange(lower, upper, scope)),
  );
};
