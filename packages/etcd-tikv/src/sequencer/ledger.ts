import type { ServedState, TurnBudget } from '@tikv-client/etcd-server/internal';
import type {
  ApplyEvents,
  Change,
  Footprint,
  KeyString,
  Lease,
  LiveKey,
} from '@tikv-client/etcd-server/internal/state';
import type { LeaseRow } from '../format/lease-row.js';
import { rowCost } from '../read/budget.js';
import { liveKey } from '../state/load-keys.js';
import type { LeaseEvent } from '../store/tikv-store.js';

type LeaseSize = Pick<LeaseRow, 'keyBytes' | 'keyCount'>;

/** Collects the effects of a batch's commands while they are applied. */
export class Ledger implements ApplyEvents {
  /** The keys before the batch. */
  readonly before: ReadonlyMap<KeyString, LiveKey>;
  /** The final state of each changed key. `undefined` marks a deleted one. */
  readonly after = new Map<KeyString, LiveKey | undefined>();
  readonly changes: Change[] = [];
  readonly previous: (Uint8Array | undefined)[] = [];
  readonly leaseEvents: LeaseEvent[] = [];
  /** Whether all tokens have become invalid. */
  hasRevokedTokens = false;
  readonly #leases: ReadonlyMap<bigint, LeaseRow>;
  readonly #sizes = new Map<bigint, LeaseSize>();
  /** The changes of the latest command, until `settle`. */
  #unsettled: readonly Change[] = [];

  constructor(before: ReadonlyMap<KeyString, LiveKey>, leases: ReadonlyMap<bigint, LeaseRow>) {
    this.before = before;
    this.#leases = leases;
  }

  changed(_revision: number, changes: readonly Change[]): void {
    this.#unsettled = changes;
  }

  /**
   * Records the changes of the latest command, yielding to the event loop if there are many. Call it after each
   * command.
   */
  async settle(budget: TurnBudget): Promise<void> {
    const changes = this.#unsettled;
    this.#unsettled = [];
    for (const { key } of changes) this.previous.push(this.#current(key)?.record);
    for (const change of changes) {
      const { key, deleted, record } = change;
      const next = deleted ? undefined : liveKey(record);
      this.#resize(this.#current(key)?.lease, key, -1);
      this.#resize(next?.lease, key, 1);
      this.after.set(key, next);
      this.changes.push(change);
      const turn = budget.spend(1);
      if (turn !== undefined) await turn;
    }
  }

  leaseGranted(lease: Lease): void {
    this.leaseEvents.push(lease);
  }

  leaseRevoked(id: bigint): void {
    this.leaseEvents.push(id);
  }

  revoked(user: string | undefined): void {
    if (user === undefined) this.hasRevokedTokens = true;
  }

  /** Does nothing, because the compact revision is stored in the store's metadata row. */
  compacted(): void {}

  /** Does nothing, because this store uses signed tokens, which no command issues. */
  assigned(): void {}

  /** Returns a lease whose revocation would cost more than `maxCost` after these puts. */
  overfullLease(puts: Footprint['puts'], maxCost: number): bigint | undefined {
    let costs: Map<bigint, number> | undefined;
    for (const { key, lease } of puts) {
      if (lease === 0n || this.#current(key)?.lease === lease) continue;
      costs ??= new Map();
      const { keyBytes, keyCount } = this.#sizeOf(lease);
      const cost = (costs.get(lease) ?? rowCost(keyBytes, keyCount)) + rowCost(key.length);
      if (cost > maxCost) return lease;
      costs.set(lease, cost);
    }
    return undefined;
  }

  /** Returns the lease rows that differ after the batch. `table` holds the final state of the `loaded` leases. */
  leaseRows(loaded: Iterable<bigint>, table: ServedState['leases']): Map<bigint, LeaseRow | undefined> {
    const rows = new Map<bigint, LeaseRow | undefined>();
    for (const id of loaded) {
      const [old, lease] = [this.#leases.get(id), table.get(id)];
      const { keyBytes, keyCount } = this.#sizeOf(id);
      const row = lease && { id, ttl: lease.ttl, remainingTtl: lease.remainingTtl, keyBytes, keyCount };
      if (leaseFields.some((field) => old?.[field] !== row?.[field])) rows.set(id, row);
    }
    return rows;
  }

  #current(key: KeyString): LiveKey | undefined {
    return this.after.has(key) ? this.after.get(key) : this.before.get(key);
  }

  #sizeOf(lease: bigint): LeaseSize {
    return this.#sizes.get(lease) ?? this.#leases.get(lease) ?? { keyBytes: 0, keyCount: 0 };
  }

  #resize(lease: bigint | undefined, key: KeyString, sign: 1 | -1): void {
    if (lease === undefined || lease === 0n) return;
    const { keyBytes, keyCount } = this.#sizeOf(lease);
    this.#sizes.set(lease, { keyBytes: keyBytes + sign * key.length, keyCount: keyCount + sign });
  }
}

const leaseFields = ['ttl', 'remainingTtl', 'keyBytes', 'keyCount'] as const;
