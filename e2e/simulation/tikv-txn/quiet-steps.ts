// Interleavings that random sessions produce too rarely. They run before the faults begin.
import type { TikvClient } from 'tikv-client';
import { WriteConflictError } from 'tikv-client';
import { BrokenHistory } from '../broken-history.js';

const rounds = 3;

/**
 * Locks a key that a one-phase commit has just written, and then another key, while no other client requests
 * timestamps. The fair lock's conflict timestamp is then one that PD has not issued. With busy sessions, PD would issue
 * it before a store could notice that a client has used it too early.
 */
export async function lockAfterOnePhaseCommit(client: TikvClient): Promise<void> {
  for (let round = 0; round < rounds; round += 1) {
    const locker = await client.begin({ mode: 'pessimistic' });
    const writer = await client.begin({ onePhaseCommit: true });
    writer.put('q written', `${round}`);
    await writer.commit();
    await locker.getForUpdate('q written');
    await locker.getForUpdate('q other');
    await locker.rollback();
  }
}

/** Rolls a transaction back before its prewrite arrives. The rollback record must then reject that prewrite. */
export async function commitAfterRollback(client: TikvClient): Promise<void> {
  const txn = await client.begin();
  txn.put('q late', 'v');
  const { kind } = await client.txn.getOutcome({ primary: 'q late', startTs: txn.startTs });
  try {
    await txn.commit();
  } catch (error) {
    if (error instanceof WriteConflictError) return;
    throw error;
  }
  throw new BrokenHistory(`violated: transaction ${txn.startTs} committed after its outcome was ${kind}`);
}
