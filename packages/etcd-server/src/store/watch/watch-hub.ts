import type { Clock } from '@tikv-client/runtime';
import type { Change } from '../mvcc/key-value-store.js';
import type { ChangeHistory } from './change-history.js';
import { KeptHistory } from './kept-history.js';
import { RecentChanges } from './recent-changes.js';
import { WatcherGroup } from './watcher-group.js';
import { memoryOf } from './watcher.js';
import type { Watcher, WatchOptions, WatchTarget } from './watcher.js';

/**
 * The limits of one pass over history, and so of one response. Many clients accept at most 4 MiB per message, and the
 * last transaction of a pass may add 1.5 MiB.
 */
const recordsPerPass = 4000;
const bytesPerPass = 2 * 1024 * 1024;
/** Events collected in one pass for all watchers together. Each takes an array slot, so this is about 3 MiB. */
const eventsPerPass = 250_000;
/** Memory of the events that all watchers are sent in one event-loop iteration. They are encoded for each watcher. */
const bytesPerTurn = 16 * 1024 * 1024;

/** The source of an unsynced watcher's events: the cache, history retained at a compaction, or the store. */
type Source = 'recent' | 'kept' | 'stored';

export interface WatchHubDeps {
  /** Returns a snapshot of the store's history. The hub closes it. */
  readonly history: () => ChangeHistory;
  readonly clock: Pick<Clock, 'nextTurn'>;
  /** Returns the revision below which history has been compacted. */
  readonly compactRevision: () => number;
  /** Called when history cannot be read. */
  readonly failed: (error: unknown) => void;
}

/**
 * The watchers of one member's store.
 *
 * A synced watcher receives changes as they are applied. An unsynced one reads history until it has caught up. A
 * watcher whose client stops reading becomes unsynced, so no events are buffered for slow clients. One shared cache
 * holds the latest changes.
 */
export class WatchHub {
  readonly #deps: WatchHubDeps;
  readonly #synced = new WatcherGroup();
  readonly #unsynced = new WatcherGroup();
  readonly #recent = new RecentChanges();
  /** The revision below which new watchers cannot start. */
  #compactRevision: number;
  #kept: KeptHistory | undefined;
  /** The newest revision delivered to synced watchers. */
  #revision: number;
  #syncing = false;
  #sentEvents = 0;
  /** Reads of history so far. Only one is in progress at a time. */
  #reads = 0;

  constructor(deps: WatchHubDeps, revision: number) {
    this.#deps = deps;
    this.#revision = revision;
    this.#compactRevision = deps.compactRevision();
  }

  get watcherCount(): number {
    return this.#synced.size + this.#unsynced.size;
  }

  /** The number of watchers that are reading history. */
  get unsyncedCount(): number {
    return this.#unsynced.size;
  }

  /** The number of events sent since startup. */
  get sentEvents(): number {
    return this.#sentEvents;
  }

  /** Adds a watcher. `revision` is the store's current revision. */
  watch(options: WatchOptions, target: WatchTarget, revision: number): Watcher {
    const { range, startRevision, withoutPuts, withoutDeletes } = options;
    const nextRevision = startRevision === 0 ? revision + 1 : startRevision;
    // With a spread, V8 would store the added fields in a second, oversized allocation.
    const watcher: Watcher = {
      range,
      startRevision,
      withoutPuts,
      withoutDeletes,
      target,
      nextRevision,
      isActive: true,
      lastRead: 0,
    };
    this.#enroll(watcher);
    return watcher;
  }

