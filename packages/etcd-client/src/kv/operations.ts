import { etcdserverpb } from '@tikv-client/etcd-proto';
import type { Bytes } from '../arguments/bytes.js';
import { toBytes } from '../arguments/bytes.js';
import { checkInt64, checkLeaseId } from '../arguments/check-options.js';
import type { KeyOrRange } from '../arguments/key-range.js';
import { toRange } from '../arguments/key-range.js';
import { InvalidArgumentError } from '@tikv-client/errors';
import type { KeyValue } from './key-value.js';

/** Options of a range read. */
export interface RangeOptions {
  /** The maximum number of keys to return. The result's `count` is the total. */
  readonly limit?: number | undefined;
  /** The revision to read at. @default the current revision */
  readonly revision?: bigint | undefined;
  /**
   * Whether a member may respond from its local state. The result may be stale, but the read needs no leader.
   * @default false
   */
  readonly serializable?: boolean | undefined;
  /** Whether to omit the values. */
  readonly keysOnly?: boolean | undefined;
  /** Whether to return only `count`. */
  readonly countOnly?: boolean | undefined;
  /** The field to sort by. @default 'key' */
  readonly sortBy?: keyof typeof sortTargets | undefined;
  /** Whether to sort in descending order. */
  readonly descending?: boolean | undefined;
  /** The lowest `modRevision` of the keys to return. */
  readonly minModRevision?: bigint | undefined;
  /** The highest `modRevision` of the keys to return. */
  readonly maxModRevision?: bigint | undefined;
  /** The lowest `createRevision` of the keys to return. */
  readonly minCreateRevision?: bigint | undefined;
  /** The highest `createRevision` of the keys to return. */
  readonly maxCreateRevision?: bigint | undefined;
}

/** Options of a put. */
export interface PutOptions {
  /** The ID of the lease to attach. The key is deleted when the lease expires or is revoked. */
  readonly lease?: bigint | undefined;
  /** Whether to return the previous key-value pair. */
  readonly previous?: boolean | undefined;
  /** Whether to keep the key's current lease. It cannot be combined with `lease`. */
  readonly keepLease?: boolean | undefined;
  /**
   * Whether to keep the key's current value, for example to change only its lease. The key must exist, and the `value`
   * argument must be empty.
   */
  readonly ignoreValue?: boolean | undefined;
}

/** Options of a delete. */
export interface DeleteOptions {
  /** Whether to return the deleted key-value pairs. */
  readonly previous?: boolean | undefined;
}

/** The result of a range read. */
export interface RangeResult {
  /** The keys and their values. */
  readonly kvs: KeyValue[];
  /** The total number of keys in the range, regardless of `limit`. */
  readonly count: bigint;
  /** Whether `limit` left out some keys. */
  readonly more: boolean;
  /** The store's revision at the time of the read. Watch from the next revision to miss no change. */
  readonly revision: bigint;
}

/** The result of a put. */
export interface PutResult {
  /** The revision of the write. */
  readonly revision: bigint;
  /** The previous key-value pair, if `previous` was set and the key existed. */
  readonly previous: KeyValue | undefined;
}

/** The result of a delete. */
export interface DeleteResult {
  /** The store's revision after the delete. */
  readonly revision: bigint;
  /** The number of deleted keys. */
  readonly deleted: bigint;
  /** The deleted key-value pairs. Empty unless `previous` was set. */
  readonly previous: KeyValue[];
}

const sortTargets = { key: 0, version: 1, createRevision: 2, modRevision: 3, value: 4 } as const;

export const rangeOptionNames = [
  'limit',
  'revision',
  'serializable',
  'keysOnly',
  'countOnly',
  'sortBy',
  'descending',
  'minModRevision',
  'maxModRevision',
  'minCreateRevision',
  'maxCreateRevision',
] as const satisfies ReadonlyArray<keyof RangeOptions>;
export const putOptionNames = ['lease', 'previous', 'keepLease', 'ignoreValue'] as const satisfies ReadonlyArray<
  keyof PutOptions
>;
export const deleteOptionNames = ['previous'] as const satisfies ReadonlyArray<keyof DeleteOptions>;

export function rangeRequest(
  range: KeyOrRange,
  options: RangeOptions = {},
  field = 'range',
): etcdserverpb.RangeRequest {
  const { limit = 0, sortBy, descending = false } = options;
  if (!Number.isSafeInteger(limit) || limit < 0)
    throw InvalidArgumentError.of('limit', 'a non-negative integer', limit);
  if (sortBy !== undefined && !Object.hasOwn(sortTargets, sortBy)) {
    throw InvalidArgumentError.of('sortBy', `one of ${Object.keys(sortTargets).join(', ')}`, sortBy);
  }
  const revision = (
    name: 'revision' | 'minModRevision' | 'maxModRevision' | 'minCreateRevision' | 'maxCreateRevision',
  ) => checkInt64(options[name] ?? 0n, name);
  const SortOrder = etcdserverpb.RangeRequest_SortOrder;
  // V8 is slow to add properties after a spread.
  const { key, rangeEnd } = toRange(range, field);
  return {
    key,
    rangeEnd,
    limit: BigInt(limit),
    revision: revision('revision'),
    sortOrder: descending ? SortOrder.DESCEND : sortBy === undefined ? SortOrder.NONE : SortOrder.ASCEND,
    sortTarget: sortTargets[sortBy ?? 'key'],
    serializable: options.serializable ?? false,
    keysOnly: options.keysOnly ?? false,
    countOnly: options.countOnly ?? false,
    minModRevision: revision('minModRevision'),
    maxModRevision: revision('maxModRevision'),
    minCreateRevision: revision('minCreateRevision'),
    maxCreateRevision: revision('maxCreateRevision'),
  };
}

export function putRequest(key: Bytes, value: Bytes, options: PutOptions = {}): etcdserverpb.PutRequest {
  const request = {
    key: toRange(toBytes(key, 'key'), 'key').key,
    value: toBytes(value, 'value'),
    lease: checkLeaseId(options.lease ?? 0n, 'lease', { allowNone: true }),
    prevKv: options.previous ?? false,
    ignoreValue: options.ignoreValue ?? false,
    ignoreLease: options.keepLease ?? false,
  };
  if (request.ignoreValue && request.value.length > 0)
    throw new InvalidArgumentError('value', 'empty if ignoreValue is set');
  return request;
}

export function deleteRequest(range: KeyOrRange, options: DeleteOptions = {}): etcdserverpb.DeleteRangeRequest {
  const { key, rangeEnd } = toRange(range, 'range');
  return { key, rangeEnd, prevKv: options.previous ?? false };
}
