/** `started`: retries, and requests of transactions that hold locks. `new`: everything else. */
export type LaneName = 'started' | 'new';

export interface Waiter {
  readonly units: number;
  /** The start timestamp of its transaction, if it has one. */
  readonly startTs: bigint | undefined;
}

/** Maximum number of waiting requests per lane. */
export const maxWaiters = 65_536;
/**
 * While both lanes have waiters, the `new` lane gets this fraction of the units, so that a bulk load cannot starve it.
 */
const newWorkShare = 0.1;

interface Link<W> {
  readonly waiter: W;
  readonly lane: Lane<W>;
  previous: Link<W> | undefined;
  next: Link<W> | undefined;
}

interface Lane<W> {
  first: Link<W> | undefined;
  last: Link<W> | undefined;
  size: number;
  units: number;
}

/** The requests of one group that wait for units: two bounded FIFO lanes with removal in constant time. Synchronous. */
export class WaitQueue<W extends Waiter> {
  readonly #lanes: Readonly<Record<LaneName, Lane<W>>> = { started: emptyLane(), new: emptyLane() };
  readonly #links = new Map<W, Link<W>>();
  /** The waiters of the `new` lane, by transaction. */
  readonly #newByTxn = new Map<bigint, Set<W>>();
  /** The units that the `new` lane may use ahead of the `started` lane. */
  #credit = 0;

  get size(): number {
    return this.#links.size;
  }

  /** Total cost of all waiters. */
  get units(): number {
    return this.#lanes.started.units + this.#lanes.new.units;
  }

  /** The waiter to serve next. */
  get next(): W | undefined {
    const started = this.#lanes.started.first?.waiter;
    const fresh = this.#lanes.new.first?.waiter;
    return fresh !== undefined && (started === undefined || fresh.units <= this.#credit) ? fresh : started;
  }

  /** Returns false if the lane is full. */
  add(waiter: W, name: LaneName): boolean {
    const lane = this.#lanes[name];
    if (lane.size >= maxWaiters) return false;
    const link: Link<W> = { waiter, lane, previous: lane.last, next: undefined };
    if (lane.last === undefined) lane.first = link;
    else lane.last.next = link;
    lane.last = link;
    lane.size += 1;
    lane.units += waiter.units;
    this.#links.set(waiter, link);
    const { startTs } = waiter;
    if (name === 'new' && startTs !== undefined) {
      this.#newByTxn.set(startTs, (this.#newByTxn.get(startTs) ?? new Set<W>()).add(waiter));
    }
    return true;
  }

  /** Removes a waiter that was granted its units. */
  serve(waiter: W): void {
    if (this.#links.get(waiter)?.lane === this.#lanes.new) this.#credit = Math.max(0, this.#credit - waiter.units);
    else if (this.#lanes.new.size > 0) this.#credit += (waiter.units * newWorkShare) / (1 - newWorkShare);
    this.remove(waiter);
  }

  /** Returns false if the waiter is not in the queue. */
  remove(waiter: W): boolean {
    const link = this.#links.get(waiter);
    if (link === undefined) return false;
    this.#links.delete(waiter);
    const { lane, previous, next } = link;
    if (previous === undefined) lane.first = next;
    else previous.next = next;
    if (next === undefined) lane.last = previous;
    else next.previous = previous;
    lane.size -= 1;
    // An empty lane resets the sum, so that rounding errors do not accumulate.
    lane.units = lane.size === 0 ? 0 : lane.units - waiter.units;
    if (this.#lanes.new.size === 0) this.#credit = 0;
    if (waiter.startTs !== undefined) {
      const ofTxn = this.#newByTxn.get(waiter.startTs);
      if (ofTxn?.delete(waiter) === true && ofTxn.size === 0) this.#newByTxn.delete(waiter.startTs);
    }
    return true;
  }

  /** Moves the waiters of a transaction to the `started` lane, as far as it has capacity. */
  promote(startTs: bigint): void {
    for (const waiter of this.#newByTxn.get(startTs) ?? []) {
      if (this.#lanes.started.size >= maxWaiters) return;
      this.remove(waiter);
      this.add(waiter, 'started');
    }
  }

  /** The waiters of a lane, oldest first. */
  waiters(name: LaneName): W[] {
    const waiters: W[] = [];
    for (let link = this.#lanes[name].first; link !== undefined; link = link.next) waiters.push(link.waiter);
    return waiters;
  }
}

function emptyLane<W>(): Lane<W> {
  return { first: undefined, last: undefined, size: 0, units: 0 };
}
