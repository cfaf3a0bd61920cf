import type { Backoffer, BackoffBudget } from '@tikv-client/backoff';
import type { RegionRequester } from '@tikv-client/region-request';
import { regroup } from '@tikv-client/region-request';
import type { CallLimits } from '@tikv-client/runtime';
import { lazyBackoffer, newBackoffer } from './new-backoffer.js';
import type { RequestComponents } from './components.js';

type Region = Parameters<RegionRequester['sendToRegion']>[2]['region'];

/** The region of one batch, and the limits that its requests share. */
export interface BatchTarget extends CallLimits {
  readonly region: Region;
  readonly backoffer: () => Backoffer;
  /** `SendOptions.items`, for a job that reads values. */
  readonly items?: number | undefined;
}

/** Keys in ascending order that are sent in batches by region. */
export interface KeyBatchJob {
  readonly count: number;
  readonly key: (index: number) => Uint8Array;
  readonly bytes: (index: number) => number;
  readonly budget: BackoffBudget;
  readonly limits: CallLimits;
  /** Sends all batches even if one fails. @default false */
  readonly independent?: boolean | undefined;
  /** Responses hold a value for each key: a batch whose response is too large is split. @default false */
  readonly readsValues?: boolean | undefined;
  /** Sends one batch. If it resolves to `regroup`, its keys are grouped by region again. */
  readonly send: (indexes: readonly number[], target: BatchTarget) => Promise<unknown>;
}

/**
 * Sends all batches in parallel. The first failure cancels the others unless they are independent, and is thrown once
 * all have finished.
 */
export async function sendKeyBatches(components: RequestComponents, job: KeyBatchJob): Promise<void> {
  const { settings, requester } = components;
  const { count, key, bytes, budget, limits, send } = job;
  if (count === 0) return;
  const region = regionOfAll(components, job);
  if (region !== undefined) {
    // Hot path of every small transaction: plain loops and object literals cost far less than `Array.from` and spreads.
    const indexes: number[] = [];
    for (let index = 0; index < count; index += 1) indexes.push(index);
    const { deadline, signal } = limits;
    const items = job.readsValues === true ? count : undefined;
    const target: BatchTarget = {
      region,
      deadline,
      signal,
      items,
      backoffer: lazyBackoffer(components, budget, limits),
    };
    if ((await send(indexes, target)) !== regroup) return;
  }
  await requester.sendShards({
    count,
    key,
    bytes,
    maxItems: settings.commitBatchKeys,
    maxBytes: settings.commitBatchBytes,
    concurrency: settings.commitConcurrency,
    deadline: limits.deadline,
    signal: limits.signal,
    independent: job.independent,
    readsValues: job.readsValues,
    newBackoffer: (signal) => newBackoffer(components, budget, { deadline: limits.deadline, signal }),
    send,
  });
}

/** A job over a list of keys. Each request is built from its own part of the list. */
export interface KeyListJob extends Pick<KeyBatchJob, 'budget' | 'limits' | 'independent'> {
  readonly keys: readonly Uint8Array[];
  readonly send: (part: Uint8Array[], target: BatchTarget) => Promise<unknown>;
}

/** Like `sendKeyBatches`, for requests that contain only keys. */
export function sendKeyList(components: RequestComponents, job: KeyListJob): Promise<void> {
  const { keys, budget, limits, independent, send } = job;
  const key = (index: number): Uint8Array => keys[index] ?? nothing;
  return sendKeyBatches(components, {
    count: keys.length,
    key,
    bytes: (index) => key(index).length,
    budget,
    limits,
    independent,
    send: (indexes, target) => send(indexes.map(key), target),
  });
}

const nothing = new Uint8Array(0);

/** The cached region of all keys, if they form one batch. This is the fast path of small transactions. */
function regionOfAll({ requester, settings }: RequestComponents, job: KeyBatchJob): Region | undefined {
  const { count, key, bytes } = job;
  if (count > settings.commitBatchKeys) return undefined;
  const region = requester.cache.tryLocate(key(0));
  if (region === undefined) return undefined;
  const last = key(count - 1);
  if (region.endKey.length > 0 && Buffer.compare(last, region.endKey) >= 0) return undefined;
  let total = 0;
  for (let index = 0; index < count; index += 1) {
    // The first item always fits in a batch, whatever its size.
    if (index > 0 && total >= settings.commitBatchBytes) return undefined;
    total += bytes(index);
  }
  return region;
}

/** How many of the ascending keys lie in a region. */
export function countInRegion(
  count: number,
  key: (index: number) => Uint8Array,
  region: { readonly startKey: Uint8Array; readonly endKey: Uint8Array },
): number {
  const from = firstAtOrAfter(count, key, region.startKey);
  const to = region.endKey.length === 0 ? count : firstAtOrAfter(count, key, region.endKey);
  return to - from;
}

/** Index of the first key that is not below `bound`. */
export function firstAtOrAfter(count: number, key: (index: number) => Uint8Array, bound: Uint8Array): number {
  let low = 0;
  let high = count;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (Buffer.compare(key(middle), bound) < 0) low = middle + 1;
    else high = middle;
  }
  return low;
}
