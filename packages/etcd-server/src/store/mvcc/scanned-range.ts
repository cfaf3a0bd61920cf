import type { etcdserverpb } from '@tikv-client/etcd-proto';
import { noBytes } from '@tikv-client/wire';
import type { KeyString } from '../key-string.js';
import type { NextTurn } from '../work-in-turns.js';
import type { KeyState } from './key-history.js';
import { keyRange } from './key-range.js';
import { compareValues, filtered, headerAt, isByValue, isDescendingByKey, orderOf, scanLimit } from './range-read.js';
import { readRecordFields, readRecordValue } from './record.js';
import { finishRange, recordsOf, selectKeys } from './stored-range.js';
import type { StoredRange } from './stored-range.js';

type RangeRequest = etcdserverpb.RangeRequest;

/** A key and its record. */
interface Row {
  readonly name: KeyString;
  readonly value: Uint8Array;
}

/** A range of keys. `end` is exclusive, and `undefined` means no upper bound. */
interface Span {
  readonly start: KeyString;
  readonly end: KeyString | undefined;
}

/** One page of a paginated range read: the number of its keys, and the range that remains after it. */
export interface Page {
  readonly keys: number;
  readonly rest: Span;
}

/** What a backend without a key index supplies for one range read. */
export interface RangeSource {
  /** The keys at the revision to read. */
  readonly view: {
    get(key: KeyString): Promise<Uint8Array | undefined>;
    scan(span: Span, options: { readonly limit: number; readonly reverse: boolean }): AsyncIterable<readonly Row[]>;
  };
  /** The revision for the header. */
  readonly revision: number;
  /** Counts all keys of a range. If it is `undefined`, the response counts only the keys that were scanned. */
  readonly count: ((span: Span, page?: Page) => Promise<number>) | undefined;
  /** Accounts for keys that the read holds in memory, or releases them if negative. It throws to end the read. */
  readonly hold: (bytes: number, count: number) => void;
  /** Called between the pages of a scan, which waits if it returns a promise. */
  readonly afterPage: (rows: readonly Row[]) => Promise<void> | undefined;
  readonly nextTurn: NextTurn;
}

interface FoundKey extends KeyState {
  /** Empty if the response does not need it. */
  readonly record: Uint8Array;
}

/** Reads a range by scanning its records, and builds the response by the same rules as `EtcdStore`. */
export async function readScannedRange(request: RangeRequest, read: RangeSource): Promise<StoredRange> {
  const { view, revision, nextTurn } = read;
  const range = keyRange(request.key, request.rangeEnd);
  let found: { readonly states: FoundKey[]; readonly count: number };
  if (range.single) {
    const value = await view.get(range.start);
    const states = value === undefined || request.countOnly ? [] : [foundKey({ name: range.start, value }, request)];
    found = { states, count: Number(value !== undefined) };
  } else if (request.countOnly) {
    return { header: headerAt(revision), records: [], more: false, count: (await read.count?.(range)) ?? 0 };
  } else {
    found = await scanKeys(read, range, request);
  }
  const selected = await selectKeys(request, revision, found, nextTurn);
  const records = (recordsOf(selected) as readonly FoundKey[]).map(({ record }) => record);
  return finishRange(selected, records, nextTurn);
}

/** Finds the keys that can be in the response. With a limit, it holds only about that many at a time. */
async function scanKeys(
  { view, count, hold, afterPage }: RangeSource,
  span: Span,
  request: RangeRequest,
): Promise<{ readonly states: FoundKey[]; readonly count: number }> {
  const limit = scanLimit(request);
  const needed = request.limit > 0n ? Number(request.limit) + 1 : Infinity;
  let states: FoundKey[] = [];
  let scanned = 0;
  for await (const page of view.scan(span, { limit, reverse: isDescendingByKey(request) })) {
    const rows = page.slice(0, limit - scanned);
    scanned += rows.length;
    const passing = filtered(
      rows.map((row) => foundKey(row, request)),
      request,
    );
    hold(bytesOf(passing), passing.length);
    for (const state of passing) states.push(state);
    if (scanned === limit) return { states, count: (await count?.(span, pageOf(span, states, request))) ?? scanned };
    if (states.length > 2 * needed) {
      const sorted = inResponseOrder(states, request);
      const dropped = sorted.slice(needed);
      hold(-bytesOf(dropped), -dropped.length);
      states = sorted.slice(0, needed);
    }
    const turn = afterPage(rows);
    if (turn !== undefined) await turn;
  }
  return { states, count: scanned };
}

/** `states` is in the order of the scan, and ends with one key beyond the request's limit. */
function pageOf({ start, end }: Span, states: readonly FoundKey[], request: RangeRequest): Page {
  const last = states.at(-2)!.key;
  const rest = isDescendingByKey(request) ? { start, end: last } : { start: `${last}\0`, end };
  return { keys: states.length - 1, rest };
}

function foundKey({ name, value }: Row, request: RangeRequest): FoundKey {
  const { created, modified, version } = readRecordFields(value);
  const record = request.keysOnly && !isByValue(request) ? noBytes : value;
  return { key: name, main: modified, sub: 0, created, version, bytes: value.length, record };
}

/** The sort is stable, so keys that compare equal stay in the order of the scan. */
function inResponseOrder(states: FoundKey[], request: RangeRequest): FoundKey[] {
  if (isByValue(request)) {
    return states.toSorted((a, b) => compareValues(request, readRecordValue(a.record), readRecordValue(b.record)));
  }
  const order = orderOf(request);
  return order === undefined ? states : states.toSorted(order);
}

function bytesOf(states: readonly FoundKey[]): number {
  let bytes = 0;
  for (const { key, record } of states) bytes += key.length + record.length;
  return bytes;
}
