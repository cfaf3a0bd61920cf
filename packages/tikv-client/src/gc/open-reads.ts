import type { ReadHold } from '@tikv-client/txnkv';

/** The reads whose timestamps lie in one span of about a second. */
interface Group {
  oldest: bigint;
  newest: bigint;
  open: number;
}

/** 18 logical bits, and 1,024 ms. */
const spanBits = 28n;

/**
 * The timestamps that a client's transactions and snapshots read at.
 *
 * A snapshot need not be released, so one that is unreachable must stop counting. A weak reference per snapshot would be expensive.
 * Instead, the reads of one second share a group, which only they keep alive.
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

  /** The highest timestamp up to `limit` that is known to keep every open read from `floor` on. It is never below `floor`. */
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
