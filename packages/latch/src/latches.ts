import { compareKeys, hashKey } from './key.js';

/** Options of `Latches`. */
export interface LatchesOptions {
  /** The number of slots that keys are hashed to. It is rounded up to a power of two. @default 2048 */
  readonly slots?: number | undefined;
  /** Number of keys in a slot at which an acquire evicts the expired ones. @default 5 */
  readonly recycleAt?: number | undefined;
  /**
   * How long a released key remembers its last commit, in milliseconds of timestamps' physical time. @default 120_000
   */
  readonly expireMs?: number | undefined;
}

/**
 * The result of `Latches.acquire`. `waiting` means that the lock is queued behind another one. `stale` means that a key
 * was committed after `startTs`.
 */
export type AcquireResult = 'acquired' | 'waiting' | 'stale';

/** One transaction's request for latches. Its keys are acquired in ascending order. */
export class Lock {
  readonly startTs: bigint;
  /** Sorted, without duplicates. */
  readonly keys: readonly Uint8Array[];
  /** @internal The slot of each key. */
  readonly slots: readonly number[];
  /** @internal The number of leading keys that are held. */
  held = 0;
  /** @internal */
  stale = false;

  /** @internal Made by `Latches.lock`. */
  constructor(startTs: bigint, keys: readonly Uint8Array[], slots: readonly number[]) {
    this.startTs = startTs;
    this.keys = keys;
    this.slots = slots;
  }

  /** Whether a key was committed after this transaction began, so that it must restart. */
  get isStale(): boolean {
    return this.stale;
  }

  /** Whether every key is held. */
  get isAcquired(): boolean {
    return !this.stale && this.held === this.keys.length;
  }
}

/** The state of one key in a slot. */
interface LatchNode {
  readonly key: Uint8Array;
  maxCommitTs: bigint;
  holder: Lock | undefined;
}

interface Slot {
  nodes: LatchNode[];
  /** The waiting locks in arrival order. Each waits for the first key that it does not hold. */
  readonly waiting: Lock[];
}

const logicalBits = 18n;

/**
 * Local latches on keys. They are taken in key order, which prevents deadlocks, and granted in arrival order. Each key
 * remembers its latest commit for a while, so a transaction that began before that commit detects the write conflict
 * without a request to a store. The class is pure and synchronous. `LatchScheduler` adds waiting.
 */
export class Latches {
  readonly #slots: Slot[];
  readonly #mask: number;
  readonly #recycleAt: number;
  readonly #expireMs: number;

  constructor(options: LatchesOptions = {}) {
    const { slots = 2048, recycleAt = 5, expireMs = 120_000 } = options;
    if (!(Number.isInteger(slots) && slots >= 1 && slots <= 2 ** 24)) {
      throw new RangeError(`slots must be an integer in [1, 2^24], got ${slots}`);
    }
    const count = 2 ** Math.ceil(Math.log2(slots));
    this.#slots = Array.from({ length: count }, () => ({ nodes: [], waiting: [] }));
    this.#mask = count - 1;
    this.#recycleAt = recycleAt;
    this.#expireMs = expireMs;
  }

  /** The number of keys that are held or remembered. */
  get size(): number {
    return this.#slots.reduce((size, slot) => size + slot.nodes.length, 0);
  }

