import { bytesOf } from '@tikv-client/workloads';
import type { TransactionHandle, TxnTarget } from '@tikv-client/workloads';
import { BrokenHistory } from '../broken-history.js';

/**
 * Checks that a commit which begins after another has been acknowledged does not get an earlier timestamp. The two can
 * be equal: a store can commit at the timestamp that PD issues next, and a two-phase commit can then receive that
 * timestamp from PD. No snapshot lies between the two commits.
 */
export class CommitOrder {
  #latest = 0n;
  #violation: string | undefined;

  /** Commits, and records a violation if the timestamp is below one that was acknowledged earlier. */
  async watch(txn: Pick<TransactionHandle, 'commit' | 'commitTs'>): Promise<void> {
    const before = this.#latest;
    await txn.commit();
    const { commitTs } = txn;
    if (commitTs === undefined) return;
    if (commitTs < before) {
      this.#violation ??= `violated: committed at ${commitTs}, after a commit at ${before} was acknowledged`;
    }
    if (commitTs > this.#latest) this.#latest = commitTs;
  }

  /** Throws `BrokenHistory` if a violation was recorded. */
  assertHeld(): void {
    if (this.#violation !== undefined) throw new BrokenHistory(this.#violation);
  }
}

/** Commits two independent transactions in different regions. The one that commits first must be ordered first. */
export async function commitInTurn(target: TxnTarget, session: string): Promise<void> {
  const first = await target.begin('optimistic');
  try {
    const second = await target.begin('optimistic');
    first.put(bytesOf(`c ${session}`), bytesOf('1'));
    second.put(bytesOf(`s ${session}`), bytesOf('1'));
    await second.commit();
    await first.commit();
  } catch (error) {
    await first.rollback().catch(() => undefined);
    throw error;
  }
}
