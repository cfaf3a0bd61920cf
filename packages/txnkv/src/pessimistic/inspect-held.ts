import type { CallLimits } from '@tikv-client/runtime';
import type { LockFinding, LockTarget } from '../request/pessimistic-lock.js';
import type { ReadComponents } from '../snapshot/components.js';
import type { TransactionCore } from '../state/transaction-core.js';
import { lockKeys } from './lock-keys.js';
import type { LockSettings } from './lock-options.js';
import type { Held } from './statement-locks.js';

/** A key that the transaction has locked, and whose value or existence a call needs. */
export interface HeldTarget extends LockTarget {
  readonly held: Held;
}

/**
 * Reads keys that the transaction has locked, by repeating each lock request at the lock's own `for_update_ts`. If a
 * lock was lost and another transaction has committed the key since, the request fails with `WriteConflictError`. A
 * later timestamp would silently take the lock again and hide that commit. `targets` are in ascending key order.
 */
export async function inspectHeld(
  components: ReadComponents,
  core: TransactionCore,
  targets: readonly HeldTarget[],
  lockSettings: LockSettings,
  limits: CallLimits,
): Promise<Held[]> {
  const byTimestamp = new Map<bigint, HeldTarget[]>();
  for (const target of targets) {
    const group = byTimestamp.get(target.held.forUpdateTs);
    if (group === undefined) byTimestamp.set(target.held.forUpdateTs, [target]);
    else group.push(target);
  }
  const inspected: Held[] = [];
  for (const [forUpdateTs, group] of byTimestamp) {
    const primary = core.primary ?? new Uint8Array(0);
    const attempt = { primary, forUpdateTs, isFirstLock: false, isFair: false, lockSettings };
    const found = await lockKeys(components, core, group, attempt, false, limits);
    for (const [index, target] of group.entries())
      inspected.push({ ...target.held, ...learnt(target, found[index], lockSettings) });
  }
  return inspected;
}

/** The key's existence and value, as far as a successful lock request reveals them. */
export function learnt(
  { mustBeAbsent }: LockTarget,
  finding: LockFinding | undefined,
  lockSettings: LockSettings,
): Pick<Held, 'exists' | 'value' | 'valueKnown'> {
  const exists = finding?.exists ?? (mustBeAbsent ? false : undefined);
  const value = finding?.value;
  return { exists, value, valueKnown: lockSettings.returnValues || exists === false || value !== undefined };
}
