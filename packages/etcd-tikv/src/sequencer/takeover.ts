import type { KeyString } from '@tikv-client/etcd-server/internal';
import type { Logger, Random } from '@tikv-client/runtime';
import { FutureTimestampError, TxnAbortedByGcError, WriteConflictError } from 'tikv-client';
import { decodeHead, decodeOwner, encodeHead, encodeOwner } from '../format/head.js';
import type { Head, Owner, Position } from '../format/head.js';
import type { Layout } from '../format/layout.js';
import { decodeLeaseRow } from '../format/lease-row.js';
import type { LeaseRow } from '../format/lease-row.js';
import { EtcdStoreError } from '../format/store-error.js';
import { findBatch, LogGapError } from '../read/event-log.js';
import { scanRows } from '../read/scan-rows.js';
import { withTransaction } from '../read/tikv-access.js';
import type { RowReader, TikvAccess } from '../read/tikv-access.js';
import { SmallTables } from '../state/small-tables.js';
import type { SmallRows } from '../state/small-tables.js';
import { secretBytes } from './apply-batch.js';
import { writeTables } from './write-batch.js';

export interface TakeoverDeps {
  readonly tikv: TikvAccess;
  readonly layout: Layout;
  readonly random: Random;
  readonly logger: Logger;
}

/** The head and the owner of a store, read together. */
export interface Ownership {
  readonly head: Head;
  readonly owner: Owner;
  readonly readTs: bigint;
}

/** What a new sequencer starts with. */
export interface Term {
  readonly position: Position;
  readonly owner: Owner;
  readonly tables: SmallRows;
  readonly leases: Map<bigint, LeaseRow>;
}

/** Reads the current head and owner. Returns `undefined` if the store does not exist. @throws EtcdStoreError */
export async function readOwnership({ tikv, layout }: TakeoverDeps): Promise<Ownership | undefined> {
  const snapshot = await tikv.snapshot();
  snapshot.release();
  const [stored, owner, lastRow] = await snapshot.batchGet([layout.head, layout.owner, layout.lastRow]);
  if (stored !== undefined) {
    const head = decodeHead(stored);
    if (owner === undefined || lastRow === undefined) throw incomplete(layout);
    return { head, owner: decodeOwner(owner), readTs: snapshot.timestamp };
  }
  const found = await snapshot.scan({ prefix: layout.prefix }, { limit: 1, keyOnly: true });
  if (found.length === 0) return undefined;
  const problem = `TiKV has keys under ${JSON.stringify(layout.prefix)} that are not a complete store`;
  throw new EtcdStoreError('not-a-store', `${problem}; choose another store name`);
}

/**
 * Starts the next epoch, or creates the store if `seen` is `undefined`. Returns `undefined` if the head has moved since
 * it was seen. The write of the head fences the former sequencer: its next batch sees the new epoch or conflicts.
 */
export function takeOver(
  deps: TakeoverDeps,
  seen: Head | undefined,
  self: Omit<Owner, 'secret'>,
): Promise<Term | undefined> {
  const { layout, random, tikv } = deps;
  return withTransaction(tikv, async (txn, reader) => {
    const stored = await reader.get(layout.head);
    if ((stored && decodeHead(stored).batch) !== seen?.batch) return undefined;
    // Everything is loaded before the commit, because from then on the head has to keep moving.
    const tables = new SmallTables(await loadSmallRows(reader, layout));
    const leases = await loadLeases(reader, layout);
    if (seen === undefined) tables.setTokenSecret(random.bytes(secretBytes));
    // The store may have been deleted and partly restored since its head was seen.
    else if (tables.tokenSecret === undefined) throw incomplete(layout);
    const before = seen ?? emptyHead(random);
    const compactRevision = (await hasHistory(deps, reader, before)) ? before.compactRevision : before.revision;
    const head = { ...before, epoch: before.epoch + 1n, batch: before.batch + 1, compactRevision };
    const owner = { ...self, secret: random.bytes(secretBytes) };
    txn.put(layout.head, encodeHead(head));
    txn.put(layout.owner, encodeOwner(owner));
    writeTables(txn, layout, tables);
    try {
      const { commitTs } = await txn.commit();
      return { position: { ...head, readTs: commitTs! }, owner, tables: tables.rows, leases };
    } catch (error) {
      if (error instanceof WriteConflictError) return undefined;
      throw error;
    }
  });
}

/** Ends an epoch, so that the front end `heir`, or any one for 0, takes over without waiting. */
export function release({ tikv, layout }: TakeoverDeps, epoch: bigint, heir: bigint): Promise<void> {
  return withTransaction(tikv, async (txn, reader) => {
    const stored = await reader.get(layout.head);
    const head = stored && decodeHead(stored);
    if (head?.epoch !== epoch) return;
    txn.put(layout.head, encodeHead({ ...head, batch: head.batch + 1 }));
    txn.put(layout.owner, encodeOwner({ memberId: heir, peerUrl: '', secret: new Uint8Array(0) }));
    await txn.commit();
  });
}

/** Returns a random, nonzero cluster or member ID. */
export function randomId(random: Random): bigint {
  return Buffer.from(random.bytes(8)).readBigUInt64BE() || 1n;
}

function incomplete({ name }: Layout): EtcdStoreError {
  const problem = `the store ${JSON.stringify(name)} is incomplete, because its restore is running or was interrupted`;
  return new EtcdStoreError('incomplete', `${problem}; wait for it, or finish it with \`tikv restore FILE --resume\``);
}

function emptyHead(random: Random): Head {
  return { clusterId: randomId(random), epoch: 0n, batch: 0, revision: 1, compactRevision: -1, keyCount: 0, bytes: 0 };
}

async function loadSmallRows(reader: RowReader, { small }: Layout): Promise<SmallRows> {
  const found = new Map<KeyString, Uint8Array>();
  for await (const rows of scanRows(reader, small)) for (const { name, value } of rows) found.set(name, value);
  return found;
}

async function loadLeases(reader: RowReader, layout: Layout): Promise<Map<bigint, LeaseRow>> {
  const leases = new Map<bigint, LeaseRow>();
  for await (const rows of scanRows(reader, layout.leases)) {
    for (const { value } of rows) {
      const lease = decodeLeaseRow(value);
      leases.set(lease.id, lease);
    }
  }
  return leases;
}

/**
 * Returns whether TiKV still has the oldest uncompacted revision. It does not after the GC barrier has expired, or
 * after a restore, which gives all rows new timestamps.
 */
async function hasHistory({ tikv, layout, logger }: TakeoverDeps, reader: RowReader, head: Head): Promise<boolean> {
  const oldest = Math.max(head.compactRevision, 1);
  if (oldest === head.revision) return true;
  try {
    const { baseTs, baseRevision } = await findBatch(reader, layout, oldest + 1);
    const snapshot = await tikv.snapshot({ timestamp: baseTs });
    snapshot.release();
    const stored = await snapshot.get(layout.head);
    const then = stored && decodeHead(stored);
    if (then?.clusterId === head.clusterId && then.revision === baseRevision) return true;
  } catch (error) {
    if (![TxnAbortedByGcError, FutureTimestampError, LogGapError].some((kind) => error instanceof kind)) throw error;
  }
  logger.warn('TiKV no longer has the old revisions; compacting to the current one', { revision: head.revision });
  return false;
}
