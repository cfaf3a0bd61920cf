import { encodeBytes } from '@tikv-client/codec';
import type { kvrpcpb } from '@tikv-client/kvproto';
import { regionErrors } from '../region/region-errors.js';
import { hexKey } from '../region/region-range.js';
import type { StorageMode } from '../store/storage-mode.js';
import type { Store } from '../store/store.js';
import { byPanic, byRegion, byStorage } from './rejection.js';
import type { Rejection } from './rejection.js';

/** API version names, indexed by `Context.api_version`. */
const requestVersions = ['V1', 'V1ttl', 'V2'] as const;

/** The kind of data that a key holds under API v2 (TiKV's "key mode"), which the key's first byte determines. */
type KeyOwner = 'raw' | 'txn' | 'tidb' | 'nobody';

function ownerOf(key: Uint8Array): KeyOwner {
  switch (key[0]) {
    case 0x72: // r
      return 'raw';
    case 0x78: // x
      return 'txn';
    case 0x6d: // m
    case 0x74: // t
      return 'tidb';
    default:
      return 'nobody';
  }
}

/**
 * A range has its start key's mode, provided that both bounds are set and the end stays in that mode: it has the same
 * first byte as the start, or is exactly the following byte (such as `s` for `r`).
 */
function rangeOwnerOf(start: Uint8Array, end: Uint8Array): KeyOwner {
  const [from] = start;
  const [to] = end;
  if (from === undefined || to === undefined) return 'nobody';
  return from === to || (end.length === 1 && to === from + 1) ? ownerOf(start) : 'nobody';
}

/** Checks that the store accepts raw requests of this API version. The error names both versions. */
function checkRawApiVersion(mode: StorageMode, requestVersion: number, command: string): Rejection | undefined {
  const accepted = mode === 'V2' ? 2 : 0;
  return requestVersion === accepted ? undefined : versionNotMatched(mode, requestVersion, command);
}

/** On an API v2 store a raw key starts with `r`. The empty key has no mode at all. */
function checkRawKeyMode(mode: StorageMode, key: Uint8Array, command: string): Rejection | undefined {
  return mode !== 'V2' || ownerOf(key) === 'raw' ? undefined : invalidKeyMode(mode, key, command);
}

/**
 * On an API v2 store, a raw range needs both bounds. Each must start with `r`, but the end may also be exactly `s`. The
 * bounds of a reverse scan are checked in request order, so it cannot start at `s`.
 */
function checkRawRangeMode(
  mode: StorageMode,
  start: Uint8Array,
  end: Uint8Array,
  command: string,
): Rejection | undefined {
  return mode !== 'V2' || rangeOwnerOf(start, end) === 'raw' ? undefined : invalidRangeMode(mode, start, end, command);
}

/** Checks that the store accepts a raw command of this API version on these keys. */
export function checkRawKeys(
  mode: StorageMode,
  context: kvrpcpb.Context | undefined,
  keys: readonly Uint8Array[],
  command: string,
): Rejection | undefined {
  const version = checkRawApiVersion(mode, context?.apiVersion ?? 0, command);
  if (version !== undefined || mode !== 'V2') return version;
  return firstRejection(keys, (key) => checkRawKeyMode(mode, key, command));
}

/** Checks that the store accepts a raw command of this API version on these ranges. */
export function checkRawRanges(
  mode: StorageMode,
  context: kvrpcpb.Context | undefined,
  ranges: readonly Pick<kvrpcpb.KeyRange, 'startKey' | 'endKey'>[],
  command: string,
): Rejection | undefined {
  const version = checkRawApiVersion(mode, context?.apiVersion ?? 0, command);
  if (version !== undefined || mode !== 'V2') return version;
  return firstRejection(ranges, ({ startKey, endKey }) => checkRawRangeMode(mode, startKey, endKey, command));
}

function firstRejection<T>(all: readonly T[], check: (one: T) => Rejection | undefined): Rejection | undefined {
  for (const one of all) {
    const rejection = check(one);
    if (rejection !== undefined) return rejection;
  }
  return undefined;
}

/** The keys of a transactional command, or its range as given in the request. */
export type TxnTarget =
  | { readonly keys: readonly Uint8Array[] }
  | { readonly start: Uint8Array; readonly end: Uint8Array };

/**
 * Checks that the store accepts a transactional command of this API version on these user keys. `command` is TiKV's
 * name, such as `prewrite`.
 *
 * - An API v1 store accepts v1 requests, unless it has TTL enabled, in which case it accepts none.
 * - An API v2 store accepts TiDB's keys (`m`, `t`) in v1 requests, and transactional keys (`x`) in v2 requests.
 *
 * Call it for get, batch get, buffer batch get, scan, prewrite, flush, pessimistic lock and delete range. Other
 * commands are not checked.
 */
