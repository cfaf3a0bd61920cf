import type { TurnBudget } from '@tikv-client/etcd-server/internal';
import type { Transaction } from 'tikv-client';
import { encodeHead } from '../format/head.js';
import type { Head } from '../format/head.js';
import { leaseName } from '../format/layout.js';
import type { Layout } from '../format/layout.js';
import { encodeAttachment, encodeLeaseRow } from '../format/lease-row.js';
import { encodeLogRows } from '../format/log-row.js';
import type { SmallTables } from '../state/small-tables.js';
import type { AppliedBatch } from './apply-batch.js';

type Writes = Pick<Transaction, 'delete' | 'put' | 'startTs'>;

/** The size of a small change in the log, such as a deletion. */
const logBytesPerRecord = 32;

/** Returns whether a batch has anything to commit. */
export function hasEffect({ head, leases, ledger, tables }: AppliedBatch, before: Head): boolean {
  const isCompacted = head.compactRevision !== before.compactRevision;
  // Lease events count too: a lease that is revoked and granted again may have the same row, but its TTL must restart.
  return ledger.changes.length + ledger.leaseEvents.length + leases.size > 0 || tables !== undefined || isCompacted;
}

/**
 * Adds the rows of a batch to its transaction. `before` is the head (the store's metadata row) that the transaction has
 * read.
 */
export async function writeBatch(
  txn: Writes,
  layout: Layout,
  batch: AppliedBatch,
  before: Head,
  budget: TurnBudget,
): Promise<void> {
  const { head, leases, ledger, tables } = batch;
  txn.put(layout.head, encodeHead(head));
  for (const [key, next] of ledger.after) {
    const old = ledger.before.get(key);
    if (old !== undefined || next !== undefined) write(txn, layout.keys.keyOf(key), next?.record);
    if (old !== undefined && old.lease !== 0n && old.lease !== next?.lease) {
      txn.delete(layout.attachmentsOf(old.lease).keyOf(key));
    }
    if (next !== undefined && next.lease !== 0n && (old?.lease !== next.lease || old.bytes !== next.bytes)) {
      txn.put(layout.attachmentsOf(next.lease).keyOf(key), encodeAttachment(next.bytes));
    }
    const turn = budget.spend(1);
    if (turn !== undefined) await turn;
  }
  const changes = { baseTs: txn.startTs, baseRevision: before.revision, changes: ledger.changes };
  for (const [name, value] of encodeLogRows(changes)) {
    txn.put(layout.log.keyOf(name), value);
    await budget.spend(value.length / logBytesPerRecord);
  }
  for (const [id, row] of leases) write(txn, layout.leases.keyOf(leaseName(id)), row && encodeLeaseRow(row));
  if (tables !== undefined) writeTables(txn, layout, tables);
}

/** Adds the changed users, roles, alarms and other `SmallTables` rows to a transaction. */
export function writeTables(txn: Writes, { small }: Layout, { changed, rows }: SmallTables): void {
  for (const name of changed) write(txn, small.keyOf(name), rows.get(name));
}

function write(txn: Writes, key: Uint8Array, value: Uint8Array | undefined): void {
  if (value === undefined) txn.delete(key);
  else txn.put(key, value);
}
