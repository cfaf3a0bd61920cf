import { backoffBudgets } from '@tikv-client/backoff';
import { compareBytes } from '@tikv-client/codec';
import { regroup } from '@tikv-client/region-request';
import type { CallLimits } from '@tikv-client/runtime';
import { Heartbeat } from '../lock/heartbeat.js';
import { sendKeyBatches } from '../request/key-batches.js';
import type { LockAttempt, LockFinding, LockTarget } from '../request/pessimistic-lock.js';
import type { ReadComponents } from '../snapshot/components.js';
import type { TransactionCore } from '../state/transaction-core.js';
import { lockBatch } from './lock-batch.js';
import type { LockSettings } from './lock-options.js';

const nothing = new Uint8Array(0);
const unknown: LockFinding = Object.freeze({ exists: undefined, value: undefined });

/**
 * Locks keys, which must be in ascending order and may span regions, and returns the results in the same order. With
 * `primaryFirst`, the first key is the primary key.
 */
export async function lockKeys(
  components: ReadComponents,
  core: TransactionCore,
  targets: readonly LockTarget[],
  attempt: LockAttempt<LockSettings>,
  primaryFirst: boolean,
  limits: CallLimits,
): Promise<LockFinding[]> {
  const found = Array.from<LockFinding>({ length: targets.length });
  // Keeps the new primary lock alive while waiting for the other keys. The transaction's own heartbeat may still be
  // renewing an earlier primary lock, and switches only after this call.
  const heartbeat = primaryFirst && targets.length > 1 ? new Heartbeat(components, core) : undefined;
  const run = async (indexes: readonly number[]): Promise<void> =>
    sendKeyBatches(components, {
      count: indexes.length,
      key: (at) => targets[indexes[at] ?? 0]?.key ?? nothing,
      bytes: (at) => targets[indexes[at] ?? 0]?.key.length ?? 0,
      budget: backoffBudgets.pessimisticLock,
      limits,
      readsValues: attempt.lockSettings.returnValues,
      send: async (part, where) => {
        const mine = part.flatMap((at) => indexes[at] ?? []);
        const its = mine.flatMap((index) => targets[index] ?? []);
        const result = await lockBatch(components, core, its, attempt, where);
        if (result === regroup) return regroup;
        for (const [at, index] of mine.entries()) found[index] = (result as readonly LockFinding[])[at] ?? unknown;
        if (mine.includes(0) && mine.length < targets.length) heartbeat?.start(targets[0]?.key ?? nothing);
        return undefined;
      },
    });
  const all = Array.from(targets.keys());
  // The other locks name the primary key, so its lock must exist first. Otherwise they would look abandoned.
  const split = primaryFirst && targets.length > 1 && !inOneRequest(components, targets);
  try {
    if (split) await run(all.slice(0, 1));
    await run(split ? all.slice(1) : all);
  } finally {
    heartbeat?.stop();
  }
  return found;
}

function inOneRequest({ requester, settings }: ReadComponents, targets: readonly LockTarget[]): boolean {
  const last = targets.at(-1)?.key ?? nothing;
  const region = requester.cache.tryLocate(targets[0]?.key ?? nothing);
  if (region === undefined || targets.length > settings.commitBatchKeys) return false;
  const bytes = targets.reduce((sum, { key }) => sum + key.length, 0);
  return bytes < settings.commitBatchBytes && (region.endKey.length === 0 || compareBytes(last, region.endKey) < 0);
}
