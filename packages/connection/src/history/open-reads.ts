/** Keeps one read's timestamp from being collected. */
export interface ReadHold {
  release(): void;
}

/** The reads whose timestamps lie in one span of about a second. */
interface Group {
  oldest: bigint;
  newest: bigint;
  open: number;
}

/** Shifting out these bits maps a timestamp to its span: 18 logical bits, and 10 physical bits for 1,024 ms. */
const spanBits = 28n;

/**
 * The timestamps that a client's transactions and snapshots read at.
 *
 * An application need not release a snapshot, so a snapshot that has become unreachable must stop holding back the safe
 * point. A weak reference per snapshot would be expensive. Instead, the reads of one second share a group. The reads
 * reference the group strongly, and this class references it only weakly, so the group is freed with its last read.
 */
export class OpenReads {
  readonly #groups = new Map<bigint, WeakRef<Group>>();
  readonly #registry = new FinalizationRegistry<bigint>((span) => {
    if (this.#groups.get(span)?.deref() === undefined) this.#groups.delete(span);
  });

  hold(timestamp: bigint): ReadHold {
    const span = timestamp >> spanBits;
    let group = this.#groups.get(span)?.deref();
    if (group === undefined) {
      group = { oldest: timestamp, newest: timestamp, open: 0 };
      this.#groups.set(span, new WeakRef(group));
      this.#registry.register(group, span);
    }
    if (group.open === 0 || timestamp < group.oldest) group.oldest = timestamp;
    if (group.open === 0 || timestamp > group.newest) group.newest = timestamp;
    group.open += 1;
    return new GroupHold(group);
  }

  /**
   * Returns the timestamp to hold: that of the oldest open read, clamped to the range from `floor` to `limit`. A group
   * whose reads are all below `floor` is ignored. Reads are tracked by group, so the result may be up to a second too
   * low.
   */
  oldestBetween(floor: bigint, limit: bigint): bigint {
    let oldest = limit;
    for (const reference of this.#groups.values()) {
      const group = reference.deref();
      if (group !== undefined && group.open > 0 && group.newest >= floor && group.oldest < oldest)
        oldest = group.oldest;
    }
    return oldest > floor ? oldest : floor;
  }
}

class GroupHold implements ReadHold {
  #group: Group | undefined;

  constructor(group: Group) {
    this.#group = group;
  }

  release(): void {
    if (this.#group !== undefined) this.#group.open -= 1;
    this.#group = undefined;
  }
}
