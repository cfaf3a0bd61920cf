import type { KeyString } from '@tikv-client/etcd-server/internal';
import type { Logger, Random } from '@tikv-client/runtime';
import { isDeepStrictEqual } from 'node:util';
import { FutureTimestampError, TxnAbortedByGcError, WriteConflictError } from 'tikv-client';
import type { KeyHistory } from 'tikv-client';
import { decodeHead, decodeOwner, encodeHead, encodeOwner } from '../format/head.js';
import type { Head, Owner, Position } from '../format/head.js';
import { logName } from '../format/layout.js';
import type { Layout } from '../format/layout.js';
import { decodeLeaseRow } from '../format/lease-row.js';
import type { LeaseRow } from '../format/lease-row.js';
import { decodeLogRow } from '../format/log-row.js';
import { EtcdStoreError } from '../format/store-error.js';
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

/** The resources with which a takeover decides whether, and with how much history, a store is served. */
export interface OpeningDeps extends TakeoverDeps {
  /** Whether a missing store is an error. Otherwise it is created. */
  readonly mustExist: boolean;
  /** Reads the versions of a TiKV key. */
  readonly keyHistory: (key: Uint8Array) => Promise<KeyHistory>;
}

/** A store's head (its metadata row) and owner (the row that names the sequencer), read from one snapshot. */
export interface Ownership {
  readonly head: Head;
  readonly owner: Owner;
  readonly readTs: bigint;
}

/** The initial state of a new sequencer. */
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
  const keys = [layout.head, layout.owner, layout.lastRow, layout.restoreMarker];
  const [stored, owner, lastRow, restoreMarker] = await snapshot.batchGet(keys);
  if (stored !== undefined) {
    const head = decodeHead(stored);
    if (restoreMarker !== undefined) throw incomplete(layout, 'repeat `etcd-tikv snapshot restore`');
    if (owner === undefined || lastRow === undefined) throw incomplete(layout);
    return { head, owner: decodeOwner(owner), readTs: snapshot.timestamp };
  }
  const found = await snapshot.scan({ prefix: layout.prefix }, { limit: 1, keyOnly: true });
  if (found.length === 0) return undefined;
  const problem = `TiKV has keys under ${JSON.stringify(layout.prefix)} that are not a complete store`;
  const advice = 'choose another store name, or repeat the `tikv delete` that was interrupted';
  throw new EtcdStoreError('not-a-store', `${problem}; ${advice}`);
}

/**
 * Starts the next epoch, or creates the store if `seen` is `undefined`. Returns `undefined` if the head has moved since
 * it was seen. The write of the head fences the former sequencer: its next batch sees the new epoch or conflicts.
 */
export function takeOver(
  deps: OpeningDeps,
  seen: Head | undefined,
  self: Omit<Owner, 'secret'>,
): Promise<Term | undefined> {
  const { layout, logger, mustExist, random, tikv } = deps;
  return withTransaction(tikv, async (txn, reader) => {
    const stored = await reader.get(layout.head);
    // A restored store can have the batch number of the one that it replaced.
    if (!isDeepStrictEqual(stored && decodeHead(stored), seen)) return undefined;
    if (seen === undefined && mustExist) throw missing(layout);
    // Load everything before the commit. After it, the other front ends take over unless the head keeps changing.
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
      if (seen === undefined) {
        logger.info('created a new, empty store', { store: layout.name, 'cluster-id': head.clusterId.toString(16) });
      }
      return { position: { ...head, readTs: commitTs! }, owner, tables: tables.rows, leases };
    } catch (error) {
      if (error instanceof WriteConflictError) return undefined;
      throw error;
    }
  });
}

/** Ends an epoch, so that the front end `heir` takes over without waiting. If `heir` is 0, any front end may. */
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

/** Returns the error for a store that does not exist and must not be created. */
export function missing({ name }: Layout): EtcdStoreError {
  const problem = `the store ${JSON.stringify(name)} does not exist, and this front end may not create it`;
  return new EtcdStoreError('missing', `${problem}; check its name, the cluster and the keyspace, or restore it`);
}

function incomplete({ name }: Layout, remedy = 'finish `tikv restore` with --resume'): EtcdStoreError {
  const problem = `the store ${JSON.stringify(name)} is incomplete, because its restore is running or was interrupted`;
  return new EtcdStoreError('incomplete', `${problem}; wait for it, or ${remedy}`);
}

/** Returns the head of a store without keys, with a new cluster ID. */
export function emptyHead(random: Random): Head {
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
 * Returns whether TiKV still has every uncompacted revision. It does not after the GC barrier has expired, or after
 * `tikv restore`: the timestamps in the log may then select another copy of the store, or none.
 */
async function hasHistory(deps: OpeningDeps, reader: RowReader, head: Head): Promise<boolean> {
  const oldest = Math.max(head.compactRevision, 1);
  if (oldest === head.revision || (await isReadable(deps, reader, oldest))) return true;
  deps.logger.warn('TiKV no longer has the old revisions; compacting to the current one', { revision: head.revision });
  return false;
}

/**
 * Returns whether the history after the revision `oldest` can still be read. A restore rewrites every row, so if the
 * oldest log row is still the version that its batch wrote, all later rows are too.
 */
async function isReadable(
  { keyHistory, layout, tikv }: OpeningDeps,
  reader: RowReader,
  oldest: number,
): Promise<boolean> {
  const { log } = layout;
  const [row] = await reader.scan({ start: log.keyOf(logName(oldest + 1, 0)), end: log.end }, { limit: 1 });
  if (row === undefined) return false;
  const { baseRevision, baseTs, changes } = decodeLogRow(row.value);
  if (changes[0]!.main > oldest + 1) return false;
  const { lock, versions } = await keyHistory(row.key);
  // The row of a committed batch can still be locked, with no committed version yet.
  if (lock?.startTs !== baseTs && versions.find(({ kind }) => kind === 'put')?.startTs !== baseTs) return false;
  try {
    const snapshot = await tikv.snapshot({ timestamp: baseTs });
    snapshot.release();
    const stored = await snapshot.get(layout.head);
    return stored !== undefined && decodeHead(stored).revision === baseRevision;
  } catch (error) {
    if (error instanceof TxnAbortedByGcError || error instanceof FutureTimestampError) return false;
    throw error;
  }
}
