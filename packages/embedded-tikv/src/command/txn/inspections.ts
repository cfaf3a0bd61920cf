import { compareBytes } from '@tikv-client/codec';
import type { kvrpcpb } from '@tikv-client/kvproto';
import { mvccGetByKey, mvccGetByStartTs, scanLock } from '@tikv-client/percolator';
import { checkBusy } from '../admission.js';
import { readRegion } from '../read-region.js';
import type { CommandHandler } from '../read-region.js';
import { byKey, byPanic } from '../rejection.js';
import type { RegionPeer } from '../../region/region-peer.js';
import { raiseMaxTs } from './raise-max-ts.js';
import { scanLimitPanic } from './request-panics.js';
import { keyOutside, seekOutside, tryRead, viewOf } from './txn-request.js';

/** Handles `KvScanLock`: lists the locks in a range. */
export const kvScanLock: CommandHandler<kvrpcpb.ScanLockRequest, kvrpcpb.ScanLockResponse> = (
  store,
  request,
  done,
  reject,
) => {
  const { context, maxVersion, startKey, endKey } = request;
  const { guarded } = store.txn;
  const rejection =
    checkBusy(store, context) ??
    raiseMaxTs(store, 'KvScanLock', maxVersion, context) ??
    (guarded.isEmpty ? undefined : byKey(guarded.lockedInRange(startKey, endKey, maxVersion)));
  if (rejection !== undefined) return reject(rejection);
  readRegion(
    store,
    context,
    (peer) => {
      const tooMany = scanLimitPanic(request.limit);
      const { scansMemoryLocks } = store.options.release;
      const isReversed = endKey.length > 0 && compareBytes(startKey, endKey) > 0;
      const beyond =
        (startKey.length === 0 ? undefined : seekOutside(peer, startKey)) ??
        (isReversed && scansMemoryLocks ? byPanic('assertion failed: end_key >= start_key') : undefined) ??
        // TiKV allocates memory for `limit` results only once it has found a lock, so a huge limit is harmless in a
        // region without locks.
        (tooMany !== undefined && peer.data.countKeys({}, 'lock') > 0 ? byPanic(tooMany) : undefined);
      const view = scansMemoryLocks ? viewOf(store, peer) : { reader: peer.data };
      if (beyond === undefined) tryRead(() => scanLock(view, request), done, reject);
      else reject(beyond);
    },
    reject,
  );
};

export const kvMvccGetByKey: CommandHandler<kvrpcpb.MvccGetByKeyRequest, kvrpcpb.MvccGetByKeyResponse> = (
  store,
  request,
  done,
  reject,
) => {
  const busy = checkBusy(store, request.context);
  if (busy !== undefined) return reject(busy);
  readRegion(
    store,
    request.context,
    (peer) => {
      const outside = keyOutside(peer, request.key);
      if (outside === undefined) tryRead(() => mvccGetByKey(viewOf(store, peer), request), done, reject);
      else reject(outside);
    },
    reject,
  );
};

export const kvMvccGetByStartTs: CommandHandler<kvrpcpb.MvccGetByStartTsRequest, kvrpcpb.MvccGetByStartTsResponse> = (
  store,
  request,
  done,
  reject,
) => {
  const busy = checkBusy(store, request.context);
  if (busy !== undefined) return reject(busy);
  const run = (peer: RegionPeer): void => tryRead(() => mvccGetByStartTs(viewOf(store, peer), request), done, reject);
  readRegion(store, request.context, run, reject);
};
