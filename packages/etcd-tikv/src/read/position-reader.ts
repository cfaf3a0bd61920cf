import type { etcdserverpb } from '@tikv-client/etcd-proto';
import type { NextTurn } from '@tikv-client/etcd-server/internal';
import { readRevision } from '@tikv-client/etcd-server/internal/state';
import type { Change, KeyString, Page, StoredRange } from '@tikv-client/etcd-server/internal/state';
import type { Position } from '../format/head.js';
import type { Layout } from '../format/layout.js';
import type { Budget } from './budget.js';
import { findBatch, readLog } from './event-log.js';
import { KeyView } from './key-view.js';
import type { Span } from './key-view.js';
import type { LogPages, PageBase } from './log-pages.js';
import type { RangeCounts } from './range-counts.js';
import type { ReadHealth } from './read-health.js';
import { readRange } from './read-range.js';
import type { RecentBatches } from './recent-batches.js';
import type { RowReader } from './tikv-access.js';

/** The resources that the readers of all positions share. */
export interface ReadParts {
  readonly snapshots: Pick<ReadHealth, 'open'>;
  readonly layout: Layout;
  readonly recent: RecentBatches;
  readonly pages: LogPages;
  readonly counts: RangeCounts;
}

/** The limits of one request. */
export interface ReadLimits {
  readonly budget: Budget;
  readonly nextTurn: NextTurn;
}

/**
 * Reads a store as it was at one position (the state after one commit), including its history. Later commits do not
 * affect it.
 */
export class PositionReader {
  readonly position: Position;
  readonly #parts: ReadParts;
  #rows: Promise<RowReader> | undefined;
  /** The changes whose previous records were requested in the current task, and the read that serves them all. */
  #previous: { readonly changes: Change[]; readonly read: Promise<Map<Change, Uint8Array | undefined>> } | undefined;

  constructor(parts: ReadParts, position: Position) {
    this.#parts = parts;
    this.position = position;
  }

  /** Returns the snapshot at the position. All reads share it, so that its cache serves hot keys. */
  rows(): Promise<RowReader> {
    this.#rows ??= this.#parts.snapshots.open(this.position.readTs, { cache: true }).catch((error: unknown) => {
      this.#rows = undefined;
      throw error;
    });
    return this.#rows;
  }

  /** Returns the keys at an uncompacted revision. */
  async viewAt(revision: number): Promise<KeyView> {
    const { layout, recent, snapshots } = this.#parts;
    if (revision === this.position.revision) return new KeyView(await this.rows(), layout);
    const next = revision + 1;
    const { baseTs, baseRevision } = recent.find(next) ?? (await findBatch(await this.rows(), layout, next));
    const overlay = new Map<KeyString, Uint8Array | undefined>();
    await this.changes(baseRevision + 1, revision, ({ key, deleted, record }) => {
      overlay.set(key, deleted ? undefined : record);
      return true;
    });
    return new KeyView(await snapshots.open(baseTs), layout, overlay);
  }

  /**
   * Reads a range. Without `countsAll`, only the keys that were read are counted.
   * @throws Refusal for a bad revision
   */
  async range(request: etcdserverpb.RangeRequest, limits: ReadLimits, countsAll = true): Promise<StoredRange> {
    const { revision, compactRevision } = this.position;
    const at = readRevision(request.revision, revision, compactRevision);
    const view = await this.viewAt(at);
    const { budget, nextTurn } = limits;
    const { counts } = this.#parts;
    const count = countsAll ? (span: Span, page?: Page) => counts.count(view, at, span, nextTurn, page) : undefined;
    return readRange({ view, revision, count, budget, nextTurn }, request);
  }

  /** Passes the changes of the revisions `from` to `to` to `take`, until that returns false. */
  async changes(from: number, to: number, take: (change: Change) => boolean): Promise<void> {
    const { layout, recent } = this.#parts;
    if (from > to || recent.read(from, to, take)) return;
    await readLog(await this.rows(), layout, { from, to }, take);
  }

  /**
   * Like `changes`, for watchers. What it reads from TiKV goes into a shared page cache, which also lets
   * `previousRecords` find the previous records without replaying the log.
   */
  async events(from: number, to: number, take: (change: Change) => boolean): Promise<void> {
    const { pages, recent } = this.#parts;
    if (from > to || recent.read(from, to, take)) return;
    await pages.read(from, to, take, (...range) => this.changes(...range));
  }

  /** Returns the record that each key had in the revision before its change. That revision must not be compacted. */
  async previousRecords(changes: readonly Change[]): Promise<(Uint8Array | undefined)[]> {
    const found = new Map<Change, Uint8Array | undefined>();
    const unread = new Map<PageBase | undefined, Change[]>();
    for (const change of changes) {
      const origin = this.#parts.pages.originOf(change);
      if (origin !== undefined && 'record' in origin) found.set(change, origin.deleted ? undefined : origin.record);
      else if (unread.has(origin)) unread.get(origin)!.push(change);
      else unread.set(origin, [change]);
    }
    const reads = Array.from(unread, async ([base, some]) => {
      const keys = some.map(({ key }) => key);
      const records = await (base === undefined ? this.#replayShared(some) : (await this.#viewOf(base)).getMany(keys));
      for (const [at, change] of some.entries()) found.set(change, records[at]);
    });
    await Promise.all(reads);
    return changes.map((change) => found.get(change));
  }

  /**
   * Opens the state before a cached log page. If that state has been compacted, it opens the compact revision instead,
   * which is equivalent because a key is unchanged until its first change in the page.
   */
  #viewOf(base: PageBase): Promise<KeyView> {
    const revision = Math.max(base.revision, this.position.compactRevision);
    if (base.opened?.revision !== revision) {
      base.opened = { revision, view: this.viewAt(revision) };
      base.opened.view.catch(() => (base.opened = undefined));
    }
    return base.opened.view;
  }

  /**
   * Finds the previous records of changes that are not from the page cache. Calls made before the next microtask share
   * one replay of the log.
   */
  async #replayShared(changes: readonly Change[]): Promise<(Uint8Array | undefined)[]> {
    this.#previous ??= { changes: [], read: Promise.resolve().then(() => this.#readRequested()) };
    for (const change of changes) this.#previous.changes.push(change);
    const found = await this.#previous.read;
    return changes.map((change) => found.get(change));
  }

  async #readRequested(): Promise<Map<Change, Uint8Array | undefined>> {
    const changes = this.#previous!.changes.sort((a, b) => a.main - b.main);
    this.#previous = undefined;
    const records = await this.#replay(changes);
    return new Map(changes.map((change, at) => [change, records[at]]));
  }

  /** Reads the keys once, before the first change, and replays the log from there. `changes` are in revision order. */
  async #replay(changes: readonly Change[]): Promise<(Uint8Array | undefined)[]> {
    const from = changes[0]!.main;
    const keys = [...new Set(changes.map(({ key }) => key))];
    const before = await (await this.viewAt(from - 1)).getMany(keys);
    const records = new Map(keys.map((key, at) => [key, before[at]]));
    const previous: (Uint8Array | undefined)[] = [];
    const collectUpTo = (revision: number): void => {
      while ((changes[previous.length]?.main ?? Infinity) <= revision) {
        previous.push(records.get(changes[previous.length]!.key));
      }
    };
    const last = changes.at(-1)!.main;
    await this.changes(from, last - 1, ({ key, main, deleted, record }) => {
      collectUpTo(main);
      if (records.has(key)) records.set(key, deleted ? undefined : record);
      return true;
    });
    collectUpTo(last);
    return previous;
  }
}
