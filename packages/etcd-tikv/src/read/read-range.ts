import type { etcdserverpb } from '@tikv-client/etcd-proto';
import {
  compareValues,
  filtered,
  finishRange,
  headerAt,
  isByValue,
  isDescendingByKey,
  keyRange,
  orderOf,
  readRecordFields,
  readRecordValue,
  recordsOf,
  scanLimit,
  selectKeys,
} from '@tikv-client/etcd-server/internal';
import type { KeyState, NextTurn, StoredRange } from '@tikv-client/etcd-server/internal';
import { noBytes } from '@tikv-client/wire';
import { costPerTurn, rowCost } from './budget.js';
import type { Budget } from './budget.js';
import type { KeyView, Span } from './key-view.js';
import type { Page } from './range-counts.js';
import type { Row } from './scan-rows.js';

type RangeRequest = etcdserverpb.RangeRequest;

/** The context of one range read. */
export interface RangeRead {
  readonly view: KeyView;
  /** The revision for the header. */
  readonly revision: number;
  /** Counts all keys of a range. If it is `undefined`, the response counts only the keys that were scanned. */
  readonly count: ((span: Span, page?: Page) => Promise<number>) | undefined;
  readonly budget: Budget;
  readonly nextTurn: NextTurn;
}

interface FoundKey extends KeyState {
  /** Empty if the response does not need it. */
  readonly record: Uint8Array;
}

/** Reads a range from TiKV, and builds the response by the same rules as `EtcdStore`. */
export async function readRange(read: RangeRead, request: RangeRequest): Promise<StoredRange> {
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
  { view, budget, count, nextTurn }: RangeRead,
  span: Span,
  request: RangeRequest,
): Promise<{ readonly states: FoundKey[]; readonly count: number }> {
  const limit = scanLimit(request);
  const needed = request.limit > 0n ? Number(request.limit) + 1 : Infinity;
  let states: FoundKey[] = [];
  let scanned = 0;
  let sinceTurn = 0;
  for await (const page of view.scan(span, { limit, reverse: isDescendingByKey(request) })) {
    const rows = page.slice(0, limit - scanned);
    scanned += rows.length;
    const passing = filtered(
      rows.map((row) => foundKey(row, request)),
      request,
    );
    budget.charge(costOf(passing));
    for (const state of passing) states.push(state);
    if (scanned === limit) return { states, count: (await count?.(span, pageOf(span, states, request))) ?? scanned };
    if (states.length > 2 * needed) {
      const sorted = inResponseOrder(states, request);
      budget.charge(-costOf(sorted.slice(needed)));
      states = sorted.slice(0, needed);
    }
    for (const { value } of rows) sinceTurn += rowCost(value.length);
    if (sinceTurn < costPerTurn) continue;
    sinceTurn = 0;
    await nextTurn();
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
  return { key: name, main: modified, sub: 0, created, version, record };
}

/** The sort is stable, so keys that compare equal stay in the order of the scan. */
function inResponseOrder(states: FoundKey[], request: RangeRequest): FoundKey[] {
  if (isByValue(request)) {
    return states.toSorted((a, b) => compareValues(request, readRecordValue(a.record), readRecordValue(b.record)));
  }
  const order = orderOf(request);
  return order === undefined ? states : states.toSorted(order);
}

function costOf(states: readonly FoundKey[]): number {
  let bytes = 0;
  for (const { key, record } of states) bytes += key.length + record.length;
  return rowCost(bytes, states.length);
}
