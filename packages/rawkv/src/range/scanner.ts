import { copyBytes } from '@tikv-client/codec';
import { withCallerStack } from '@tikv-client/errors';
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

/**
 * The pairs of one request, and the next cursor: an upper bound in a reverse scan, and `undefined` after the last page.
 */
export interface Page {
  readonly pairs: readonly RawPair[];
  readonly next: Uint8Array | undefined;
}

/** An iterator's page size and total limit, in pairs. */
export interface IterationSize {
  readonly pagePairs: number;
  readonly maxPairs: number;
}

/** The `limit` field of a request has 32 bits. */
const maxRequestLimit = 2 ** 32 - 1;

/** The initial cursor, or `undefined` for an empty range. */
function firstCursor({ range, reverse }: ScanPlan): Uint8Array | undefined {
  if (isEmptyRange(range)) return undefined;
  return reverse ? range.end : range.start;
}

/** Fetches at most `wanted` pairs from the region at `cursor`. */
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
  // A scan that reaches its second page will probably continue, so prefetch the following regions.
  const ahead = !reverse && cursor !== range.start;
  // Responses without values are small.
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
        // Copy the key, because the caller may change the pair.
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
 * Iterates over a range, fetching one page ahead. Leaving the loop cancels the request in flight. `limits` is called
 * for each page, so that the consumer's time does not count towards the timeout.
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
  { pagePairs, maxPairs }: IterationSize,
  limits: () => PageLimits,
  { abort, end }: { readonly abort: AbortController; readonly end: () => void },
): AsyncGenerator<RawPair, void, undefined> {
  let left = maxPairs;
  let pageLimits: PageLimits | undefined;
  const fetch = (cursor: Uint8Array | undefined): Promise<Page> | undefined => {
    if (cursor === undefined || left <= 0) return undefined;
    pageLimits = limits();
    const { deadline, signal } = pageLimits;
    const either = followSignals(signal, abort.signal);
    const page = fetchPage(requester, plan, cursor, Math.min(pagePairs, left), { deadline, signal: either.signal });
    // This also prevents an unhandled rejection. The consumer sees a failure only if it reaches this page.
    page.then(either.release, either.release);
    return page;
  };
  try {
    let ahead = fetch(firstCursor(plan));
    while (ahead !== undefined) {
      const page: Page = await withCallerStack(ahead, pageLimits);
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
