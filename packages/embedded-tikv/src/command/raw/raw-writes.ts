import { WriteBatch } from '@tikv-client/engine';
import type { errorpb, kvrpcpb } from '@tikv-client/kvproto';
import type { CommandDone } from '../../region/region-command.js';
import { regionErrors } from '../../region/region-errors.js';
import { RegionPeer } from '../../region/region-peer.js';
import { compareKeys } from '../../region/region-range.js';
import type { Store } from '../../store/store.js';
import {
  checkBusy,
  checkKeySizes,
  checkRawKeys,
  checkRawRanges,
  rawFamily,
  ttlLengthsDiffer,
  ttlNotEnabled,
} from '../admission.js';
import { readRegion } from '../read-region.js';
import type { CommandHandler } from '../read-region.js';
import { byPanic, byRegion, otherRejection } from '../rejection.js';
import type { Rejection, Reject } from '../rejection.js';
import { rawEngineBound, rawEngineKey } from './raw-key.js';
import { pointGet } from './raw-reads.js';
import { encodeRawValue } from '../../store/raw-value.js';
import { noKeysPanic } from '../txn/request-panics.js';
import { rawWritePanic } from './raw-write-panic.js';
import { writeRaw } from './write-raw.js';

const empty = new Uint8Array();

interface WriteResponse {
  regionError: errorpb.Error | undefined;
  error: string;
}

export const rawPut: CommandHandler<kvrpcpb.RawPutRequest, kvrpcpb.RawPutResponse> = (store, request, done, reject) => {
  const { context, key, value, ttl, cf } = request;
  const prepared = prepare(store, context, [key], request.forCas, [ttl], cf, 'raw_put');
  if (typeof prepared !== 'string') return reject(prepared);
  const stored = encodeRawValue(store.options.mode, value, ttl, store.nowSeconds());
  const batch = new WriteBatch().put(rawEngineKey(store.options.mode, key), stored, prepared);
  write(store, context, batch, request.forCas ? [key] : undefined, { done, reject });
};

export const rawBatchPut: CommandHandler<kvrpcpb.RawBatchPutRequest, kvrpcpb.RawBatchPutResponse> = (
  store,
  request,
  done,
  reject,
) => {
  const { context, pairs, ttls, cf } = request;
  if (store.options.mode !== 'V1' && ttls.length > 1 && ttls.length !== pairs.length) return reject(ttlLengthsDiffer);
  const keys = pairs.map((pair) => pair.key);
  const prepared = prepare(store, context, keys, request.forCas, ttls, cf, 'raw_batch_put');
  if (typeof prepared !== 'string') return reject(prepared);
  const batch = new WriteBatch();
  const { mode } = store.options;
  const now = store.nowSeconds();
  for (const [i, { key, value }] of pairs.entries()) {
    const ttl = (ttls.length === 1 ? ttls[0] : ttls[i]) ?? 0n;
    batch.put(rawEngineKey(mode, key), encodeRawValue(mode, value, ttl, now), prepared);
  }
  write(store, context, batch, request.forCas ? keys : undefined, { done, reject });
};

export const rawDelete: CommandHandler<kvrpcpb.RawDeleteRequest, kvrpcpb.RawDeleteResponse> = (
  store,
  request,
  done,
  reject,
) => {
  const { context, key, cf, forCas } = request;
  const prepared = prepare(store, context, [key], forCas, [], cf, 'raw_delete');
  if (typeof prepared !== 'string') return reject(prepared);
  const batch = new WriteBatch().delete(rawEngineKey(store.options.mode, key), prepared);
  write(store, context, batch, forCas ? [key] : undefined, { done, reject });
};

export const rawBatchDelete: CommandHandler<kvrpcpb.RawBatchDeleteRequest, kvrpcpb.RawBatchDeleteResponse> = (
  store,
  request,
  done,
  reject,
) => {
  const { context, keys, cf, forCas } = request;
  const prepared = prepare(store, context, keys, forCas, [], cf, 'raw_batch_delete');
  if (typeof prepared !== 'string') return reject(prepared);
  const batch = new WriteBatch();
  for (const key of keys) batch.delete(rawEngineKey(store.options.mode, key), prepared);
  write(store, context, batch, forCas ? keys : undefined, { done, reject });
};

export const rawDeleteRange: CommandHandler<kvrpcpb.RawDeleteRangeRequest, kvrpcpb.RawDeleteRangeResponse> = (
  store,
  request,
  done,
  reject,
) => {
  const { context, startKey, endKey } = request;
  const { mode } = store.options;
  const rejection =
    checkRawRanges(mode, context, [{ startKey, endKey }], 'raw_delete_range') ?? checkKeySizes([startKey, endKey]);
  if (rejection !== undefined) return reject(rejection);
  const family = rawFamily(mode, request.cf);
  if (typeof family !== 'string') return reject(family);
  const batch = new WriteBatch().deleteRange(rawEngineBound(mode, startKey), rawEngineBound(mode, endKey), family);
  write(store, context, batch, undefined, { done, reject }, 'withoutTimestamp');
};

