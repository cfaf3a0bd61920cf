import { backoffKinds } from '@tikv-client/backoff';
import { WriteConflictError } from '@tikv-client/errors';
import type { kvrpcpb } from '@tikv-client/kvproto';
import type { BatchTarget } from '../request/key-batches.js';
import { keyLockedError } from '../request/key-error.js';
import type { ReadComponents } from '../snapshot/components.js';
import type { TransactionCore } from '../state/transaction-core.js';

/**
 * Handles other transactions' locks that block a write. It resolves the locks of finished transactions and waits for
 * the rest. An optimistic transaction fails instead of waiting for a newer transaction, because the wait would end in a
 * conflict anyway.
 *
 * `isOpen` means that an earlier attempt got no response, so a store may already have committed this transaction. The
 * function then waits even for a newer transaction: once the key is free, the retried prewrite reveals the outcome.
 */
export async function passForeignLocks(
  { resolver, settings }: ReadComponents,
  { pessimistic, startTs, reads }: TransactionCore,
  locks: readonly kvrpcpb.LockInfo[],
  target: BatchTarget,
  isOpen = false,
): Promise<void> {
  const newer = pessimistic || isOpen ? undefined : locks.find(({ lockVersion }) => lockVersion > startTs);
  if (newer !== undefined) {
    const { lockVersion: conflictTs, key, primaryLock: primary } = newer;
    throw new WriteConflictError(
      { startTs, conflictTs, conflictCommitTs: 0n, key, primary, reason: 'optimistic' },
      { redact: settings.redactKeys },
    );
  }
  // A rival that has given up may leave no record on its primary key, which would look like a prewrite in flight until
  // the TTL ends. Readers wait for a serializable transaction's locks, so it tries its own keys again instead.
  const options = { ...target, pessimisticRegionResolve: true, waitsForPrimary: reads === undefined };
  const { ttlMs } = await resolver.resolveForWrite(locks, startTs, options);
  const [lock] = locks;
  if (ttlMs <= 0 || lock === undefined) return;
  await target.backoffer().backoffWithMax(backoffKinds.txnLock, ttlMs, keyLockedError(lock, settings.redactKeys));
}
