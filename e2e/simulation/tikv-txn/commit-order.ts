import { bytesOf } from '@tikv-client/workloads';
import type { TransactionHandle, TxnTarget } from '@tikv-client/workloads';
import { BrokenHistory } from '../broken-history.js';

/**
 * A commit that begins after another has been acknowledged does not get an earlier timestamp. The two can be equal: a store can commit
 * at the timestamp that PD issues next, and a two-phase commit can be the one to receive it. No snapshot then lies between them.
 */
export class CommitOrder {
  #latest = 0n;
  #violation: string | undefined;

  /** Commits, and notes a timestamp below one that was acknowledged before. */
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

  /** Throws `BrokenHistory` when there was one. */
  demandKept(): void {
    if (this.#violation !== undefined) throw new BrokenHistory(this.#violation);
  }
}

/** Two transactions in different regions that know nothing of each other: who has ended when the other commits comes first. */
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
