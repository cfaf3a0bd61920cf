import { copyBytes } from '@tikv-client/codec';
import type { kvrpcpb } from '@tikv-client/kvproto';
import { commands } from '@tikv-client/kvproto';
import type { RegionRequester, SendOptions } from '@tikv-client/region-request';
import { EndableIterator, followSignals } from '@tikv-client/runtime';
import { isEmptyRange, successor } from '../arguments/range.js';
import { ownValue } from '../arguments/own-value.js';
import { rawError } from '../raw-error.js';
import type { RawPair } from '../arguments/raw-types.js';
import type { RawRoute } from '../arguments/route.js';
import type { ScanPlan } from './scan-plan.js';
import { behindRegion, belowRegion, laterStart, partInRegion } from './walk.js';

export interface PageLimits {
  readonly deadline: number;
  readonly signal: AbortSignal | undefined;
}

/** What one request brought, and where the next one starts (the upper bound for descending scans); undefined: all done. */
export interface Page {
  readonly pairs: readonly RawPair[];
  readonly next: Uint8Array | undefined;
}

/** How many pairs an iteration asks for at once, and how many it has at most. */
export interface IterationSize {
  readonly pagePairs: number;
  readonly most: number;
}

/** The limit of a request has 32 bits. */
const maxRequestLimit = 2 ** 32 - 1;

/** Where a scan starts; undefined when there is nothing to scan. */
function firstCursor({ range, reverse }: ScanPlan): Uint8Array | undefined {
  if (isEmptyRange(range)) return undefined;
  return reverse ? range.end : range.start;
}

/** Asks the region at `cursor` for at most `wanted` pairs. */
async function fetchPage(
  requester: RegionRequester,
  plan: ScanPlan,
  cursor: Uint8Array,
  wanted: number,
  limits: PageLimits,
): Promise<Page> {
  const limit = Math.min(wanted, maxRequestLimit);
  const { range, reverse, keyOnly, columnFamily, route } = plan;
  const operation = reverse ? 'raw reverseScan' : 'raw scan';
  // Whoever has come to a second page most likely goes on.
  const ahead = !reverse && cursor !== range.start;
  // Keys alone are short.
  const items = keyOnly ? undefined : limit;
  const { deadline, signal } = limits;
  const { replicaRead, matchLabels } = route;
  const options = {
    deadline,
    signal,
    replicaRead,
    matchLabels,
    key: cursor,
    before: reverse,
    ahead,
    operation,
    items,
  } satisfies RawRoute & SendOptions;
  return requester.send(
    commands.RawScan,
    (region, items): kvrpcpb.RawScanRequest => ({
      context: undefined,
      startKey: cursor,
      endKey: reverse ? laterStart(range.start, region) : partInRegion(cursor, range.end, region).end,
      limit: keyOnly ? limit : items,
      keyOnly,
      cf: columnFamily,
      reverse,
    }),
    options,
    (response, region, items) => {
      const pairs = response.kvs.map(toPair);
      const last = pairs.at(-1);
      if (last !== undefined && pairs.length >= (keyOnly ? limit : items)) {
        // The pair is the reader's, to change too.
        return { pairs, next: reverse ? copyBytes(last.key) : successor(last.key) };
      }
      return { pairs, next: reverse ? belowRegion(range.start, region) : behindRegion(range.end, region) };
    },
  );
}

/** At most `limit` pairs in one list, region by region. */
export async function scanAll(
  requester: RegionRequester,
  plan: ScanPlan,
  limit: number,
  limits: PageLimits,
): Promise<RawPair[]> {
  const pairs: RawPair[] = [];
  let cursor = firstCursor(plan);
  while (cursor !== undefined && pairs.length < limit) {
    const page = await fetchPage(requester, plan, cursor, limit - pairs.length, limits);
    for (const pair of page.pairs) pairs.push(pair);
    cursor = page.next;
  }
  return pairs;
}

/**
 * All pairs of a range, one page ahead of the consumer. Leaving the loop ends the request under way. `limits` is asked anew
 * for every page, since the consumer's own time does not count.
 */
export function iterate(
  requester: RegionRequester,
  plan: ScanPlan,
  size: IterationSize,
  limits: () => PageLimits,
): AsyncIterableIterator<RawPair> {
  const abort = new AbortController();
  const end = (): void => abort.abort(new Error('the iteration has ended'));
  return new EndableIterator(pages(requester, plan, size, limits, { abort, end }), end);
}

async function* pages(
  requester: RegionRequester,
  plan: ScanPlan,
  { pagePairs, most }: IterationSize,
  limits: () => PageLimits,
  { abort, end }: { readonly abort: AbortController; readonly end: () => void },
): AsyncGenerator<RawPair, void, undefined> {
  let left = most;
  const fetch = (cursor: Uint8Array | undefined): Promise<Page> | undefined => {
    if (cursor === undefined || left <= 0) return undefined;
    const { deadline, signal } = limits();
    const either = followSignals(signal, abort.signal);
    const page = fetchPage(requester, plan, cursor, Math.min(pagePairs, left), { deadline, signal: either.signal });
    // The consumer sees the failure when it gets there, or never when it leaves before.
    page.then(either.release, either.release);
    return page;
  };
  try {
    let ahead = fetch(firstCursor(plan));
    while (ahead !== undefined) {
      const page = await ahead;
      left -= page.pairs.length;
      ahead = fetch(page.next);
      yield* page.pairs;
    }
  } catch (error) {
    if (!abort.signal.aborted) throw error;
  } finally {
    end();
  }
}

function toPair({ error, key, value }: kvrpcpb.KvPair): RawPair {
  if (error !== undefined)
    throw rawError('RawScan', error.abort === '' ? 'the store returned an error for a key' : error.abort);
  return { key, value: ownValue(value) };
}
