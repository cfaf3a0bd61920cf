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
 *
 * `mayBeDeadlocked` is called before each pause of an optimistic transaction, which gives up if it resolves to true.
 */
export async function passForeignLocks(
  { resolver, settings }: ReadComponents,
  core: TransactionCore,
  locks: readonly kvrpcpb.LockInfo[],
  target: BatchTarget,
  isOpen = false,
  mayBeDeadlocked?: () => Promise<boolean>,
): Promise<void> {
  const { pessimistic, startTs } = core;
  const mayGiveUp = !pessimistic && !isOpen;
  const conflict = ({ lockVersion: conflictTs, key, primaryLock: primary }: kvrpcpb.LockInfo): Error =>
    new WriteConflictError(
      { startTs, conflictTs, conflictCommitTs: 0n, key, primary, reason: 'optimistic' },
      { redact: settings.redactKeys },
    );
  const newer = locks.find(({ lockVersion }) => lockVersion > startTs);
  if (mayGiveUp && newer !== undefined) throw conflict(newer);
  const options = { ...target, pessimisticRegionResolve: true, waitsForPrimary: false };
  const { ttlMs } = await resolver.resolveForWrite(locks, startTs, options);
  const [lock] = locks;
  if (ttlMs <= 0 || lock === undefined) return;
  if (mayGiveUp && (await mayBeDeadlocked?.()) === true) {
    core.hasGivenWay = true;
    throw conflict(lock);
  }
  await target.backoffer().backoffWithMax(backoffKinds.txnLockFast, ttlMs, keyLockedError(lock, settings.redactKeys));
}
