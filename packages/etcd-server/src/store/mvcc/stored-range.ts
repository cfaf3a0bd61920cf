import type { Awaitable } from '@tikv-client/engine';
import { mvccpb } from '@tikv-client/etcd-proto';
import type { etcdserverpb } from '@tikv-client/etcd-proto';
import { continueWith } from '../continue-with.js';
import type { KeyString } from '../key-string.js';
import { mapInTurns, sortInTurns } from '../work-in-turns.js';
import type { NextTurn } from '../work-in-turns.js';
import { firstByValue } from './first-by-value.js';
import type { KeyState } from './key-history.js';
import { keyRange } from './key-range.js';
import type { KeyRange } from './key-range.js';
import type { KeyValueStore } from './key-value-store.js';
import * as range from './range-read.js';
import { foundKeyBytes, recordBytesOf } from './read-meter.js';
import type { ReadMeter } from './read-meter.js';
import { readRecordValue } from './record.js';
import { RecordMissing } from './record-store.js';

/** The number of keys looked up per event-loop iteration, which is a few milliseconds of work. */
const keysPerTurn = 10_000;

/** A `RangeResponse` with records as they are stored, which have the form of `mvccpb.KeyValue`. */
export interface StoredRange {
  /** Has only the revision. The serving member fills in the rest. */
  header: etcdserverpb.ResponseHeader;
  readonly records: readonly Uint8Array[];
  readonly more: boolean;
  readonly count: number;
}

/** A range read whose keys have been found, but whose records have not been fetched. */
export interface FoundRange {
  readonly request: etcdserverpb.RangeRequest;
  /** The revision for the response header. */
  readonly revision: number;
  /** The result's keys, in order. For a sort by value, the candidates. */
  readonly states: readonly KeyState[];
  readonly more: boolean;
  readonly count: number;
}

/** The options of a range read. */
interface RangeOptions {
  /** If false, the count covers only the keys that were scanned. @default true */
  readonly countsAll?: boolean;
  /** Is charged for the keys as they are found, and for their records before they are loaded. */
  readonly meter?: ReadMeter | undefined;
}

/**
 * Reads a range at one revision. A large read yields to the event loop.
 * @throws Refusal, or RecordMissing if the revision was compacted meanwhile, possibly as a rejection
 */
export function readStoredRange(
  store: KeyValueStore,
  request: etcdserverpb.RangeRequest,
  nextTurn: NextTurn,
  options: RangeOptions = {},
): Awaitable<StoredRange> {
  const { revision } = store;
  const at = store.readRevision(request.revision);
  return continueWith(findRange(store, request, { revision, at }, nextTurn, options), (found) =>
    continueWith(readRecords(store, recordsOf(found), nextTurn), (records) => finishRange(found, records, nextTurn)),
  );
}

export function decodeRange({ header, records, more, count }: StoredRange): etcdserverpb.RangeResponse {
  return { header, kvs: records.map((record) => mvccpb.KeyValue.decode(record)), more, count: BigInt(count) };
}

/** Finds the request's keys that existed at the revision `at`. @throws RecordMissing, possibly as a rejection */
export function findRange(
  store: KeyValueStore,
  request: etcdserverpb.RangeRequest,
  { revision, at }: { readonly revision: number; readonly at: number },
  nextTurn: NextTurn,
  { countsAll = true, meter }: RangeOptions = {},
): Awaitable<FoundRange> {
  const limit = request.countOnly ? 0 : range.scanLimit(request);
  const keys = keyRange(request.key, request.rangeEnd);
  const reverse = range.isDescendingByKey(request);
  return continueWith(findKeys(store, keys, at, nextTurn, { limit, countsAll, reverse, meter }), (found) =>
    continueWith(selectKeys(request, revision, found, nextTurn), (selected) => {
      if (meter === undefined) return selected;
      return continueWith(
        firstByValue(selected.states, request, { records: store.records, meter, nextTurn }),
        (states) => {
          const narrowed = states === selected.states ? selected : { ...selected, states };
          meter.charge(0, bytesToLoad(narrowed));
          return narrowed;
        },
      );
    }),
  );
}

/** Returns the size of the records that a range loads. A keys-only read builds records from its keys instead. */
function bytesToLoad(found: FoundRange): number {
  const { states } = found;
  return recordsOf(found) === states ? recordBytesOf(states) : states.reduce((sum, { key }) => sum + key.length, 0);
}

