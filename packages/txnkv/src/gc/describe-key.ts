import { backoffBudgets, backoffKinds } from '@tikv-client/backoff';
import { nextKey } from '@tikv-client/codec';
import { commands } from '@tikv-client/kvproto';
import type { kvrpcpb } from '@tikv-client/kvproto';
import type { CallLimits } from '@tikv-client/runtime';
import { jsonReady } from '@tikv-client/runtime';
import { checkTxnStatusRequest } from '../request/check-txn-status.js';
import type { RequestComponents } from '../request/components.js';
import type { KeyHistory, KeyLock } from '../request/mvcc-get-by-key.js';
import { lockKindOf } from '../request/mvcc-get-by-key.js';
import { lazyBackoffer } from '../request/new-backoffer.js';
import { readHistory } from '../snapshot/read-history.js';
import type { ReadComponents } from '../snapshot/components.js';
import { scanRegionLocks } from './scan-locks.js';

/** The limit of the lock scan. In practice, fewer transactions than this hold a shared lock on one key. */
const maxHolders = 1024;

/**
 * Reads the history of a key, with all fields of its lock. `MvccGetByKey` omits the lock's TTL, `for_update_ts` and
 * async-commit flag, so a second request reads them. If the lock is released in between, the history is read again.
 */
export async function describeKey(
  components: ReadComponents,
  key: Uint8Array,
  limits: CallLimits,
): Promise<KeyHistory> {
  const backoffer = lazyBackoffer(components, backoffBudgets.snapshotGet, limits);
  for (;;) {
    const history = await readHistory(components, key, limits);
    const { lock, versions } = history;
    if (lock === undefined) return history;
    const wanted = { maxTs: await components.timestamps.notAhead(lock.startTs, limits), limit: maxHolders };
    const { locks } = await scanRegionLocks(components, { start: key, end: nextKey(key) }, wanted, {
      ...limits,
      backoffer,
    });
    let details = locks.find(({ lockVersion }) => lockVersion === lock.startTs);
    if (lock.kind === 'pessimistic') details ??= await readMemoryLock(components, key, wanted.maxTs, limits);
    if (details !== undefined) return jsonReady({ lock: completed(lock, details), versions });
    await backoffer().backoff(backoffKinds.txnLockFast, new Error('the lock of the key changed while it was read'));
  }
}

function completed(lock: KeyLock, { lockType, lockForUpdateTs, lockTtl, useAsyncCommit }: kvrpcpb.LockInfo): KeyLock {
  return {
    ...lock,
    kind: lockKindOf(lockType),
    forUpdateTs: lockForUpdateTs,
    ttlMs: lockTtl,
    asyncCommit: useAsyncCommit,
  };
}

/**
 * Reads a lock that `KvScanLock` misses: TiKV up to 7.5 does not scan in-memory pessimistic locks. It sends a status
 * check whose current and caller timestamps are 0, so the check can neither expire the lock nor raise its
 * `min_commit_ts`. Resolves to undefined if the lock is gone.
 */
function readMemoryLock(
  { requester }: RequestComponents,
  key: Uint8Array,
  startTs: bigint,
  limits: CallLimits,
): Promise<kvrpcpb.LockInfo | undefined> {
  const readOnly = { callerStartTs: 0n, currentTs: 0n, rollbackIfNotExist: false, forceSyncCommit: false };
  const request = checkTxnStatusRequest({ ...readOnly, primary: key, startTs, pessimistic: true });
  return requester.send(
    commands.KvCheckTxnStatus,
    { ...request, verifyIsPrimary: false },
    { ...limits, key, operation: 'key history' },
    ({ lockInfo }) => lockInfo,
  );
}
