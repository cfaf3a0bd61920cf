import { InvalidArgumentError } from '@tikv-client/errors';
import type { CallLimits } from '@tikv-client/runtime';
import type { LockFinding, LockTarget } from '../request/pessimistic-lock.js';
import type { LockSettings } from '../pessimistic/lock-options.js';
import type { ReadView } from '../snapshot/read-view.js';
import type { TransactionCore } from '../state/transaction-core.js';

/**
 * Marks keys as locked in the buffer. No store locks them before the commit, which checks that they have not changed.
 */
export async function lockOptimistically(
  { view, core }: { readonly view: ReadView; readonly core: TransactionCore },
  targets: readonly LockTarget[],
  lockSettings: LockSettings,
  limits: CallLimits,
): Promise<LockFinding[]> {
  if (lockSettings.shared)
    throw new InvalidArgumentError('options.shared', 'used in a pessimistic transaction', 'an optimistic transaction');
  const reads = lockSettings.returnValues || lockSettings.checkExistence;
  const values = reads
    ? await view.reader.batchGet(
        targets.map(({ key }) => key),
        limits,
      )
    : [];
  core.assertActive();
  return targets.map(({ key }, index) => {
    const value = values[index];
    if (reads) core.reads?.addPoint(key, value);
    const exists = reads ? value !== undefined : undefined;
    if (!lockSettings.lockOnlyIfExists || exists === true) core.buffer.setFlags(key, 'setLocked');
    return { exists, value };
  });
}
