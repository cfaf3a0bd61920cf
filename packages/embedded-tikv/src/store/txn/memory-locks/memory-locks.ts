import { decodeBytes, encodeBytes } from '@tikv-client/codec';
import type { WriteBatch } from '@tikv-client/engine';
import { encodeLock } from '@tikv-client/percolator';
import type { AcquiredLock, LockView } from '@tikv-client/percolator';
import type { RegionState } from '../../../region/region-command.js';
import type { RegionPeer } from '../../../region/region-peer.js';
import { containsKey } from '../../../region/region-range.js';
import { lockBytes, MemoryLockTable } from './memory-lock-table.js';
import type { MemoryLock } from './memory-lock-table.js';

export interface MemoryLockLimits {
  /** Limit on the bytes of one leader's in-memory locks. Further locks are persisted. */
  readonly maxPeerBytes: number;
  /** The same limit for all leaders of a store. */
  readonly maxStoreBytes: number;
}

interface TermLocks {
  readonly term: number;
  readonly table: MemoryLockTable;
}

/** The term in which a region created by a split elects its first leader. */
const firstTerm = 6;

/** The in-memory pessimistic locks of the leaders on one store. A leader's locks are lost when its term ends. */
export class MemoryLocks {
  readonly #limits: MemoryLockLimits;
  readonly #byRegion = new Map<bigint, TermLocks>();
  readonly #budget = { used: 0 };

  constructor(limits: MemoryLockLimits) {
    this.#limits = limits;
  }

  get bytes(): number {
    return this.#budget.used;
  }

  /** The locks that this leader's commands see, or undefined if there are none. */
  view(peer: RegionPeer): LockView | undefined {
    const table = this.#current(peer);
    return table === undefined || table.size === 0 ? undefined : table;
  }

  size(peer: RegionPeer): number {
    return this.#current(peer)?.size ?? 0;
  }

  /** Stores the locks in memory. Returns false if that would exceed a limit, in which case they must be persisted. */
  acquire(peer: RegionPeer, locks: readonly AcquiredLock[]): boolean {
    let bytes = 0;
    for (const { key, lock } of locks) bytes += lockBytes(key, lock);
    let table = this.#current(peer);
    if ((table?.bytes ?? 0) + bytes > this.#limits.maxPeerBytes) return false;
    if (this.#budget.used + bytes > this.#limits.maxStoreBytes) return false;
    if (table === undefined) {
      table = new MemoryLockTable(this.#budget);
      this.#byRegion.set(peer.region.id, { term: peer.replica.term, table });
    }
    for (const { key, lock } of locks) table.put(key, lock);
    return true;
  }

  /**
   * Marks the locks that a batch removes or replaces, so that they are not persisted while it is in flight. Call the
   * returned function with whether the batch was applied.
   */
  leaving(peer: RegionPeer, batch: WriteBatch): ((applied: boolean) => void) | undefined {
    const table = this.#current(peer);
    if (table === undefined || table.size === 0) return undefined;
    const entries: MemoryLock[] = [];
    for (const operation of batch.operations) {
      if (operation.family !== 'lock' || operation.kind === 'deleteRange') continue;
      const entry = entryAt(table, operation.key);
      if (entry !== undefined) entries.push(entry);
    }
    if (entries.length === 0) return undefined;
    for (const entry of entries) entry.leaving = true;
    return (applied) => {
      for (const entry of entries) {
        if (applied) table.remove(entry);
        else entry.leaving = false;
      }
    };
  }

  /**
   * Adds a leader's in-memory locks to a batch, except those that an in-flight write removes or replaces. Call it
   * before a leader transfer, or before the region is frozen for a merge.
   */
  writeAll(peer: RegionPeer, batch: WriteBatch): void {
    const table = this.#current(peer);
    if (table === undefined) return;
    for (const { key, lock, leaving } of table.entries()) {
      if (!leaving) batch.put(encodeBytes(key), encodeLock(lock), 'lock');
    }
  }

  /** Moves a leader's locks to the regions that a split has created. */
  split(parent: RegionPeer, children: readonly RegionState[]): void {
    const table = this.#current(parent);
    if (table === undefined) return;
    for (const entry of table.entries()) {
      const key = encodeBytes(entry.key);
      const child = children.find(({ region }) => containsKey(region, key));
      if (child === undefined) continue;
      table.remove(entry);
      let termLocks = this.#byRegion.get(child.region.id);
      if (termLocks === undefined) {
        // The moved locks are valid only in the new region's first term. By a later term, another leader may have
        // granted the key to another transaction.
        termLocks = { term: firstTerm, table: new MemoryLockTable(this.#budget) };
        this.#byRegion.set(child.region.id, termLocks);
      }
      termLocks.table.add(entry);
    }
  }

  /**
   * Drops the peer's locks unless it still leads in the term in which it acquired them, or that term has not begun yet.
   */
  roleChanged(peer: RegionPeer): void {
    const termLocks = this.#byRegion.get(peer.region.id);
    if (termLocks === undefined || termLocks.term > peer.replica.term) return;
    if (peer.replica.isLeader && termLocks.term === peer.replica.term) return;
    termLocks.table.clear();
    this.#byRegion.delete(peer.region.id);
  }

  clear(): void {
    for (const { table } of this.#byRegion.values()) table.clear();
    this.#byRegion.clear();
  }

  #current(peer: RegionPeer): MemoryLockTable | undefined {
    const termLocks = this.#byRegion.get(peer.region.id);
    return termLocks?.term === peer.replica.term && peer.replica.isLeader ? termLocks.table : undefined;
  }
}

function entryAt(table: MemoryLockTable, encoded: Uint8Array): MemoryLock | undefined {
  try {
    return table.entry(decodeBytes(encoded).value);
  } catch {
    // A raw key in the lock column family has no in-memory lock.
    return undefined;
  }
}
