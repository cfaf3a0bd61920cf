import type { Clock } from '@tikv-client/runtime';
import { keyToString } from '../key-string.js';
import type { Change } from '../mvcc/key-value-store.js';
import { readRecordHead } from '../mvcc/record.js';
import { decodeRevisionKey, revisionKey } from '../mvcc/revision.js';
import type { SpaceSnapshot } from '../store-space.js';
import { visitInTurns } from '../visit-in-turns.js';
import { turnsOf } from '../work-in-turns.js';
import { KeptHistory } from './kept-history.js';
import { RecentChanges } from './recent-changes.js';
import { WatcherGroup } from './watcher-group.js';
import { memoryOf } from './watcher.js';
import type { Watcher, WatchOptions, WatchTarget } from './watcher.js';

/**
 * Records and their bytes read from history between two turns of the event loop, and sent in one response: many clients take no more than
 * 4 MiB at once, and the transaction that fills it may have 1.5 MiB.
 */
const recordsPerPass = 4000;
const bytesPerPass = 2 * 1024 * 1024;
/** Events collected in one pass for all watchers together. Each takes an array slot, so this is about 3 MiB. */
const eventsPerPass = 250_000;
/** Memory of the events that all watchers are sent in one event-loop iteration. They are encoded for each watcher. */
const bytesPerTurn = 16 * 1024 * 1024;

type Records = Pick<SpaceSnapshot, 'close' | 'iterate'>;
/** Where a watcher who is behind finds what it lacks: in memory, in what a compaction left for it, or in the engine. */
type Source = 'recent' | 'kept' | 'stored';

export interface WatchHubDeps {
  /** The records that the engine holds now. The hub closes them. */
  readonly records: () => Records;
  readonly clock: Pick<Clock, 'nextTurn'>;
  /** Reads below it find nothing any more. */
  readonly compactRevision: () => number;
  /** History could not be read. */
  readonly failed: (error: unknown) => void;
}

/**
 * Everybody who watches one member's store. A watcher is either synced, and is told of changes as they come, or it reads history until
 * it is. Whoever does not take its events falls back to history, so nothing is kept in memory for slow clients. The newest of it is
 * remembered, once for all.
 */
export class WatchHub {
  readonly #deps: WatchHubDeps;
  readonly #synced = new WatcherGroup();
  readonly #unsynced = new WatcherGroup();
  readonly #recent = new RecentChanges();
  /** Of this history is gone for who comes now. */
  #compactRevision: number;
  #kept: KeptHistory | undefined;
  /** The newest revision that watchers were told of. */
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

  /** Of these, who is behind and reads history. */
  get unsyncedCount(): number {
    return this.#unsynced.size;
  }

  /** Since the start. */
  get sentEvents(): number {
    return this.#sentEvents;
  }

