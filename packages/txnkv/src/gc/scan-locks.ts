import type { Backoffer } from '@tikv-client/backoff';
import { backoffBudgets, backoffKinds } from '@tikv-client/backoff';
import { equalBytes, nextKey } from '@tikv-client/codec';
import { KeyLockedError } from '@tikv-client/errors';
import type { kvrpcpb } from '@tikv-client/kvproto';
import { commands } from '@tikv-client/kvproto';
import type { CallLimits } from '@tikv-client/runtime';
import { jsonReady } from '@tikv-client/runtime';
import { copyOf } from '../arguments/bytes.js';
import type { KeyBounds } from '../arguments/key-bounds.js';
import { afterRegion, earlierEnd, isEmptyBounds } from '../arguments/key-bounds.js';
import type { RequestComponents } from '../request/components.js';
import { keyErrorOf } from '../request/key-error.js';
import type { KeyLock } from '../request/mvcc-get-by-key.js';
import { lockKindOf } from '../request/mvcc-get-by-key.js';
import { lazyBackoffer } from '../request/new-backoffer.js';
import { maxScanRequestLimit } from '../request/scan-limit.js';
import { scanLockRequest } from '../request/scan-lock.js';
import { singleLocks } from '../request/single-locks.js';
import type { TxnRequester } from '../request/txn-requester.js';

/** Timeout of one attempt. Scanning a whole region can be slow. */
export const scanTimeoutMs = 30_000;

type Region = NonNullable<ReturnType<TxnRequester['cache']['tryLocate']>>;

/** The result of one lock scan request. */
export interface FoundLocks {
  /** The locks in key order, with one entry for each holder of a shared lock. */
  readonly locks: readonly kvrpcpb.LockInfo[];
  /** Whether the last key has a shared lock, which may have more holders. */
  readonly isLastShared: boolean;
  readonly region: Region;
}

export interface WantedLocks {
  /**
   * Selects transactions that began at or before this timestamp. PD must have issued it, because the scan raises the
   * store's `max_ts`.
   */
  readonly maxTs: bigint;
  /** Maximum number of locks. Each holder of a shared lock counts as one. */
  readonly limit: number;
}

/** Scans the locks from `start` to the end of its region or of the range. */
export async function scanRegionLocks(
  { requester, settings }: Pick<RequestComponents, 'requester' | 'settings'>,
  { start, end }: KeyBounds,
  { maxTs, limit }: WantedLocks,
  context: CallLimits & { readonly backoffer: () => Backoffer },
): Promise<FoundLocks> {
  for (;;) {
    const found = await requester.send(
      commands.KvScanLock,
      (region) => scanLockRequest({ start, end: earlierEnd(end, region.endKey) }, maxTs, limit),
      { ...context, key: start, ahead: true, operation: 'lock scan', attemptTimeoutMs: scanTimeoutMs },
      ({ error, locks }, region): FoundLocks | Error => {
        if (error !== undefined) return keyErrorOf(error, settings.redactKeys);
        const isLastShared = (locks.at(-1)?.sharedLockInfos.length ?? 0) > 0;
        return { locks: locks.flatMap(singleLocks), isLastShared, region };
      },
    );
    if (!(found instanceof Error)) return found;
    if (!(found instanceof KeyLockedError)) throw found;
    // An in-memory lock of a write in progress blocks the scan. It will be stored or gone in a moment.
    await context.backoffer().backoff(backoffKinds.txnLockFast, found);
  }
}

/** A locked key and the transaction that holds it. */
export interface HeldLock extends KeyLock {
  readonly key: Uint8Array;
}

/** At most `limit` locks of a range, in key order. TiKV up to 7.5 omits the pessimistic locks that it keeps in memory. */
export async function heldLocks(
  components: RequestComponents,
  range: KeyBounds,
  { maxTs, limit }: WantedLocks,
  limits: CallLimits,
): Promise<HeldLock[]> {
  const found: HeldLock[] = [];
  let cursor: Uint8Array | undefined = range.start;
  let backoffer = lazyBackoffer(components, backoffBudgets.gcResolveLock, limits);
  while (cursor !== undefined && !isEmptyBounds({ start: cursor, end: range.end }) && found.length < limit) {
    const wanted = { maxTs, limit: Math.min(limit - found.length, maxScanRequestLimit) };
    const context = { ...limits, backoffer };
    const page = await scanRegionLocks(components, { start: cursor, end: range.end }, wanted, context);
    const isCutShort = page.locks.length >= wanted.limit && found.length + page.locks.length < limit;
    const { locks, next } = isCutShort ? wholeKeysOf(page) : { ...page, next: afterRegion(range.end, page.region) };
    for (const lock of locks) if (found.length < limit) found.push(heldLockOf(lock));
    cursor = next;
    backoffer = lazyBackoffer(components, backoffBudgets.gcResolveLock, limits);
  }
  return jsonReady(found);
}

/**
 * Returns the locks of a full page, and the key at which the next page starts. If the last key has a shared lock, the
 * page may omit some of its holders. That key is then left to the next page, unless it is the only key of this one.
 */
function wholeKeysOf({ locks, isLastShared }: FoundLocks): { locks: FoundLocks['locks']; next: Uint8Array } {
  const lastKey = locks.at(-1)?.key ?? new Uint8Array(0);
  const before = isLastShared ? locks.filter(({ key }) => !equalBytes(key, lastKey)) : [];
  return before.length > 0 ? { locks: before, next: lastKey } : { locks, next: nextKey(lastKey) };
}

function heldLockOf(lock: kvrpcpb.LockInfo): HeldLock {
  return {
    key: copyOf(lock.key),
    kind: lockKindOf(lock.lockType),
    startTs: lock.lockVersion,
    forUpdateTs: lock.lockForUpdateTs,
    primary: copyOf(lock.primaryLock),
    ttlMs: lock.lockTtl,
    asyncCommit: lock.useAsyncCommit,
  };
}
