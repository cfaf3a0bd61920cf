import { kvrpcpb } from '@tikv-client/kvproto';
import { tombstoneFamily } from '../../region/region-command.js';
import { keyNotInRegionText, regionErrors } from '../../region/region-errors.js';
import type { RegionPeer } from '../../region/region-peer.js';
import { compareKeys, containsKey, containsSeek, higherStart, lowerEnd } from '../../region/region-range.js';
import type { Store } from '../../store/store.js';
import { checkBusy, checkRawKeys, checkRawRanges, rawFamily } from '../admission.js';
import { rawReplicaQuery, readRegion } from '../read-region.js';
import type { CommandHandler } from '../read-region.js';
import { byPanic, byRegion, byStorage, errorPair, otherRejection } from '../rejection.js';
import type { Rejection } from '../rejection.js';
import { crc64 } from './crc64.js';
import { rawEngineBound, rawEngineKey, rawUserKey } from './raw-key.js';
import { decodeRawValue } from '../../store/raw-value.js';
import type { RawValue } from '../../store/raw-value.js';

const empty = new Uint8Array();

export const rawGet: CommandHandler<kvrpcpb.RawGetRequest, kvrpcpb.RawGetResponse> = (store, request, done, reject) => {
  const { context, key, cf } = request;
  const rejection = checkRawKeys(store.options.mode, context, [key], 'raw_get') ?? checkBusy(store, context);
  if (rejection !== undefined) return reject(rejection);
  const run = (peer: RegionPeer): void => {
    const found = pointGet(store, peer, key, cf);
    if (found === undefined) done({ regionError: undefined, error: '', value: empty, notFound: true });
    else if ('by' in found) reject(found);
    else done({ regionError: undefined, error: '', value: found.value, notFound: false });
  };
  readRegion(store, context, run, reject, rawReplicaQuery);
};

export const rawGetKeyTtl: CommandHandler<kvrpcpb.RawGetKeyTTLRequest, kvrpcpb.RawGetKeyTTLResponse> = (
  store,
  request,
  done,
  reject,
) => {
  const { context, key, cf } = request;
  const rejection =
    checkRawKeys(store.options.mode, context, [key], 'raw_get_key_ttl') ??
    (store.options.mode === 'V1' ? byPanic('get ttl on non-ttl store (ttl is not enabled)') : undefined) ??
    checkBusy(store, context);
  if (rejection !== undefined) return reject(rejection);
  const run = (peer: RegionPeer): void => {
    const found = pointGet(store, peer, key, cf);
    if (found !== undefined && 'by' in found) return reject(found);
    const expiresAt = found?.expiresAt ?? 0n;
    const ttl = expiresAt === 0n ? 0n : expiresAt - BigInt(store.nowSeconds());
    done({ regionError: undefined, error: '', ttl, notFound: found === undefined && !isDeleted(store, peer, key) });
  };
  readRegion(store, context, run, reject, rawReplicaQuery);
};

/** Whether a key's newest version is a tombstone of API v2. RawGetKeyTTL takes it for a value without expiry. */
function isDeleted(store: Store, { data }: RegionPeer, key: Uint8Array): boolean {
  const stored = rawEngineKey(store.options.mode, key);
  return data.get(stored, tombstoneFamily) !== undefined && data.get(stored, 'default') === undefined;
}

export const rawBatchGet: CommandHandler<kvrpcpb.RawBatchGetRequest, kvrpcpb.RawBatchGetResponse> = (
  store,
  request,
  done,
  reject,
) => {
  const { context, keys, cf } = request;
  const rejection = checkRawKeys(store.options.mode, context, keys, 'raw_batch_get') ?? checkBusy(store, context);
  if (rejection !== undefined) return reject(rejection);
  const run = (peer: RegionPeer): void => {
    const family = rawFamily(store.options.mode, cf);
    if (typeof family !== 'string') return reject(family);
    const pairs: kvrpcpb.KvPair[] = [];
    for (const key of keys) {
      const found = pointGet(store, peer, key, cf);
      if (found !== undefined) pairs.push('by' in found ? errorPair(found) : pair(key, found.value));
    }
    done({ regionError: undefined, pairs });
  };
  readRegion(store, context, run, reject, rawReplicaQuery);
};

export const rawScan: CommandHandler<kvrpcpb.RawScanRequest, kvrpcpb.RawScanResponse> = (
  store,
  request,
  done,
  reject,
) => {
  const { context, startKey, endKey, limit, keyOnly, reverse } = request;
  const rejection =
    checkRawRanges(store.options.mode, context, [{ startKey, endKey }], 'raw_scan') ?? checkBusy(store, context);
  if (rejection !== undefined) return reject(rejection);
  const run = (peer: RegionPeer): void => {
    const family = rawFamily(store.options.mode, request.cf);
    if (typeof family !== 'string') return reject(family);
    const kvs: kvrpcpb.KvPair[] = [];
    const outside = scanInto(kvs, store, peer, { family, startKey, endKey, limit, keyOnly, reverse });
    if (outside === undefined) done({ regionError: undefined, kvs });
    else reject(outside);
  };
  readRegion(store, context, run, reject, rawReplicaQuery);
};

