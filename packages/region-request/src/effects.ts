import type { Backoffer, BackoffKind } from '@tikv-client/backoff';
import { backoffKinds } from '@tikv-client/backoff';
import type { RegionError } from '@tikv-client/errors';
import type { Region, RegionCache, ReplicaSelector, Target, Verdict } from '@tikv-client/region-cache';
import { regionErrorKind, regionErrorVerdict } from '@tikv-client/region-cache';
import type { RpcError } from '@tikv-client/rpc';
import { regionBackoffKinds } from './backoff.js';
import { regionUnavailable } from './decide/call-errors.js';
import { learntFrom } from './decide/response-size.js';
import type { RegionErrorCase } from './decide/region-error.js';
import { isPlainlyBusy, regionErrorOf, verdictFacts } from './decide/region-error.js';
import { isReplaceable } from './decide/select-options.js';
import type { SendVerdict } from './decide/send-failure.js';
import { cachedRegion } from './lookup.js';
import type { RequesterParts } from './requester-parts.js';
import type { SendOptions } from './send-options.js';

/** Records that the store has responded to an attempt that started at `startedAt`. */
export function learnFromLatency({ clock, options }: RequesterParts, target: Target, startedAt: number): void {
  const { store } = target.proxy ?? target.replica;
  if (startedAt > store.answeredSentAt) store.answeredSentAt = startedAt;
  if (store.patience.isRaised) store.patience.answered(clock.monotonic() - startedAt, options.attemptTimeoutMs);
}

/**
 * Updates the cached region after a response without a region error. `values` is the response, if the request read
 * values.
 */
export function learnFromResponse(
  cache: RegionCache,
  region: Region,
  target: Target,
  values: object | undefined,
): void {
  // If another replica served a write or a leader read, it is now the leader.
  if (target.index !== region.leader && !target.replicaRead && target.staleRead !== true) {
    cache.updateLeader(region, target.replica.peer.id);
  }
  if (target.proxy !== undefined) region.proxy = target.proxy;
  if (values !== undefined) region.valueBytes = learntFrom(values, region.valueBytes);
}

/** Updates the store's attempt timeout and its connections after an attempt that got no response. */
export function learnFromFailure(
  { rpc }: RequesterParts,
  target: Target,
  error: RpcError,
  { timedOut, closePool }: SendVerdict,
  waitedMs: number,
): void {
  const { store } = target.proxy ?? target.replica;
  if (timedOut && error.sent && !isReplaceable(target)) store.patience.gaveUp(waitedMs);
  if (closePool !== 'no') rpc.closeAddress(error.address, error.poolVersion, closePool === 'unconnected');
}

/** Updates the cache after the selector has run out of replicas, and backs off. */
export function backOffExhausted(
  { cache, rpc }: RequesterParts,
  region: Region,
  selector: ReplicaSelector | undefined,
  backoffer: Backoffer,
): Promise<void> {
  const pending = selector?.takeLargestPending((kind) => regionBackoffKinds[kind].baseMs);
  if (selector?.exhaustionInvalidates !== false) cache.invalidate(region, 'other');
  if (selector?.proxiesFailed === true && region.leaderReplica !== undefined) {
    cache.stores.failed(region.leaderReplica.store);
  }
  const kind = pending === undefined ? backoffKinds.regionMiss : regionBackoffKinds[pending.kind];
  return backoffer.backoff(kind, pending?.reason ?? regionUnavailable(region, selector, rpc));
}

/** How a call continues after a region error. */
export interface AfterRegionError {
  readonly action: Verdict['action'];
  /** The backoff to sleep first. */
  readonly backoff: BackoffKind | undefined;
  readonly reason: RegionError;
}

/**
 * Classifies a region error, and applies its effects to the selector, the cache and the connections. `address` is where
 * the attempt was sent, which may no longer be the store's address.
 */
