import { etcdserverpb } from '@tikv-client/etcd-proto';
import { noBytes } from '@tikv-client/wire';
import { keyFromString } from '../key-string.js';
import type { KeyState } from './key-history.js';
import { encodeRecord } from './record.js';

const { RangeRequest_SortOrder: SortOrder, RangeRequest_SortTarget: SortTarget } = etcdserverpb;
type RangeRequest = etcdserverpb.RangeRequest;

/** Returns a response header with only the revision. The serving member fills in the rest. */
export function headerAt(revision: number): etcdserverpb.ResponseHeader {
  return { clusterId: 0n, memberId: 0n, revision: BigInt(revision), raftTerm: 0n };
}

export function hasDefaultOrder({ sortOrder, sortTarget }: RangeRequest): boolean {
  return sortOrder === SortOrder.NONE || (sortTarget === SortTarget.KEY && sortOrder === SortOrder.ASCEND);
}

export function hasRevisionFilters(request: RangeRequest): boolean {
  return (
    request.minModRevision !== 0n ||
    request.maxModRevision !== 0n ||
    request.minCreateRevision !== 0n ||
    request.maxCreateRevision !== 0n
  );
}

/** Whether the index is read from the end of the range. */
export function isDescendingByKey({ sortOrder, sortTarget }: RangeRequest): boolean {
  return sortTarget === SortTarget.KEY && sortOrder === SortOrder.DESCEND;
}

/**
 * Returns the number of keys to scan: one beyond the limit, which shows whether there are more. With a revision filter,
 * or a sort by anything but the key, all keys must be scanned.
 */
export function scanLimit(request: RangeRequest): number {
  const isIndexOrder = hasDefaultOrder(request) || isDescendingByKey(request);
  if (request.limit <= 0n || !isIndexOrder || hasRevisionFilters(request)) return Infinity;
  return Number(request.limit) + 1;
}

/** Whether the result is sorted by value. */
export function isByValue({ sortTarget }: RangeRequest): boolean {
  return sortTarget === SortTarget.VALUE;
}

/** Returns the keys that pass a request's revision filters. */
export function filtered<State extends KeyState>(states: State[], request: RangeRequest): State[] {
  if (!hasRevisionFilters(request)) return states;
  const [minMod, maxMod] = [Number(request.minModRevision), Number(request.maxModRevision)];
  const [minCreate, maxCreate] = [Number(request.minCreateRevision), Number(request.maxCreateRevision)];
  return states.filter(
    ({ main, created }) =>
      (maxMod === 0 || main <= maxMod) &&
      (minMod === 0 || main >= minMod) &&
      (maxCreate === 0 || created <= maxCreate) &&
      (minCreate === 0 || created >= minCreate),
  );
}

/**
 * Returns the comparator, or `undefined` for a sort by key or by value. Other targets are sorted even with
 * `SortOrder.NONE`.
 */
export function orderOf({ sortOrder, sortTarget }: RangeRequest): ((a: KeyState, b: KeyState) => number) | undefined {
  const sign = sortOrder === SortOrder.DESCEND ? -1 : 1;
  switch (sortTarget) {
    case SortTarget.VERSION:
      return (a, b) => sign * (a.version - b.version);
    case SortTarget.CREATE:
      return (a, b) => sign * (a.created - b.created);
    case SortTarget.MOD:
      return (a, b) => sign * (a.main - b.main);
    default:
      return undefined;
  }
}

export function compareValues({ sortOrder }: RangeRequest, a: Uint8Array, b: Uint8Array): number {
  return sortOrder === SortOrder.DESCEND ? Buffer.compare(b, a) : Buffer.compare(a, b);
}

/** Truncates the items to the request's limit. */
export function cut<Item>(items: Item[], { limit }: RangeRequest): { readonly wanted: Item[]; readonly more: boolean } {
  const more = limit > 0n && BigInt(items.length) > limit;
  return { wanted: more ? items.slice(0, Number(limit)) : items, more };
}

/**
 * Builds a keys-only record from the index, without value or lease. The index does not have the lease, and etcd omits
 * it from keys-only responses too.
 */
export function recordWithoutValue({ key, created, main, version }: KeyState): Uint8Array {
  return encodeRecord({ key: keyFromString(key), created, modified: main, version, value: noBytes, lease: 0n });
}