export function checkTxnKeyMode(
  mode: StorageMode,
  requestVersion: number,
  target: TxnTarget,
  command: string,
): Rejection | undefined {
  if (mode === 'V1' && requestVersion === 0) return undefined;
  if (mode !== 'V2' || (requestVersion !== 0 && requestVersion !== 2)) {
    return versionNotMatched(mode, requestVersion, command);
  }
  const wanted = requestVersion === 2 ? 'txn' : 'tidb';
  if ('keys' in target) {
    const mismatched = target.keys.find((key) => ownerOf(key) !== wanted);
    return mismatched === undefined ? undefined : invalidKeyMode(mode, encodeBytes(mismatched), command);
  }
  // TiKV checks the encoded bounds. Encoding makes a one-byte end nine bytes long, so the exception for an end that is
  // exactly the following byte (`y` for `x`) never applies.
  const start = encodedBound(target.start);
  const end = encodedBound(target.end);
  return rangeOwnerOf(start, end) === wanted ? undefined : invalidRangeMode(mode, start, end, command);
}

function encodedBound(key: Uint8Array): Uint8Array {
  return key.length === 0 ? key : encodeBytes(key);
}

function versionNotMatched(mode: StorageMode, requestVersion: number, command: string): Rejection {
  const request = requestVersions[requestVersion] ?? String(requestVersion);
  return byStorage({
    display: `Api version in request does not match with TiKV storage, cmd: ${command}, storage: ${mode}, request: ${request}`,
    debug: `Error(ApiVersionNotMatched { cmd: ${command}, storage_api_version: ${mode}, req_api_version: ${request} })`,
  });
}

function invalidKeyMode(mode: StorageMode, key: Uint8Array, command: string): Rejection {
  return byStorage({
    display: `Key mode mismatched with the request mode, cmd: ${command}, storage: ${mode}, key: ${hexKey(key)}`,
    debug: `Error(InvalidKeyMode { cmd: ${command}, storage_api_version: ${mode}, key: "${hexKey(key)}" })`,
  });
}

function invalidRangeMode(mode: StorageMode, start: Uint8Array, end: Uint8Array, command: string): Rejection {
  const range = `(${boundText(start)}, ${boundText(end)})`;
  return byStorage({
    display: `Key mode mismatched with the request mode, cmd: ${command}, storage: ${mode}, range: ${range}`,
    debug: `Error(InvalidKeyRangeMode { cmd: ${command}, storage_api_version: ${mode}, range: ${range} })`,
  });
}

function boundText(bound: Uint8Array): string {
  return bound.length === 0 ? 'None' : `Some("${hexKey(bound)}")`;
}

/** The column family that a request names, or a rejection if it is unknown. API v2 rejects any explicit name. */
export function rawFamily(mode: StorageMode, cf: string): string | Rejection {
  if (mode === 'V2') {
    if (cf === '') return 'default';
    return byStorage({ display: `cf is deprecated in API V2, cf name: ${cf}`, debug: `Error(CfDeprecated("${cf}"))` });
  }
  if (cf === '') return 'default';
  if (cf === 'default' || cf === 'lock' || cf === 'write') return cf;
  return byStorage({ display: `invalid cf name: ${cf}`, debug: `Error(InvalidCf("${cf}"))` });
}

/** Longest key in bytes (`storage.max-key-size`). For a transactional key, it limits the encoded form. */
export const maxKeyBytes = 8 * 1024;

export function checkKeySizes(keys: readonly Uint8Array[]): Rejection | undefined {
  const key = keys.find(({ length }) => length > maxKeyBytes);
  if (key === undefined) return undefined;
  return byStorage({
    display: `max key size exceeded, size: ${key.length}, limit: ${maxKeyBytes}`,
    debug: `Error(KeyTooLarge { size: ${key.length}, limit: ${maxKeyBytes} })`,
  });
}

export const ttlNotEnabled = byStorage({
  display: 'ttl is not enabled, but get put request with ttl',
  debug: 'Error(TtlNotEnabled)',
});

export const ttlLengthsDiffer = byStorage({
  display: 'The length of ttls does not equal to the length of pairs',
  debug: 'Error(TtlLenNotEqualsToPairs)',
});

const maxPriority = 16n;

/** Rejects a request that the store is too busy to serve in time, or whose priority is out of range. */
export function checkBusy(store: Store, context: kvrpcpb.Context | undefined): Rejection | undefined {
  const { slowMs, isBusy } = store;
  if (isBusy) return byRegion(regionErrors.serverIsBusy('scheduler is busy'));
  const priority = context?.resourceControlContext?.overridePriority;
  if (
    priority !== undefined &&
    BigInt.asUintN(32, priority) > maxPriority &&
    store.options.release.readsOverridePriority
  ) {
    return byPanic(`override_priority ${priority} is above ${maxPriority}`);
  }
  if (slowMs === 0 || context === undefined) return undefined;
  if (context.maxExecutionDurationMs > 0n && context.maxExecutionDurationMs <= BigInt(Math.floor(slowMs))) {
    return byRegion(regionErrors.serverIsBusy('deadline is exceeded', { message: 'Deadline is exceeded' }));
  }
  if (store.options.release.checksBusyThreshold && context.busyThresholdMs > 0 && context.busyThresholdMs < slowMs) {
    const estimatedWaitMs = Math.ceil(slowMs);
    return byRegion(regionErrors.serverIsBusy('estimated wait time exceeds threshold', { estimatedWaitMs }));
  }
  return undefined;
}
