import type { KeyString } from '@tikv-client/etcd-server/internal/state';
import type { Logger, Random } from '@tikv-client/runtime';
import { isDeepStrictEqual } from 'node:util';
import { WriteConflictError } from 'tikv-client';
import { decodeHead, emptyHead, encodeHead, encodeOwner } from '../format/head.js';
import type { Head, Owner, Position } from '../format/head.js';
import type { Layout } from '../format/layout.js';
import { decodeLeaseRow } from '../format/lease-row.js';
import type { LeaseRow } from '../format/lease-row.js';
import { incomplete, missing } from '../format/store-error.js';
import { scanRows } from '../read/scan-rows.js';
import { withTransaction } from '../read/tikv-access.js';
import type { RowReader, TikvAccess } from '../read/tikv-access.js';
import { SmallTables } from '../state/small-tables.js';
import type { SmallRows } from '../state/small-tables.js';
import { secretBytes } from './apply-batch.js';
import { hasHistory } from './history-check.js';
import type { HistoryCheckDeps } from './history-check.js';
import { writeTables } from './write-batch.js';

export interface TakeoverDeps {
  readonly tikv: TikvAccess;
  readonly layout: Layout;
  readonly random: Random;
  readonly logger: Logger;
}

/** The resources with which a takeover decides whether, and with how much history, a store is served. */
export interface OpeningDeps extends TakeoverDeps, HistoryCheckDeps {
  /** Whether a missing store is an error. Otherwise it is created. */
  readonly mustExist: boolean;
}

/** The initial state of a new sequencer. */
export interface Term {
  readonly position: Position;
  readonly owner: Owner;
  readonly tables: SmallRows;
  readonly leases: Map<bigint, LeaseRow>;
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
