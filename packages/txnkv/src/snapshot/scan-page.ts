import { backoffBudgets } from '@tikv-client/backoff';
import { nextKey } from '@tikv-client/codec';
import type { kvrpcpb } from '@tikv-client/kvproto';
import { commands } from '@tikv-client/kvproto';
import type { SendOptions } from '@tikv-client/region-request';
import type { CallLimits } from '@tikv-client/runtime';
import { copyOf } from '../arguments/bytes.js';
import { maxScanRequestLimit } from '../request/scan-limit.js';
import { scanRequest } from '../request/scan.js';
import { keyErrorOf } from '../request/key-error.js';
import { lazyBackoffer } from '../request/new-backoffer.js';
import type { KeyBounds } from '../arguments/key-bounds.js';
import { afterRegion, belowRegion, earlierEnd, isEmptyBounds, laterStart } from '../arguments/key-bounds.js';
import type { ReadComponents } from './components.js';
import type { ReplicaRoute } from './replica-route.js';
import type { TxnPair } from './snapshot-options.js';
import type { BlockedScan, SnapshotReader } from './snapshot-reader.js';

/** A scan in one direction. */
export interface ScanPlan {
  /** The end of a reverse scan is never empty, because stores would treat that as an empty range. */
  readonly range: KeyBounds;
  readonly reverse: boolean;
  readonly keyOnly: boolean;
}

/**
 * The pairs of one request, and the next cursor: an upper bound in a reverse scan, and `undefined` after the last page.
 */
export interface ScanPage {
  readonly pairs: readonly TxnPair[];
  readonly next: Uint8Array | undefined;
}

const nothing = new Uint8Array(0);

/** The initial cursor, or `undefined` for an empty range. */
export function firstCursor({ range, reverse }: ScanPlan): Uint8Array | undefined {
  if (isEmptyBounds(range)) return undefined;
  return reverse ? range.end : range.start;
}

/** Fetches at most `wanted` pairs from the region at `cursor`. Locked keys are then read with a batch get. */
export async function fetchPage(
  components: ReadComponents,
  reader: SnapshotReader,
  plan: ScanPlan,
  cursor: Uint8Array,
  wanted: number,
  limits: CallLimits,
): Promise<ScanPage> {
  const limit = Math.min(wanted, maxScanRequestLimit);
  const { range, reverse, keyOnly } = plan;
  const backoffer = lazyBackoffer(components, backoffBudgets.scan, limits);
  const { deadline, signal } = limits;
  for (let locked = false; ;) {
    const sentWith = reader.fields;
    const { replicaRead, staleRead, matchLabels, busyThresholdMs } = reader.routes.ofRange(locked);
    const result = await components.requester.send(
      commands.KvScan,
      (region, items) =>
        scanRequest({
          from: cursor,
          to: reverse ? laterStart(range.start, region.startKey) : earlierEnd(range.end, region.endKey),
          limit: keyOnly ? limit : items,
          version: reader.timestamp,
          keyOnly,
          reverse,
        }),
      {
        key: cursor,
        before: reverse,
        // A scan that reaches its second page will probably continue, so prefetch the following regions.
        ahead: !reverse && cursor !== range.start,
        deadline,
        signal,
        backoffer,
        operation: reverse ? 'reverseScan' : 'scan',
        replicaRead,
        staleRead,
        matchLabels,
        busyThresholdMs,
        attemptTimeoutMs: reader.attemptTimeoutMs,
        context: sentWith,
        // Responses without values are small.
        items: keyOnly ? undefined : limit,
      } satisfies ReplicaRoute & SendOptions,
      (response, region, items) => {
        const { pairs, error } = response;
        if (error !== undefined) return { locked: lockOf(components, error) };
        const next = reverse ? belowRegion(range.start, region) : afterRegion(range.end, region);
        return { pairs, next, isFull: pairs.length >= (keyOnly ? limit : items) };
      },
    );
    const scan: BlockedScan = {
      keyOnly,
      limits,
      backoffer,
      meet: (locks) => reader.meetLocks(locks, sentWith, limits, backoffer, false),
    };
    if (result.locked !== undefined) {
      locked = true;
      await reader.passRangeLock(result.locked, scan);
      continue;
    }
    const { pairs } = result;
    const last = pairs.at(-1);
    const full = last !== undefined && result.isFull;
    const lastKey = last === undefined ? nothing : keyOf(last);
    const next = !full ? result.next : reverse ? lastKey : nextKey(lastKey);
    const read = await resolvePairs(components, reader, pairs, scan);
    await reader.check(limits);
    return { pairs: read, next: next === undefined || isOver(next, plan) ? undefined : copyOf(next) };
  }
}

/** Whether the rest of the range is empty. A full page can end exactly at the range's boundary. */
export function isOver(next: Uint8Array, { range, reverse }: ScanPlan): boolean {
  return isEmptyBounds(reverse ? { start: range.start, end: next } : { start: next, end: range.end });
}

/** Converts a response's pairs. It resolves the locks, reads those keys again, and omits the absent ones. */
async function resolvePairs(
  components: ReadComponents,
  reader: SnapshotReader,
  pairs: readonly kvrpcpb.KvPair[],
  scan: BlockedScan,
): Promise<TxnPair[]> {
  if (pairs.every(({ error }) => error === undefined)) return pairs.map(toPair);
  const locks = pairs.flatMap(({ error }) => (error === undefined ? [] : [lockOf(components, error)]));
  const values = await reader.readLocked(locks, scan);
  let position = 0;
  const read: TxnPair[] = [];
  for (const pair of pairs) {
    if (pair.error === undefined) read.push(toPair(pair));
    else {
      const lock = locks[position];
      const its = values[position];
      position += 1;
      if (lock !== undefined && its !== undefined)
        read.push({ key: copyOf(lock.key), value: scan.keyOnly ? new Uint8Array(0) : its });
    }
  }
  return read;
}

/** The decoder has already copied the bytes, except that all empty values share one array. */
function toPair({ key, value }: kvrpcpb.KvPair): TxnPair {
  return { key, value: value.length === 0 ? new Uint8Array(0) : value };
}

function keyOf({ error, key }: kvrpcpb.KvPair): Uint8Array {
  return error?.locked?.key ?? key;
}

function lockOf(components: ReadComponents, error: kvrpcpb.KeyError): kvrpcpb.LockInfo {
  if (error.locked !== undefined) return error.locked;
  throw keyErrorOf(error, components.settings.redactKeys);
}
