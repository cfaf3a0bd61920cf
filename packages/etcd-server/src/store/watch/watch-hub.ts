import type { Clock } from '@tikv-client/runtime';
import type { Change } from '../mvcc/key-value-store.js';
import type { ChangeHistory } from './change-history.js';
import { KeptHistory } from './kept-history.js';
import { Matches, wantedBy } from './matches.js';
import type { Match } from './matches.js';
import { RecentChanges } from './recent-changes.js';
import { SendBudget } from './send-budget.js';
import { WatcherGroup } from './watcher-group.js';
import type { Watcher, WatchOptions, WatchTarget } from './watcher.js';

/**
 * The limits of one pass over history, and so of one response. Many clients accept at most 4 MiB per message, and the
 * last transaction of a pass may add 1.5 MiB.
 */
const recordsPerPass = 4000;
const bytesPerPass = 2 * 1024 * 1024;
/**
 * The memory limit for the events of one pass, summed over all watchers. It bounds how long other watchers wait while
 * those events are sent.
 */
const fanOutBytesPerPass = 64 * 1024 * 1024;

/**
 * The source of an unsynced watcher's events: the cache of recent changes, history retained at a compaction, or the
 * store.
 */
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
 * A synced watcher receives the changes of each applied batch of entries in one response. An unsynced watcher reads
 * history until it has caught up. A watcher becomes unsynced if its client stops reading, if the batch is too large, or
 * if this event-loop iteration has used up its send budget. The hub therefore buffers no events per watcher. One shared
 * cache holds the latest changes.
 */
export class WatchHub {
  readonly #deps: WatchHubDeps;
  readonly #synced = new WatcherGroup();
  readonly #unsynced = new WatcherGroup();
  readonly #recent = new RecentChanges();
  /**
   * Synced and unsynced watchers have separate budgets, so that reading history cannot use up the budget for new
   * events.
   */
  readonly #syncedBudget: SendBudget;
  readonly #unsyncedBudget: SendBudget;
  /** The changes of each revision since the last `flush`. */
  #pending: (readonly Change[])[] = [];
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
    this.#syncedBudget = new SendBudget(deps.clock);
    this.#unsyncedBudget = new SendBudget(deps.clock);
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

  /** Queues the changes of the next revision, which must already be in the engine. Call `flush` in the same task. */
  changed(changes: readonly Change[]): void {
    this.#recent.add(changes);
    this.#pending.push(changes);
  }

