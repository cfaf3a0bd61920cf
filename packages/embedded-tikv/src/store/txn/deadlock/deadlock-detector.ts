import type { deadlock, kvrpcpb } from '@tikv-client/kvproto';
import { fingerprint64 } from './fingerprint64.js';

/** A transaction that waits for the lock of another. */
export interface WaitEdge {
  /** `start_ts` of the waiting transaction. */
  readonly waiter: bigint;
  /** `start_ts` of the transaction that holds the lock. */
  readonly holder: bigint;
  /** The user key. */
  readonly key: Uint8Array;
  readonly resourceGroupTag: Uint8Array;
}

interface KnownEdge extends WaitEdge {
  at: number;
}

export interface DeadlockDetectorOptions {
  /** The lifetime of an edge, in ms. A waiter has timed out by then. */
  readonly edgeTtlMs: number;
  /** Maximum number of edges. Further edges are not recorded, so their deadlocks end by timeout. */
  readonly maxEdges: number;
}

/** The cluster's wait-for graph. It runs on the leader of the first region, and is reset when that leader changes. */
export class DeadlockDetector {
  readonly #options: DeadlockDetectorOptions;
  readonly #now: () => number;
  /** By waiter. */
  readonly #edges = new Map<bigint, KnownEdge[]>();
  #size = 0;

  /** `now`: monotonic, in ms. */
  constructor(options: DeadlockDetectorOptions, now: () => number) {
    this.#options = options;
    this.#now = now;
  }

  get size(): number {
    return this.#size;
  }

  /** Records an edge, unless it would close a cycle. In that case returns the deadlock. */
  detect(edge: WaitEdge): kvrpcpb.Deadlock | undefined {
    const chain = this.#pathBetween(edge.holder, edge.waiter);
    if (chain === undefined) {
      this.#record(edge);
      return undefined;
    }
    const closing = chain.at(-1) ?? edge;
    return {
      lockTs: edge.holder,
      lockKey: edge.key,
      deadlockKeyHash: fingerprint64(closing.key),
      waitChain: [...chain, edge].map((one) => waitForEntry(one)),
      // TiKV sends only the hash of this key.
      deadlockKey: new Uint8Array(),
    };
  }

  /** Removes the edge of a waiter that no longer waits for this lock. */
  forget(waiter: bigint, holder: bigint, key: Uint8Array): void {
    const known = this.#edges.get(waiter);
    if (known === undefined) return;
    this.#keep(waiter, known, (one) => one.holder !== holder || Buffer.compare(one.key, key) !== 0);
  }

  clear(): void {
    this.#edges.clear();
    this.#size = 0;
  }

  #record(edge: WaitEdge): void {
    const known = this.#edges.get(edge.waiter) ?? [];
    const same = known.find((one) => one.holder === edge.holder && Buffer.compare(one.key, edge.key) === 0);
    if (same !== undefined) {
      same.at = this.#now();
      return;
    }
    if (this.#size >= this.#options.maxEdges) this.#expire();
    if (this.#size >= this.#options.maxEdges) return;
    known.push({ ...edge, at: this.#now() });
    this.#edges.set(edge.waiter, known);
    this.#size += 1;
  }

  /** A shortest path between two transactions, found breadth first. Empty if they are the same. */
  #pathBetween(from: bigint, to: bigint): WaitEdge[] | undefined {
    if (from === to) return [];
    const reachedBy = new Map<bigint, KnownEdge | undefined>([[from, undefined]]);
    const fresh = (edge: KnownEdge): boolean => this.#isFresh(edge);
    // Map iteration also visits entries that are added during the loop.
    for (const [txn] of reachedBy) {
      const known = this.#edges.get(txn);
      if (known === undefined) continue;
      for (const edge of this.#keep(txn, known, fresh)) {
        if (reachedBy.has(edge.holder)) continue;
        reachedBy.set(edge.holder, edge);
        if (edge.holder !== to) continue;
        const path: WaitEdge[] = [];
        for (let step: KnownEdge | undefined = edge; step !== undefined; step = reachedBy.get(step.waiter))
          path.unshift(step);
        return path;
      }
    }
    return undefined;
  }

  #isFresh(edge: KnownEdge): boolean {
    return this.#now() - edge.at < this.#options.edgeTtlMs;
  }

  #expire(): void {
    for (const [waiter, known] of this.#edges) this.#keep(waiter, known, (edge) => this.#isFresh(edge));
  }

  #keep(waiter: bigint, known: KnownEdge[], isKept: (edge: KnownEdge) => boolean): readonly KnownEdge[] {
    const kept = known.filter((edge) => isKept(edge));
    if (kept.length === known.length) return known;
    this.#size -= known.length - kept.length;
    if (kept.length === 0) this.#edges.delete(waiter);
    else this.#edges.set(waiter, kept);
    return kept;
  }
}

export function waitForEntry(edge: WaitEdge): deadlock.WaitForEntry {
  return {
    txn: edge.waiter,
    waitForTxn: edge.holder,
    keyHash: fingerprint64(edge.key),
    key: edge.key,
    resourceGroupTag: edge.resourceGroupTag,
    // TiKV does not send it.
    waitTime: 0n,
  };
}
