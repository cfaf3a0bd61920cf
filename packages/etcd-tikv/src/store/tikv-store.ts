import type { etcdserverpb } from '@tikv-client/etcd-proto';
import type { StoreObserver } from '@tikv-client/etcd-server';
import { anonymous, Refusal, TurnBudget, turnsOf } from '@tikv-client/etcd-server/internal';
import type { Caller, NextTurn, ServedState, ServedStore } from '@tikv-client/etcd-server/internal';
import {
  databaseBytes,
  decodeRange,
  footprintOf,
  mayHavePrevious,
  partialState,
} from '@tikv-client/etcd-server/internal/state';
import type {
  ReadMeter,
  Change,
  ChangeHistory,
  KeyString,
  Lease,
  StoredRange,
  StoredTxn,
} from '@tikv-client/etcd-server/internal/state';
import { waitWithin } from '@tikv-client/runtime';
import type { Logger } from '@tikv-client/runtime';
import { TikvError, TxnAbortedByGcError } from 'tikv-client';
import type { Position } from '../format/head.js';
import { decodeLeaseRow } from '../format/lease-row.js';
import type { LeaseRow } from '../format/lease-row.js';
import { Budget } from '../read/budget.js';
import { LogPages } from '../read/log-pages.js';
import { PositionReader } from '../read/position-reader.js';
import type { ReadLimits, ReadParts } from '../read/position-reader.js';
import { RangeCounts } from '../read/range-counts.js';
import { ReadHealth } from '../read/read-health.js';
import type { ReadHealthDeps } from '../read/read-health.js';
import { RecentBatches } from '../read/recent-batches.js';
import { scanRows } from '../read/scan-rows.js';
import { unwritableKeys } from '../read/unwritable-keys.js';
import { loadKeys } from '../state/load-keys.js';
import { SmallTables } from '../state/small-tables.js';
import type { Update } from './update.js';

export interface TikvStoreDeps extends ReadHealthDeps {
  readonly logger: Logger;
  readonly maxReadBytes: number;
  /** How long a renewal waits for each page of its lease's keys, in milliseconds. */
  readonly renewalReadMs: number;
}

/** A lease that a batch granted, or the ID of one that it revoked. */
export type LeaseEvent = Lease | bigint;

/** The position before the first update. Nothing is served at it. */
const unknown: Position = {
  clusterId: 0n,
  epoch: 0n,
  batch: 0,
  revision: 1,
  compactRevision: -1,
  keyCount: 0,
  bytes: 0,
  readTs: 0n,
};

/**
 * A front end's view of a store in TiKV. It moves only to positions (committed states) that a sequencer has published,
 * and never back. Its memory does not depend on the number of keys.
 */
export class TikvStore implements ServedStore {
  readonly tables = new SmallTables();
  /** All leases while this front end is the sequencer, and otherwise none. */
  leases = new Map<bigint, LeaseRow>();
  readonly state: ServedState;
  readonly health: ReadHealth;
  readonly #deps: TikvStoreDeps;
  readonly #parts: ReadParts;
  readonly #observers = new Set<StoreObserver>();
  readonly #revisions = { revision: unknown.revision, compactRevision: unknown.compactRevision };
  #reader: PositionReader;