  /** `revision` is the store's: what comes after it is new. */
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
    this.#place(watcher);
    return watcher;
  }

  cancel(watcher: Watcher): void {
    watcher.isActive = false;
    this.#kept?.settle(watcher);
    if (!this.#synced.delete(watcher)) this.#unsynced.delete(watcher);
  }

  /** True when the watcher has been told of everything up to `revision()`, and of nothing that it did not want yet. */
  isCurrent(watcher: Watcher): boolean {
    return this.#synced.has(watcher) && this.#revision >= watcher.startRevision;
  }

  /** Everything up to here has been told to synced watchers. */
  get revision(): number {
    return this.#revision;
  }

  /** Tells of the changes of one revision. They have to be in the engine. */
  changed(revision: number, changes: readonly Change[]): void {
    this.#revision = revision;
    this.#recent.add(changes);
    if (this.#synced.size === 0) return;
    const batches = new Map<Watcher, Change[]>();
    for (const change of changes) this.#synced.visit(change.key, (watcher) => void collect(batches, watcher, change));
    let bytes = 0;
    let isLate = false;
    for (const [watcher, wanted] of batches) {
      const takesTurns = bytes >= bytesPerTurn || wanted.length > recordsPerPass;
      if (watcher.target.isBlocked || takesTurns) {
        isLate ||= takesTurns;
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
   * To be called before anything is removed. Who is behind, maybe since a moment ago and by one large change, goes on as if nothing had
   * happened; only the next compaction takes it away from them.
   */
  compacted(): void {
    const before = this.#compactRevision;
    this.#compactRevision = this.#deps.compactRevision();
    // Two may come together.
    if (this.#compactRevision === before) return;
    this.#kept?.settleAll();
    const behind = [...this.#unsynced.all()].filter(
      ({ nextRevision }) => nextRevision >= before && nextRevision < this.#compactRevision,
    );
    this.#kept = behind.length === 0 ? undefined : new KeptHistory(this.#deps.records(), this.#revision, behind);
  }

  /** A client takes events again. */
  resume(): void {
    this.#sync();
  }

  /** Everything was replaced by a snapshot whose newest revision this is. Watchers go on where they were. */
  restored(revision: number): void {
    const synced = [...this.#synced.all()];
    const told = this.#revision;
    this.#revision = revision;
    this.#recent.clear();
    this.#kept?.settleAll();
    this.#compactRevision = this.#deps.compactRevision();
    for (const watcher of synced) {
      this.#synced.delete(watcher);
      watcher.nextRevision = Math.max(watcher.nextRevision, told + 1);
      this.#place(watcher);
    }
  }

  #send(watcher: Watcher, changes: readonly Change[], revision: number): void {
    this.#sentEvents += changes.length;
    watcher.target.sendEvents(watcher, changes, revision);
  }

  #place(watcher: Watcher): void {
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
          // Asked here, in one step with the end: who comes between would wait for nobody.
          if (this.#hasReader()) this.#deps.clock.nextTurn(pass);
          else this.#syncing = false;
        },
        (error: unknown) => {
          this.#syncing = false;
          this.#deps.failed(error);
          // In silence nobody would find out that there is something to miss.
          for (const watcher of Array.from(this.#unsynced.all())) {
            if (!watcher.isActive || watcher.target.isBlocked) continue;
            this.cancel(watcher);
            watcher.target.sendFailure(watcher, error);
          }
        },
      );
    };
    // Later, so that the answer to the request that created a watcher goes first.
    this.#deps.clock.nextTurn(pass);
  }

  #hasReader(): boolean {
    for (const { target } of this.#unsynced.all()) if (!target.isBlocked) return true;
    return false;
  }

  /** Reads one part of history for all who can take it; first for those who lack no more than is remembered. */
  async #pass(): Promise<void> {
    for (const source of ['recent', 'kept', 'stored'] as const) {
      if (source === 'kept' && this.#kept === undefined) continue;
      const readers = this.#readersOf(source);
      if (readers.length > 0) await this.#catchUp(readers, source === 'kept' ? this.#kept : undefined);
    }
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

  async #catchUp(readers: readonly Watcher[], kept: KeptHistory | undefined): Promise<void> {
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
        // Others of the same stream may have filled it: what hundreds of them want must not pile up there.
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
  }

  /** What the watchers of the current read want of the revisions from `from` on, whole revisions only, and the last one that was read. */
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
    const range = { start: revisionKey(from, 0, false), end: revisionKey(newest + 1, 0, false) };
    // One revision may have a million of them.
    const visit = (stored: Records): Promise<void> =>
      visitInTurns(stored, { family: 'key', ...range }, turnsOf(this.#deps.clock), (revision, record) => {
        const { main, sub, tombstone } = decodeRevisionKey(revision);
        const { key, created } = readRecordHead(record);
        return take({ key: keyToString(key), main, sub, deleted: tombstone, created, record });
      });
    if (kept !== undefined) {
      await kept.read(visit);
      return { batches, upTo };
    }
    const stored = this.#deps.records();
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