  /** A lock that holds nothing yet. The keys are not copied. */
  lock(startTs: bigint, keys: readonly Uint8Array[]): Lock {
    const sorted = [...keys].sort(compareKeys);
    const unique = sorted.filter((key, i) => i === 0 || compareKeys(key, sorted[i - 1] as Uint8Array) !== 0);
    return new Lock(
      startTs,
      unique,
      unique.map((key) => hashKey(key) & this.#mask),
    );
  }

  /**
   * Acquires the lock's remaining latches. Whatever the result, the caller must eventually call `release`, or
   * `withdraw` while the lock is waiting. After `waiting`, call it again once a `release` has returned the lock.
   */
  acquire(lock: Lock): AcquireResult {
    while (!lock.stale && lock.held < lock.keys.length) {
      if (!this.#acquireNext(lock)) return lock.stale ? 'stale' : 'waiting';
    }
    return lock.stale ? 'stale' : 'acquired';
  }

  /**
   * Releases the lock's latches, and records `commitTs` on its keys if given. Returns the locks that were granted a
   * latch. Call `acquire` for each, in order.
   */
  release(lock: Lock, commitTs = 0n): Lock[] {
    const woken: Lock[] = [];
    while (lock.held > 0) {
      const next = this.#releaseLast(lock, commitTs);
      if (next !== undefined) woken.push(next);
    }
    return woken;
  }

  /** Removes a waiting lock from its queue, and releases its latches like `release`. */
  withdraw(lock: Lock): Lock[] {
    const waiting = this.#slots[lock.slots[lock.held] ?? -1]?.waiting;
    const place = waiting?.indexOf(lock) ?? -1;
    if (place >= 0) waiting?.splice(place, 1);
    return this.release(lock);
  }

  /** Evicts the released keys whose last commit is at least `expireMs` older than `currentTs`. Returns their number. */
  recycle(currentTs: bigint): number {
    return this.#slots.reduce((total, slot) => total + this.#recycleSlot(slot, currentTs), 0);
  }

  /** Returns false if another lock holds the next key, or if that key shows that the lock is stale. */
  #acquireNext(lock: Lock): boolean {
    const key = lock.keys[lock.held] as Uint8Array;
    const slot = this.#slotOf(lock, lock.held);
    if (slot.nodes.length >= this.#recycleAt) this.#recycleSlot(slot, lock.startTs);
    const node = findNode(slot, key);
    if (node === undefined) {
      slot.nodes.push({ key, maxCommitTs: 0n, holder: lock });
    } else if (node.maxCommitTs > lock.startTs) {
      lock.stale = true;
      return false;
    } else if (node.holder === undefined) {
      node.holder = lock;
    } else {
      slot.waiting.push(lock);
      return false;
    }
    lock.held += 1;
    return true;
  }

  #releaseLast(lock: Lock, commitTs: bigint): Lock | undefined {
    lock.held -= 1;
    const key = lock.keys[lock.held] as Uint8Array;
    const slot = this.#slotOf(lock, lock.held);
    const node = findNode(slot, key);
    if (node?.holder !== lock) throw new Error('latch: released a key that the lock does not hold');
    if (commitTs > node.maxCommitTs) node.maxCommitTs = commitTs;
    const place = slot.waiting.findIndex((waiting) => compareKeys(waiting.keys[waiting.held] as Uint8Array, key) === 0);
    if (place < 0) {
      node.holder = undefined;
      // A key that was never committed has nothing to remember.
      if (node.maxCommitTs === 0n) slot.nodes.splice(slot.nodes.indexOf(node), 1);
      else replaceKey(slot, node);
      return undefined;
    }
    const [next] = slot.waiting.splice(place, 1) as [Lock];
    node.holder = next;
    next.held += 1;
    if (node.maxCommitTs > next.startTs) next.stale = true;
    return next;
  }

  #recycleSlot(slot: Slot, currentTs: bigint): number {
    const before = slot.nodes.length;
    slot.nodes = slot.nodes.filter((node) => node.holder !== undefined || !this.#isExpired(node, currentTs));
    return before - slot.nodes.length;
  }

  #isExpired(node: LatchNode, currentTs: bigint): boolean {
    return (currentTs >> logicalBits) - (node.maxCommitTs >> logicalBits) >= BigInt(this.#expireMs);
  }

  #slotOf(lock: Lock, index: number): Slot {
    return this.#slots[lock.slots[index] as number] as Slot;
  }
}

function findNode(slot: Slot, key: Uint8Array): LatchNode | undefined {
  return slot.nodes.find((node) => compareKeys(node.key, key) === 0);
}

/** Replaces a node's key with a copy, so that a remembered key does not keep a finished transaction's buffer alive. */
function replaceKey(slot: Slot, node: LatchNode): void {
  slot.nodes[slot.nodes.indexOf(node)] = { ...node, key: new Uint8Array(node.key) };
}