  cancel(watcher: Watcher): void {
    watcher.isActive = false;
    this.#kept?.settle(watcher);
    if (!this.#synced.delete(watcher)) this.#unsynced.delete(watcher);
  }

  /**
   * Returns whether the watcher has received everything up to `revision`, and its start revision is not in the future.
   */
  isCurrent(watcher: Watcher): boolean {
    return this.#synced.has(watcher) && this.#revision >= watcher.startRevision;
  }

  /** The newest revision delivered to synced watchers. */
  get revision(): number {
    return this.#revision;
  }

  /** Delivers the changes of one revision. They must already be in the engine. */
  changed(revision: number, changes: readonly Change[]): void {
    this.#revision = revision;
    this.#recent.add(changes);
    if (this.#synced.size === 0) return;
    const batches = new Map<Watcher, Change[]>();
    for (const change of changes) this.#synced.visit(change.key, (watcher) => void collect(batches, watcher, change));
    let bytes = 0;
    let isLate = false;
    for (const [watcher, wanted] of batches) {
      const mustYield = bytes >= bytesPerTurn || wanted.length > recordsPerPass;
      if (watcher.target.isBlocked || mustYield) {
        isLate ||= mustYield;
        this.#synced.delete(watcher);
        watcher.nextRevision = revision;
        this.#unsynced.add(watcher);
      } else {
        bytes += memoryOf(wanted);
        this.#send(watcher, wanted, revision);
      }
    }
    if (isLate) this.#sync();
  }

  /**
   * Handles a compaction, and must be called before any record is removed. Watchers that are behind, perhaps by only
   * one large change, keep access to the compacted history until the next compaction.
   */
  compacted(): void {
    const before = this.#compactRevision;
    this.#compactRevision = this.#deps.compactRevision();
    // Two compactions may be applied in one batch.
    if (this.#compactRevision === before) return;
    this.#kept?.settleAll();
    const behind = [...this.#unsynced.all()].filter(
      ({ nextRevision }) => nextRevision >= before && nextRevision < this.#compactRevision,
    );
    this.#kept = behind.length === 0 ? undefined : new KeptHistory(this.#deps.history(), this.#revision, behind);
  }

  /** Resumes delivery after a client has started reading again. */
  resume(): void {
    this.#sync();
  }

  /** Handles a restored snapshot whose newest revision is `revision`. Watchers continue from their positions. */
  restored(revision: number): void {
    const synced = [...this.#synced.all()];
    const delivered = this.#revision;
    this.#revision = revision;
    this.#recent.clear();
    this.#kept?.settleAll();
    this.#compactRevision = this.#deps.compactRevision();
    for (const watcher of synced) {
      this.#synced.delete(watcher);
      watcher.nextRevision = Math.max(watcher.nextRevision, delivered + 1);
      this.#enroll(watcher);
    }
  }

  #send(watcher: Watcher, changes: readonly Change[], revision: number): void {
    this.#sentEvents += changes.length;
    watcher.target.sendEvents(watcher, changes, revision);
  }

  #enroll(watcher: Watcher): void {
    if (watcher.nextRevision > this.#revision) {
      this.#synced.add(watcher);
    } else {
      this.#unsynced.add(watcher);
      this.#sync();
    }
  }

  #sync(): void {
    if (this.#syncing || this.#unsynced.size === 0) return;
    this.#syncing = true;
    const pass = (): void => {
      this.#pass().then(
        () => {
          // Checked in the same step that clears the flag. Otherwise a watcher added in between would never be synced.
          if (this.#hasReader()) this.#deps.clock.nextTurn(pass);
          else this.#syncing = false;
        },
        (error: unknown) => {
          this.#syncing = false;
          this.#deps.failed(error);
          // Fail the watchers, or their clients would miss events without noticing.
          for (const watcher of Array.from(this.#unsynced.all())) {
            if (!watcher.isActive || watcher.target.isBlocked) continue;
            this.cancel(watcher);
            watcher.target.sendFailure(watcher, error);
          }
        },
      );
    };
    // Deferred, so that the response to the create request is sent first.
    this.#deps.clock.nextTurn(pass);
  }

  #hasReader(): boolean {
    for (const { target } of this.#unsynced.all()) if (!target.isBlocked) return true;
    return false;
  }

  /** Reads one part of history for all unblocked watchers, starting with those that the cache can serve. */
  async #pass(): Promise<void> {
    for (const source of ['recent', 'kept', 'stored'] as const) {
      if (source === 'kept' && this.#kept === undefined) continue;
      const readers = this.#readersOf(source);
      if (readers.length === 0) continue;
      const upTo = await this.#catchUp(readers, source === 'kept' ? this.#kept : undefined);
      if (source === 'stored') await this.#catchUpNewest(upTo);
    }
  }

  /** Serves the watchers that are least behind, if the last read ended before them. Older ones would starve them. */
  async #catchUpNewest(upTo: number): Promise<void> {
    const ahead = this.#readersOf('stored').filter(({ nextRevision }) => nextRevision > upTo + 1);
    const latest = ahead.reduce((most, { nextRevision }) => Math.max(most, nextRevision), 0);
    const newest = ahead.filter(({ nextRevision }) => latest - nextRevision < recordsPerPass);
    if (newest.length > 0) await this.#catchUp(newest, undefined);
  }

  #readersOf(source: Source): readonly Watcher[] {
    const readers: Watcher[] = [];
    for (const watcher of this.#unsynced.all()) {
      if (this.#sourceFor(watcher) !== source || watcher.target.isBlocked) continue;
      if (watcher.nextRevision < this.#compactRevision && this.#kept?.isFor(watcher) !== true) {
        this.cancel(watcher);
        watcher.target.sendCompacted(watcher, this.#compactRevision);
      } else readers.push(watcher);
    }
    return readers;
  }

  #sourceFor(watcher: Watcher): Source {
    if (this.#recent.reaches(watcher.nextRevision)) return 'recent';
    return this.#kept?.isFor(watcher) === true ? 'kept' : 'stored';
  }

  /** Reads one part of history, from the position of the oldest reader. Returns the last revision that was read. */
  async #catchUp(readers: readonly Watcher[], kept: KeptHistory | undefined): Promise<number> {
    this.#reads += 1;
    let from = Infinity;
    for (const watcher of readers) {
      watcher.lastRead = this.#reads;
      from = Math.min(from, watcher.nextRevision);
    }
    const newest = this.#revision;
    const { batches, upTo } = await this.#read(from, kept?.revision ?? newest, kept);
    let bytes = 0;
    for (const watcher of readers) {
      if (!watcher.isActive || watcher.nextRevision > upTo) continue;
      const wanted = batches.get(watcher);
      if (wanted !== undefined) {
        // Other watchers may have filled the same stream. Do not buffer events for hundreds of them.
        if (watcher.target.isBlocked || bytes >= bytesPerTurn) continue;
        bytes += memoryOf(wanted);
        this.#send(watcher, wanted, newest);
      }
      watcher.nextRevision = upTo + 1;
      if (watcher.nextRevision >= this.#compactRevision) this.#kept?.settle(watcher);
    }
    for (const watcher of readers) {
      if (watcher.isActive && watcher.nextRevision > this.#revision && this.#unsynced.delete(watcher)) {
        this.#synced.add(watcher);
        watcher.target.caughtUp(watcher);
      }
    }
    return upTo;
  }

  /**
   * Reads complete revisions starting at `from`. Returns the events for each watcher of this read, and the last
   * revision read.
   */
  async #read(
    from: number,
    newest: number,
    kept: KeptHistory | undefined,
  ): Promise<{ readonly batches: ReadonlyMap<Watcher, Change[]>; readonly upTo: number }> {
    const batches = new Map<Watcher, Change[]>();
    let upTo = newest;
    let records = 0;
    let bytes = 0;
    let events = 0;
    let last = from;
    const take = (change: Change): boolean => {
      const { main, record } = change;
      if ((records >= recordsPerPass || bytes >= bytesPerPass || events >= eventsPerPass) && main > last) {
        upTo = main - 1;
        return false;
      }
      records += 1;
      bytes += record.length;
      last = main;
      this.#unsynced.visit(change.key, (watcher) => {
        if (watcher.lastRead === this.#reads && collect(batches, watcher, change)) events += 1;
      });
      return true;
    };
    const recent = this.#recent.since(from);
    if (recent !== undefined) {
      recent.every(take);
      return { batches, upTo };
    }
    const visit = (history: ChangeHistory): Promise<void> => history.read(from, newest, take);
    if (kept !== undefined) {
      await kept.read(visit);
      return { batches, upTo };
    }
    const stored = this.#deps.history();
    try {
      await visit(stored);
    } finally {
      stored.close();
    }
    return { batches, upTo };
  }
}

/** Adds a change to the watcher's batch. Returns false if the watcher does not want it. */
function collect(batches: Map<Watcher, Change[]>, watcher: Watcher, change: Change): boolean {
  if (change.main < watcher.nextRevision || (change.deleted ? watcher.withoutDeletes : watcher.withoutPuts))
    return false;
  const batch = batches.get(watcher);
  if (batch === undefined) batches.set(watcher, [change]);
  else batch.push(change);
  return true;
}