  constructor(deps: TikvStoreDeps) {
    const { auth, alarms, downgrade, permission } = this.tables;
    this.#deps = deps;
    this.health = new ReadHealth(deps);
    this.#parts = {
      snapshots: this.health,
      layout: deps.layout,
      recent: new RecentBatches(),
      pages: new LogPages(),
      counts: new RangeCounts(),
    };
    this.#reader = new PositionReader(this.#parts, unknown);
    this.state = {
      keys: this.#revisions,
      leases: { get: (id) => this.leases.get(id), all: () => this.leases.values() },
      auth,
      alarms,
      downgrade,
      permission,
    };
  }

  get reader(): PositionReader {
    return this.#reader;
  }

  get position(): Position {
    return this.#reader.position;
  }

  get appliedIndex(): bigint {
    return BigInt(this.position.batch);
  }

  get bytes(): number {
    return this.bytesInUse;
  }

  get bytesInUse(): number {
    return databaseBytes(this.position.bytes);
  }

  countKeys(): number {
    return this.position.keyCount;
  }

  observe(observer: StoreObserver): () => void {
    this.#observers.add(observer);
    return () => void this.#observers.delete(observer);
  }

  /** Moves to a published position and notifies the observers. Returns false, and does nothing, if it is older. */
  adopt({ position, batch, tables }: Update, leaseEvents: readonly LeaseEvent[] = []): boolean {
    const before = this.position;
    if (position.batch < before.batch) return false;
    this.#reader = new PositionReader(this.#parts, position);
    this.#revisions.revision = position.revision;
    this.#revisions.compactRevision = position.compactRevision;
    if (tables !== undefined) this.tables.load(tables);
    const isNext = batch?.baseRevision === before.revision;
    if (!isNext && position.revision !== before.revision) {
      this.#parts.recent.clear();
      for (const observer of this.#observers) observer.restored();
      return true;
    }
    if (isNext) this.#parts.recent.add(batch);
    const revisions = isNext ? byRevision(batch.changes) : [];
    for (const observer of this.#observers) {
      for (const changes of revisions) observer.changed(changes[0]!.main, changes);
      for (const event of leaseEvents) {
        if (typeof event === 'bigint') observer.leaseRevoked(event);
        else observer.leaseGranted(event);
      }
      if (position.compactRevision > before.compactRevision) {
        observer.compacted(position.compactRevision, before.compactRevision);
      }
      observer.applied?.();
    }
    return true;
  }

  rangeRecords(request: etcdserverpb.RangeRequest, nextTurn: NextTurn, meter?: ReadMeter): Promise<StoredRange> {
    return this.#reader.range(request, this.#limits(nextTurn, meter)).catch(this.#readFailed);
  }

  rangePart(request: etcdserverpb.RangeRequest, meter?: ReadMeter): Promise<etcdserverpb.RangeResponse> {
    const limits = this.#limits(turnsOf(this.#deps.clock), meter);
    return this.#reader.range(request, limits, false).then(decodeRange, this.#readFailed);
  }

  readTxn(request: etcdserverpb.TxnRequest, nextTurn: NextTurn, meter?: ReadMeter): Promise<StoredTxn> {
    return this.#readTxn(this.#reader, request, this.#limits(nextTurn, meter)).catch(this.#readFailed);
  }

  history(): ChangeHistory {
    const reader = this.#reader;
    return { read: (from, to, take) => reader.events(from, to, take).catch(this.#readFailed), close: () => undefined };
  }

  previousRecords(changes: readonly Change[]): (Uint8Array | undefined)[] | Promise<(Uint8Array | undefined)[]> {
    const reader = this.#reader;
    const missing: number[] = [];
    const records = changes.map((change, at) => {
      if (!mayHavePrevious(change, reader.position.compactRevision)) return undefined;
      const record = this.#parts.recent.previousOf(change);
      if (record === undefined) missing.push(at);
      return record;
    });
    if (missing.length === 0) return records;
    return reader.previousRecords(missing.map((at) => changes[at]!)).then((found) => {
      for (const [place, at] of missing.entries()) records[at] = found[place];
      return records;
    }, this.#readFailed);
  }

  async leaseIds(): Promise<bigint[]> {
    const ids: bigint[] = [];
    try {
      for await (const rows of scanRows(await this.#reader.rows(), this.#deps.layout.leases)) {
        for (const { value } of rows) ids.push(decodeLeaseRow(value).id);
      }
    } catch (error) {
      this.#readFailed(error);
    }
    return ids;
  }

  leaseKeys(id: bigint): Promise<KeyString[]> {
    return this.#leaseKeys(id).catch(this.#readFailed);
  }

  /** While the keys cannot be read, any authenticated user may renew. Otherwise an outage would expire the lease. */
  keysToRenew(id: bigint, caller: Caller): Promise<KeyString[]> {
    return this.#firstUnwritable(id, caller).catch((error: unknown) => {
      if (error instanceof TikvError || error instanceof Refusal) return [];
      throw error;
    });
  }

  /** Resolves at once, because TiKV's garbage collection frees the space later. */
  async compacted(): Promise<void> {}

  /** Does nothing, because there is no file to rewrite. */
  async defragment(): Promise<void> {}

  /**
   * Runs a read-only transaction. It preloads only the keys of the comparisons and of single-key reads. Ranges and old
   * revisions are read in the same way as outside a transaction.
   */
  async #readTxn(reader: PositionReader, request: etcdserverpb.TxnRequest, limits: ReadLimits): Promise<StoredTxn> {
    const isExternal = ({ rangeEnd, revision }: etcdserverpb.RangeRequest): boolean =>
      rangeEnd.length > 0 || revision > 0n;
    const footprint = footprintOf({ kind: 'txn', request, caller: anonymous }, isExternal);
    const keys = await loadKeys(await reader.rows(), this.#deps.layout, [footprint], (cost) =>
      limits.budget.charge(cost),
    );
    const state = await partialState(
      {
        revisions: reader.position,
        keys,
        leases: [],
        tables: this.tables,
        readElsewhere: (range) => (isExternal(range) ? reader.range(range, limits) : undefined),
      },
      new TurnBudget(limits.nextTurn),
    );
    return state.readTxn(request);
  }

  async #firstUnwritable(id: bigint, caller: Caller): Promise<KeyString[]> {
    const { clock, layout, renewalReadMs } = this.#deps;
    const opening = this.#reader.rows();
    // Opening a snapshot can need PD, so it gets the same time limit as a page of keys.
    const late = (): Error => new Refusal('timeout');
    const reader = await waitWithin(opening, clock, { deadline: clock.monotonic() + renewalReadMs }, late);
    const access = { auth: this.tables.auth, caller };
    for await (const { name } of unwritableKeys(reader, layout.attachmentsOf(id), access, renewalReadMs)) return [name];
    return [];
  }

  async #leaseKeys(id: bigint): Promise<KeyString[]> {
    const keys: KeyString[] = [];
    const table = this.#deps.layout.attachmentsOf(id);
    for await (const rows of scanRows(await this.#reader.rows(), table, { keyOnly: true })) {
      for (const { name } of rows) keys.push(name);
    }
    return keys;
  }

  #limits(nextTurn: NextTurn, meter: ReadMeter | undefined): ReadLimits {
    return { budget: new Budget('read', this.#deps.maxReadBytes, meter), nextTurn };
  }

  /**
   * Converts TiKV's errors to those that etcd's clients know. The cause may name other users' keys, so it is only
   * logged.
   */
  readonly #readFailed = (error: unknown): never => {
    if (!(error instanceof TikvError)) throw error;
    this.#deps.logger.warn('failed to read from TiKV', { error: error.message });
    throw new Refusal(error instanceof TxnAbortedByGcError ? 'compacted' : 'timeout');
  };
}

function byRevision(changes: readonly Change[]): Change[][] {
  const revisions: Change[][] = [];
  for (const change of changes) {
    if (change.sub === 0) revisions.push([change]);
    else revisions.at(-1)!.push(change);
  }
  return revisions;
}