export async function handleRegionError(
  parts: RequesterParts,
  one: RegionErrorCase & { readonly address: string; readonly repeatable: boolean; readonly shortTimeout: boolean },
  options: SendOptions,
): Promise<AfterRegionError> {
  const { cache, onRegionError } = parts;
  const { region, target, error } = one;
  const kind = regionErrorKind(error);
  onRegionError?.(kind, target.replica.store.id);
  const facts = verdictFacts({ ...one, kind });
  const verdict = regionErrorVerdict(kind, facts);
  const { action } = verdict;
  const reason = regionErrorOf(region, target, kind, error, parts.options.redactKeys);
  if (action === 'fail') return { action, backoff: undefined, reason };
  await applyEffects(parts, { ...one, verdict, reason });
  if (verdict.invalidate !== undefined) cache.invalidate(region, verdict.invalidate);
  const owed = verdict.effects?.includes('pendingBackoff') === true;
  if (verdict.backoff !== undefined && !owed) return { action, backoff: regionBackoffKinds[verdict.backoff], reason };
  const goesOn = action !== 'handUp' || (facts.epoch === 'newer' && isLocated(cache, options, region.startKey));
  return { action, backoff: goesOn ? undefined : backoffKinds.regionMiss, reason };
}

/**
 * Whether the cache has the key's region. If the regions in an EpochNotMatch error do not cover the key, PD must be
 * queried. PD may lag behind the store, so the caller then backs off first.
 */
function isLocated(cache: RegionCache, { key, before }: SendOptions, startKey: Uint8Array): boolean {
  return cachedRegion(cache, { key: key ?? startKey, before }) !== undefined;
}

/**
 * Applies the side effects that `verdictTable` lists for a region error to the selector, the cache and the connections.
 */
async function applyEffects(
  { cache, rpc, clock }: RequesterParts,
  one: RegionErrorCase & { readonly verdict: Verdict; readonly reason: RegionError; readonly address: string },
): Promise<void> {
  const { verdict, region, target, selector, error, reason, address } = one;
  const { store } = target.replica;
  selector.noteError(target.index, reason.kind);
  if (reason.kind === 'serverIsBusy' && isPlainlyBusy(error)) selector.noteLeaderBusy(target.index);
  const wait = error.serverIsBusy?.estimatedWaitMs ?? 0;
  if (wait > 0) store.recordLoad(wait, clock.monotonic());
  for (const effect of verdict.effects ?? []) {
    switch (effect) {
      case 'flagNotLeader':
        selector.flag(target.index, 'notLeader');
        break;
      case 'flagDeadline':
        selector.flag(target.index, 'deadline');
        break;
      case 'flagDataNotReady':
        selector.flag(target.index, 'dataNotReady');
        break;
      case 'flagBusy':
        selector.flag(target.index, 'busy');
        break;
      case 'flagSuspect':
        selector.flag(target.index, 'suspect');
        break;
      case 'switchLeader': {
        const leader = error.notLeader?.leader;
        if (leader !== undefined && cache.updateLeader(region, leader.id)) selector.adoptLeader(region.leader);
        break;
      }
      case 'markStoreSlow':
        cache.stores.markSlow(store);
        break;
      case 'pendingBackoff':
        if (verdict.backoff !== undefined) selector.owe(store.id, { kind: verdict.backoff, reason });
        break;
      case 'turnToLeader':
      case 'leaderOnly':
        selector.turnToLeader(verdict.invalidate !== undefined);
        break;
      case 'cacheRegions':
        await cache.onEpochNotMatch(region, store.id, error.epochNotMatch?.currentRegions ?? []);
        break;
      case 'replaceBuckets':
        cache.onBucketVersionNotMatch(
          region,
          error.bucketVersionNotMatch?.version ?? 0n,
          error.bucketVersionNotMatch?.keys ?? [],
        );
        break;
      case 'storeNeedCheck':
        cache.stores.check(store);
        break;
      case 'closeAddress':
        // With forwarding, the address belongs to the proxy, and the error is not about that store.
        if (target.proxy === undefined) rpc.closeAddress(address, Infinity);
        break;
    }
  }
}
