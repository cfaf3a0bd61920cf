import type { Awaitable } from '@tikv-client/engine';
import type { Clock } from '@tikv-client/runtime';
import { continueWith } from '../store/continue-with.js';
import type { Change } from '../store/mvcc/key-value-store.js';
import type { ServedStore } from '../store/served-store.js';
import { SendBudget } from '../store/watch/send-budget.js';
import { mapInTurns, TurnBudget, turnsOf } from '../store/work-in-turns.js';
import type { NextTurn } from '../store/work-in-turns.js';
import { encodeEvents } from './watch-response.js';
import type { PreviousRecords } from './watch-response.js';

/** The `events` field of a response. */
export interface EncodedEvents {
  readonly bytes: Uint8Array;
  /** How many of the bytes are previous values. */
  readonly previousBytes: number;
  /** The newest revision with an event whose previous value has been compacted, or 0. */
  readonly lostRevision: number;
}

/** Locates a change's previous value: at index `at` of a batched read, which may still be in flight. */
interface PreviousRead {
  readonly records: Awaitable<PreviousRecords>;
  readonly at: number;
}

/** Encodes events, and reads their previous values, once for the watchers of all streams. */
export class SharedEvents {
  /**
   * Limits the bytes per event-loop iteration of responses that had to wait for their events. The responses of many
   * watchers wait for the same events, and so all become ready at once.
   */
  readonly lateBudget: SendBudget;
  readonly #store: Pick<ServedStore, 'previousRecords' | 'state'>;
  readonly #nextTurn: NextTurn;
  /**
   * The encoded events, by array of changes. `WatchHub` passes the same array to all watchers of a range, and drops the
   * array after that delivery.
   */
  readonly #plain = new WeakMap<readonly Change[], Awaitable<EncodedEvents>>();
  readonly #withPrevious = new WeakMap<readonly Change[], Awaitable<EncodedEvents>>();
  /**
   * The reads of previous values, which watchers of overlapping ranges share. The map is emptied after the current
   * task, so it is never stale.
   */
  readonly #reads = new Map<Change, PreviousRead>();

  constructor(store: Pick<ServedStore, 'previousRecords' | 'state'>, clock: Pick<Clock, 'nextTurn'>) {
    this.lateBudget = new SendBudget(clock);
    this.#store = store;
    this.#nextTurn = turnsOf(clock);
  }

  /** The result is a promise if previous values are not in memory, or if the changes are very many or large. */
  encode(changes: readonly Change[], prevKv: boolean): Awaitable<EncodedEvents> {
    const known = prevKv ? this.#withPrevious : this.#plain;
    let events = known.get(changes);
    if (events === undefined) {
      const reading = prevKv ? mapInTurns(changes, (some) => this.#readPrevious(some), this.#nextTurn) : [];
      events = continueWith(reading, (previous: PreviousRecords) =>
        continueWith(encodeEvents(changes, previous, new TurnBudget(this.#nextTurn)), (bytes) => ({
          bytes,
          previousBytes: previous.reduce((sum, record) => sum + (record?.length ?? 0), 0),
          lostRevision: prevKv ? this.#lostRevision(changes, previous) : 0,
        })),
      );
      known.set(changes, events);
    }
    return events;
  }

  #lostRevision(changes: readonly Change[], previous: PreviousRecords): number {
    const { compactRevision } = this.#store.state.keys;
    if (changes[0]!.main > compactRevision) return 0;
    const isLost = ({ main, created }: Change, at: number): boolean =>
      main <= compactRevision && created !== main && previous[at] === undefined;
    return changes.findLast(isLost)?.main ?? 0;
  }

  #readPrevious(changes: readonly Change[]): Awaitable<PreviousRecords> {
    const reads = this.#reads;
    const unread = changes.filter((change) => !reads.has(change));
    if (unread.length > 0) {
      const records = this.#store.previousRecords(unread);
      if (reads.size === 0) void Promise.resolve().then(() => reads.clear());
      for (const [at, change] of unread.entries()) reads.set(change, { records, at });
      if (unread.length === changes.length) return records;
    }
    const found = changes.map((change) => {
      const { records, at } = reads.get(change)!;
      return continueWith(records, (all) => all[at]);
    });
    if (!found.some((record) => record instanceof Promise)) return found as PreviousRecords;
    return Promise.all(found.map(async (record) => record));
  }
}
