import type { ApplyEvents } from './apply/command-handler.js';
import type { StoreObserver } from './served-store.js';

/**
 * The observers of a store. Their notifications wait until the changes are in the engine, so that they never see a
 * change that could be lost.
 */
export class StoreObservers {
  /** Queues events until the next `publish`. */
  readonly events: ApplyEvents;
  readonly #observers = new Set<StoreObserver>();
  readonly #pending: (() => void)[] = [];
  #pendingChanges = 0;

  /** @param onCompacted Called for each compaction, after the observers. */
  constructor(onCompacted: ApplyEvents['compacted']) {
    this.events = {
      changed: (revision, changes) => {
        this.#pendingChanges += changes.length;
        this.#pending.push(() => {
          for (const observer of this.#observers) observer.changed(revision, changes);
        });
      },
      leaseGranted: (lease) => this.#queue((observer) => observer.leaseGranted(lease)),
      leaseRevoked: (id) => this.#queue((observer) => observer.leaseRevoked(id)),
      assigned: (token, user) => this.#queue((observer) => observer.assigned(token, user)),
      revoked: (user) => this.#queue((observer) => observer.revoked(user)),
      compacted: (revision, before) => {
        this.#queue((observer) => observer.compacted(revision, before));
        this.#pending.push(() => onCompacted(revision, before));
      },
    };
  }

  /** The number of changed keys in the queued events. */
  get pendingChanges(): number {
    return this.#pendingChanges;
  }

  /** Adds an observer. Returns a function that removes it. */
  add(observer: StoreObserver): () => void {
    this.#observers.add(observer);
    return () => void this.#observers.delete(observer);
  }

  /** Delivers the queued events. Call it when their batch is in the engine. */
  publish(): void {
    for (const deliver of this.#pending) deliver();
    this.#clear();
    for (const observer of this.#observers) observer.applied?.();
  }

  /** Drops the queued events, and reports that the state has been replaced. */
  restored(): void {
    this.#clear();
    for (const observer of this.#observers) observer.restored();
  }

  #queue(notify: (observer: StoreObserver) => void): void {
    this.#pending.push(() => {
      for (const observer of this.#observers) notify(observer);
    });
  }

  #clear(): void {
    this.#pending.length = 0;
    this.#pendingChanges = 0;
  }
}