/** Filters, sorts and limits the keys that a scan has found, in its order. The result holds the same state objects. */
export function selectKeys(
  request: etcdserverpb.RangeRequest,
  revision: number,
  { states, count }: { readonly states: KeyState[]; readonly count: number },
  nextTurn: NextTurn,
): Awaitable<FoundRange> {
  const passing = range.filtered(states, request);
  const order = range.orderOf(request);
  return continueWith(order === undefined ? passing : sortInTurns(passing, order, nextTurn), (ordered) => {
    const { wanted, more } = range.isByValue(request) ? { wanted: ordered, more: false } : range.cut(ordered, request);
    return { request, revision, states: wanted, more, count };
  });
}

/** Returns the keys whose records `finishRange` needs. A keys-only read is served from the index. */
export function recordsOf({ request, states }: FoundRange): readonly KeyState[] {
  return request.keysOnly && !range.isByValue(request) ? [] : states;
}

/** Builds the response. `records` correspond to `recordsOf`, in order. */
export function finishRange(
  { request, revision, states, more, count }: FoundRange,
  records: readonly Uint8Array[],
  nextTurn: NextTurn,
): Awaitable<StoredRange> {
  const header = range.headerAt(revision);
  if (range.isByValue(request)) {
    return continueWith(inOrderOfValues(records, request, nextTurn), (found) => ({ header, ...found, count }));
  }
  if (!request.keysOnly) return { header, records, more, count };
  const withoutValues = mapInTurns(states, (some) => some.map(range.recordWithoutValue), nextTurn);
  return continueWith(withoutValues, (found) => ({ header, records: found, more, count }));
}

/** Reads the records of these revisions. @throws RecordMissing, possibly as a rejection */
export function readRecords(
  { records }: KeyValueStore,
  states: readonly KeyState[],
  nextTurn: NextTurn,
): Awaitable<readonly Uint8Array[]> {
  return states.length === 0 ? [] : mapInTurns(states, (some) => records.readBytes(some), nextTurn);
}

/**
 * Finds the first `limit` keys that existed at a revision, or the last ones with `reverse`. `count` covers the whole
 * range, unless `countsAll` is false.
 * @throws RecordMissing, possibly as a rejection, if the revision was compacted meanwhile
 */
export function findKeys(
  store: KeyValueStore,
  keys: KeyRange,
  revision: number,
  nextTurn: NextTurn,
  {
    limit = Infinity,
    countsAll = true,
    reverse = false,
    meter,
  }: RangeOptions & { readonly limit?: number; readonly reverse?: boolean } = {},
): Awaitable<{ readonly states: KeyState[]; readonly count: number }> {
  const states: KeyState[] = [];
  let count = 0;
  let after: KeyString | undefined;
  let isCounting = limit === 0;
  /** Does the work of one event-loop iteration, and returns whether more is left. */
  const step = (): boolean => {
    if (!isCounting) {
      const before = states.length;
      after = store.index.visitSome(
        keys,
        revision,
        { after, most: keysPerTurn, reverse },
        (state) => states.push(state) < limit,
      );
      meter?.charge((states.length - before) * foundKeyBytes, 0);
      if (after !== undefined) return true;
      isCounting = countsAll && states.length >= limit;
      if (!isCounting) {
        count = states.length;
        return false;
      }
    }
    const part = store.index.countSome(keys, revision, { after, most: keysPerTurn });
    count += part.count;
    after = part.last;
    return after !== undefined;
  };
  const found = (): { readonly states: KeyState[]; readonly count: number } => {
    // Check even after a single step, because a transaction may have yielded between its ranges.
    if (revision < store.compactRevision) {
      throw new RecordMissing(`revision ${revision} was compacted while it was read`);
    }
    return { states, count };
  };
  if (!step()) return found();
  return (async () => {
    do await nextTurn();
    while (step());
    return found();
  })();
}

function inOrderOfValues(
  records: readonly Uint8Array[],
  request: etcdserverpb.RangeRequest,
  nextTurn: NextTurn,
): Awaitable<Pick<StoredRange, 'records' | 'more'>> {
  const withValue = (record: Uint8Array) => ({ record, value: readRecordValue(record) });
  return continueWith(
    mapInTurns(records, (some) => some.map(withValue), nextTurn),
    (pairs) =>
      continueWith(
        sortInTurns(pairs, (a, b) => range.compareValues(request, a.value, b.value), nextTurn),
        (sorted) => {
          const { wanted, more } = range.cut(sorted, request);
          const selected = mapInTurns(
            wanted,
            (some) => some.map(({ record }) => (request.keysOnly ? withoutValue(record) : record)),
            nextTurn,
          );
          return continueWith(selected, (found) => ({ records: found, more }));
        },
      ),
  );
}

function withoutValue(record: Uint8Array): Uint8Array {
  const kv = mvccpb.KeyValue.decode(record);
  kv.value = new Uint8Array(0);
  return mvccpb.KeyValue.encode(kv).finish();
}