export const rawBatchScan: CommandHandler<kvrpcpb.RawBatchScanRequest, kvrpcpb.RawBatchScanResponse> = (
  store,
  request,
  done,
  reject,
) => {
  const { context, ranges, eachLimit, keyOnly, reverse } = request;
  const rejection = checkRawRanges(store.options.mode, context, ranges, 'raw_batch_scan') ?? checkBusy(store, context);
  if (rejection !== undefined) return reject(rejection);
  const run = (peer: RegionPeer): void => {
    const family = rawFamily(store.options.mode, request.cf);
    if (typeof family !== 'string') return reject(family);
    if (areInverted(ranges, reverse)) return reject(otherRejection('Invalid KeyRanges'));
    const kvs: kvrpcpb.KvPair[] = [];
    for (const [i, range] of ranges.entries()) {
      const { startKey } = range;
      const endKey = range.endKey.length === 0 ? (ranges[i + 1]?.startKey ?? empty) : range.endKey;
      const outside = scanInto(kvs, store, peer, { family, startKey, endKey, limit: eachLimit, keyOnly, reverse });
      if (outside !== undefined) return reject(outside);
    }
    done({ regionError: undefined, kvs });
  };
  readRegion(store, context, run, reject, rawReplicaQuery);
};

export const rawChecksum: CommandHandler<kvrpcpb.RawChecksumRequest, kvrpcpb.RawChecksumResponse> = (
  store,
  request,
  done,
  reject,
) => {
  const { context, ranges, algorithm } = request;
  const rejection =
    (algorithm === kvrpcpb.ChecksumAlgorithm.Crc64_Xor
      ? undefined
      : otherRejection(`unknown checksum algorithm ${String(algorithm)}`)) ??
    checkRawRanges(store.options.mode, context, ranges, 'raw_checksum') ??
    checkBusy(store, context);
  if (rejection !== undefined) return reject(rejection);
  const run = (peer: RegionPeer): void => {
    let checksum = 0n;
    let totalKvs = 0;
    let totalBytes = 0;
    for (const { startKey, endKey } of ranges) {
      const scan = { family: 'default', startKey, endKey, limit: Infinity, reverse: false };
      const outside = eachLive(store, peer, scan, (key, value) => {
        checksum ^= crc64(key, value);
        totalKvs += 1;
        totalBytes += key.length + value.length;
      });
      if (outside !== undefined) return reject(outside);
    }
    done({ regionError: undefined, error: '', checksum, totalKvs: BigInt(totalKvs), totalBytes: BigInt(totalBytes) });
  };
  readRegion(store, context, run, reject, rawReplicaQuery);
};

/**
 * The value of a key, or undefined if it is missing or expired. A key outside the region gives a string error under API
 * v1. Under API v2 it gives a region error, because keys have versions there and TiKV's read starts with a seek.
 */
export function pointGet(
  store: Store,
  peer: RegionPeer,
  key: Uint8Array,
  cf: string,
): RawValue | Rejection | undefined {
  const family = rawFamily(store.options.mode, cf);
  if (typeof family !== 'string') return family;
  const { mode } = store.options;
  const at = mode === 'V2' ? rawEngineKey(mode, key) : key;
  if (!containsKey(peer.readable, at)) {
    if (mode === 'V2') return byRegion(regionErrors.keyNotInRegion(at, peer.region));
    const display = keyNotInRegionText(at, peer.region);
    return byStorage({ display, debug: `Error(Engine(Error(Request(message: "${display}"))))` });
  }
  const stored = peer.data.get(at, family);
  return stored === undefined ? undefined : decodeRawValue(mode, stored, store.nowSeconds());
}

interface RegionScan {
  readonly family: string;
  readonly startKey: Uint8Array;
  readonly endKey: Uint8Array;
  readonly limit: number;
  readonly reverse: boolean;
}

/** Visits the unexpired pairs from `startKey` on, clipped to the region. Rejects a start key outside the region. */
function eachLive(
  store: Store,
  peer: RegionPeer,
  scan: RegionScan,
  visit: (key: Uint8Array, value: Uint8Array) => void,
): Rejection | undefined {
  const { reverse, family } = scan;
  const { mode } = store.options;
  const startKey = rawEngineBound(mode, scan.startKey);
  const endKey = rawEngineBound(mode, scan.endKey);
  let left = scan.limit;
  if (left === 0) return undefined;
  if (!containsSeek(peer.readable, startKey)) return byRegion(regionErrors.keyNotInRegion(startKey, peer.region));
  // In a reverse scan `startKey` is the upper bound, and an empty one sorts below all keys.
  if (reverse && startKey.length === 0) return undefined;
  const range = reverse
    ? { start: higherStart(endKey, peer.readable.startKey), end: startKey }
    : { start: startKey, end: lowerEnd(endKey, peer.readable.endKey) };
  const now = store.nowSeconds();
  peer.data.iterate({ ...range, family, reverse }, (key, stored) => {
    const live = decodeRawValue(mode, stored, now);
    if (live === undefined) return true;
    visit(rawUserKey(mode, key), live.value);
    left -= 1;
    return left > 0;
  });
  return undefined;
}

function scanInto(
  kvs: kvrpcpb.KvPair[],
  store: Store,
  peer: RegionPeer,
  scan: RegionScan & { readonly keyOnly: boolean },
): Rejection | undefined {
  return eachLive(store, peer, scan, (key, value) => {
    kvs.push(pair(key, scan.keyOnly ? empty : value));
  });
}

/**
 * Whether any range of a batch scan is empty or reversed, as TiKV checks it. An empty end means the next range's start.
 */
function areInverted(ranges: readonly kvrpcpb.KeyRange[], reverse: boolean): boolean {
  return ranges.some(({ startKey, endKey }, i) => {
    const end = endKey.length === 0 ? (ranges[i + 1]?.startKey ?? empty) : endKey;
    if (end.length === 0) return false;
    const order = compareKeys(startKey, end);
    return reverse ? order <= 0 : order >= 0;
  });
}

function pair(key: Uint8Array, value: Uint8Array): kvrpcpb.KvPair {
  return { error: undefined, key, value, commitTs: 0n };
}