export const rawCompareAndSwap: CommandHandler<kvrpcpb.RawCASRequest, kvrpcpb.RawCASResponse> = (
  store,
  request,
  done,
  reject,
) => {
  const { context, key, cf, ttl, value } = request;
  const { mode } = store.options;
  const rejection = checkRawKeys(mode, context, [key], 'raw_compare_and_swap');
  if (rejection !== undefined) return reject(rejection);
  const family = rawFamily(mode, cf);
  if (typeof family !== 'string') return reject(family);
  if (mode === 'V1' && ttl !== 0n) return reject(ttlNotEnabled);
  const busy = checkBusy(store, context);
  if (busy !== undefined) return reject(busy);
  // Copy the bytes: they are views into the request's network buffer, and the command may have to wait.
  const ownKey = Buffer.from(key);
  const expected = request.previousNotExist ? undefined : Buffer.from(request.previousValue);
  const swapped = Buffer.from(value);
  store.latches.acquire([latchOf(ownKey)], (release) => {
    const rejectAndRelease: Reject = (rejection) => {
      release();
      reject(rejection);
    };
    const run = (peer: RegionPeer): void => {
      const unsynced = maxTsError(store, peer);
      if (unsynced !== undefined) return rejectAndRelease(byRegion(unsynced));
      const current = pointGet(store, peer, ownKey, cf);
      if (current !== undefined && 'by' in current) return rejectAndRelease(current);
      const respond = (succeed: boolean): void => {
        release();
        const previousValue = current === undefined ? empty : current.value;
        done({ regionError: undefined, error: '', succeed, previousNotExist: current === undefined, previousValue });
      };
      const matches =
        current === undefined
          ? expected === undefined
          : expected !== undefined && compareKeys(current.value, expected) === 0;
      if (!matches) return respond(false);
      const batch = new WriteBatch();
      const at = rawEngineKey(mode, ownKey);
      if (request.delete && store.options.release.hasCompareAndDelete) batch.delete(at, family);
      else batch.put(at, encodeRawValue(mode, swapped, ttl, store.nowSeconds()), family);
      const panic = byPanic(rawWritePanic(batch));
      if (panic !== undefined) return rejectAndRelease(panic);
      const written: CommandDone = (regionError) => {
        if (regionError === undefined) respond(true);
        else rejectAndRelease(byRegion(regionError));
      };
      writeRaw(store, peer, batch, written, release);
    };
    readRegion(store, context, run, rejectAndRelease);
  });
};

/** Runs the checks of a raw write that precede the region lookup. Returns the column family if they pass. */
function prepare(
  store: Store,
  context: kvrpcpb.Context | undefined,
  keys: readonly Uint8Array[],
  forCas: boolean,
  ttls: readonly bigint[],
  cf: string,
  command: string,
): string | Rejection {
  const { mode } = store.options;
  const wrongMode = checkRawKeys(mode, context, keys, forCas ? 'raw_atomic_store' : command);
  if (wrongMode !== undefined) return wrongMode;
  const family = rawFamily(mode, cf);
  // Batches and atomic writes check the column family first, and the other writes last.
  if (typeof family !== 'string' && (forCas || command.startsWith('raw_batch'))) return family;
  // Atomic writes take a different path through TiKV, which does not limit key size.
  const tooLong = forCas ? undefined : checkKeySizes(keys);
  return tooLong ?? (mode === 'V1' && ttls.some((ttl) => ttl !== 0n) ? ttlNotEnabled : family);
}

/** Under API v2 every raw write except a range deletion has a timestamp. */
type Stamp = 'timestamp' | 'withoutTimestamp';

interface Callbacks {
  readonly done: (response: WriteResponse) => void;
  readonly reject: Reject;
}

function write(
  store: Store,
  context: kvrpcpb.Context | undefined,
  batch: WriteBatch,
  latched: readonly Uint8Array[] | undefined,
  { done, reject }: Callbacks,
  stamp: Stamp = 'timestamp',
): void {
  const rejection = checkBusy(store, context) ?? byPanic((latched && noKeysPanic(latched)) ?? rawWritePanic(batch));
  if (rejection !== undefined) return reject(rejection);
  if (batch.operations.length === 0) return reject(otherRejection(store.options.release.emptyWriteError));
  const written: CommandDone = (regionError) => {
    if (regionError === undefined) done({ regionError: undefined, error: '' });
    else reject(byRegion(regionError));
  };
  if (latched === undefined) return propose(store, context, batch, 'regionFirst', written, stamp);
  store.latches.acquire(latched.map(latchOf), (release) => {
    const finish: CommandDone = (regionError) => {
      release();
      written(regionError);
    };
    propose(store, context, batch, 'storeFirst', finish, stamp, release);
  });
}

function propose(
  store: Store,
  context: kvrpcpb.Context | undefined,
  batch: WriteBatch,
  order: 'storeFirst' | 'regionFirst',
  done: CommandDone,
  stamp: Stamp,
  lost?: () => void,
): void {
  const found = store.locate(context, order);
  if (!(found instanceof RegionPeer)) return done(found);
  const unsynced = stamp === 'timestamp' ? maxTsError(store, found) : undefined;
  if (unsynced === undefined) writeRaw(store, found, batch, done, lost);
  else done(unsynced);
}

/** A raw write's timestamp must exceed all earlier reads, so a new leader must sync its `max_ts` first. */
function maxTsError(store: Store, peer: RegionPeer): errorpb.Error | undefined {
  if (store.options.mode !== 'V2' || store.txn.isMaxTsSynced(peer)) return undefined;
  return regionErrors.maxTimestampNotSynced(peer.region.id, 0n);
}

function latchOf(key: Uint8Array): string {
  return Buffer.from(key.buffer, key.byteOffset, key.length).toString('latin1');
}