  /** Delivers the revisions that `changed` has queued. */
  flush(): void {
    const revisions = this.#pending;
    if (revisions.length === 0) return;
    this.#pending = [];
    this.#revision = revisions.at(-1)![0]!.main;
    if (this.#synced.size === 0) return;
    const count = revisions.reduce((sum, { length }) => sum + length, 0);
    if (count > recordsPerPass) return this.#deferAll(revisions);
    const matches = new Matches(this.#synced, () => true);
    for (const changes of revisions) for (const change of changes) matches.add(change);
    const budget = this.#syncedBudget;
    let isLate = false;
    for (const match of matches.all()) {
      for (const watcher of match.watchers) {
        const { isBlocked } = watcher.target;
        if (isBlocked || budget.isSpent || match.bytes > bytesPerPass) {
          this.#defer(watcher, match.changes[0]!.main);
          isLate ||= !isBlocked;
        } else this.#send(watcher, match, this.#revision, budget);
      }
    }
    if (isLate) this.#sync();
  }

  /**
   * Handles a batch that is too large to match at once. Every watcher that may be affected reads it from history
   * instead.
   */
  #deferAll(revisions: readonly (readonly Change[])[]): void {
    const { key: firstKey, main: from } = revisions[0]![0]!;
    let [low, high] = [firstKey, firstKey];
    for (const changes of revisions) {
      for (const { key } of changes) {
        if (key < low) low = key;
        else if (key > high) high = key;
      }
    }
    for (const watcher of this.#synced.all()) {
      const { range } = watcher;
      const endsAfterLow = range.single ? range.start >= low : range.end === undefined || range.end > low;
      if (range.start <= high && endsAfterLow) this.#defer(watcher, from);
    }
    this.#sync();
  }

  /** Makes a synced watcher read history, from the revision `from` on. */
  #defer(watcher: Watcher, from: number): void {
    if (watcher.nextRevision > this.#revision || !this.#synced.delete(watcher)) return;
    watcher.nextRevision = Math.max(watcher.nextRevision, from);
    this.#unsynced.add(watcher);
  }

  /**
   * Handles a compaction, and must be called before any record is removed. Watchers that are behind, perhaps by only
   * one large change, keep access to the compacted history until the next compaction.
   */
  compacted(): void {
    this.flush();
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

  #send(watcher: Watcher, { changes, bytes }: Match, revision: number, budget: SendBudget): void {
    const wanted = wantedBy(watcher, changes);
    this.#sentEvents += wanted.length;
    const previousBytes = wanted.length === 0 ? 0 : watcher.target.sendEvents(watcher, wanted, revision);
    // Charge for all changes in the range, including those that the watcher filters out, because filtering takes time
    // too.
    budget.spend(bytes + (typeof previousBytes === 'number' ? previousBytes : 0));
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

  /**
   * Serves the watchers that are least behind, if their next revisions are after `upTo`, where the last read ended.
   * Each read starts at the oldest revision needed, so watchers that are far behind would otherwise starve the others.
   */
  async #catchUpNewest(upTo: number): Promise<void> {
    const ahead = this.#readersOf('stored').filter(({ nextRevision }) => nextRevision > upTo + 1);
    const latest = ahead.reduce((max, { nextRevision }) => Math.max(max, nextRevision), 0);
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
    const budget = this.#unsyncedBudget;
    for (const watcher of readers) {
      const match = batches.get(watcher);
      // Drop the reference early: the encoded events are cached for as long as their array of changes is reachable.
      batches.delete(watcher);
      if (match !== undefined && budget.isSpent) await budget.renewed();
      if (!watcher.isActive) continue;
      if (watcher.nextRevision <= upTo) {
        if (match !== undefined) {
          // Earlier watchers of this loop may have filled the same client stream. Skip the watcher, so that events are
          // not buffered for hundreds of watchers. A later pass reads its events again.
          if (watcher.target.isBlocked) continue;
          this.#send(watcher, match, newest, budget);
        }
        watcher.nextRevision = upTo + 1;
        if (watcher.nextRevision >= this.#compactRevision) this.#kept?.settle(watcher);
      }
      if (watcher.nextRevision > this.#revision && this.#unsynced.delete(watcher)) {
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
  ): Promise<{ readonly batches: Map<Watcher, Match>; readonly upTo: number }> {
    const matches = new Matches(this.#unsynced, ({ lastRead }) => lastRead === this.#reads);
    let upTo = newest;
    let records = 0;
    let bytes = 0;
    let last = from;
    const take = (change: Change): boolean => {
      const { main, record } = change;
      const isFull = records >= recordsPerPass || bytes >= bytesPerPass || matches.fanOutBytes >= fanOutBytesPerPass;
      if (isFull && main > last) {
        upTo = main - 1;
        return false;
      }
      records += 1;
      bytes += record.length;
      last = main;
      matches.add(change);
      return true;
    };
    const recent = this.#recent.since(from);
    if (recent !== undefined) recent.every(take);
    else if (kept !== undefined) await kept.read((history) => history.read(from, newest, take));
    else {
      const stored = this.#deps.history();
      try {
        await stored.read(from, newest, take);
      } finally {
        stored.close();
      }
    }
    const batches = new Map<Watcher, Match>();
    for (const match of matches.all()) for (const watcher of match.watchers) batches.set(watcher, match);
    return { batches, upTo };
  }
}
