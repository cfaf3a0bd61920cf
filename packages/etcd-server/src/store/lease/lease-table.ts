import type { WriteSink } from '../store-writes.js';
import type { KeyString } from '../key-string.js';
import { Refusal } from '../etcd-errors.js';

/** The maximum TTL, in seconds. */
const maxTtl = 9_000_000_000n;

/** The heap of one lease, with its set of keys and the leader's expiry time. */
export const leaseBytes = 480;
/** The heap of an attached key besides its characters: a copy of the string, and entries in a map and a set. */
export const attachmentBytes = 140;

/** A lease without its keys. */
export type LeaseTtl = Omit<Lease, 'keys'>;

export interface Lease {
  readonly id: bigint;
  /** The granted TTL, in seconds. */
  readonly ttl: bigint;
  /** The seconds left at the latest checkpoint, or 0 if there has been none since the last renewal. */
  readonly remainingTtl: bigint;
  readonly keys: ReadonlySet<KeyString>;
}

const noKeys: ReadonlySet<KeyString> = new Set();

class MutableLease implements Lease {
  readonly id: bigint;
  readonly ttl: bigint;
  remainingTtl: bigint;
  /** Created with the first key: an empty set is larger than the rest of the lease. */
  #keys: Set<KeyString> | undefined;

  constructor(id: bigint, ttl: bigint, remainingTtl: bigint) {
    this.id = id;
    this.ttl = ttl;
    this.remainingTtl = remainingTtl;
  }

  get keys(): ReadonlySet<KeyString> {
    return this.#keys ?? noKeys;
  }

  add(key: KeyString): void {
    (this.#keys ??= new Set()).add(key);
  }

  delete(key: KeyString): void {
    this.#keys?.delete(key);
  }
}

/** The replicated leases and their keys. The leader decides when they expire. */
export class LeaseTable {
  readonly #writes: WriteSink;
  readonly #leases = new Map<bigint, MutableLease>();
  readonly #byKey = new Map<KeyString, bigint>();
  /** For each lease, the keys that the write in progress has deleted. */
  readonly #leaving = new Map<Lease, KeyString[]>();
  /** The new lease of each key that the write in progress has put. */
  readonly #joining = new Map<KeyString, bigint>();
  /** The total length of the keys in `#byKey`. */
  #keyBytes = 0;

  constructor(writes: WriteSink) {
    this.#writes = writes;
  }

  get(id: bigint): Lease | undefined {
    return this.#leases.get(id);
  }

  get size(): number {
    return this.#leases.size;
  }

  /** An estimate of the heap that the leases and their lists of keys take, in bytes. */
  get heapBytes(): number {
    return this.#leases.size * leaseBytes + this.#byKey.size * attachmentBytes + this.#keyBytes;
  }

  all(): Iterable<Lease> {
    return this.#leases.values();
  }

  /** Returns the keys of a lease, as they were before the write in progress. */
  keysOf(id: bigint): readonly KeyString[] {
    const lease = this.#leases.get(id);
    return lease === undefined ? [] : [...lease.keys, ...(this.#leaving.get(lease) ?? [])];
  }

  grant(id: bigint, ttl: bigint): Lease {
    if (id === 0n) throw new Refusal('lease-not-found');
    if (ttl > maxTtl) throw new Refusal('lease-ttl-too-large');
    if (this.#leases.has(id)) throw new Refusal('lease-exists');
    const lease = new MutableLease(id, ttl, 0n);
    this.#leases.set(id, lease);
    this.#save(lease);
    return lease;
  }

  /** Removes a lease. The caller must first delete its keys, which detaches them. */
  remove(id: bigint): void {
    this.#leases.delete(id);
    this.#writes.delete('lease', leaseKey(id));
  }

  /** Records the remaining TTL in seconds, so that a new leader does not restart it. */
  checkpoint(id: bigint, remainingTtl: bigint): void {
    const lease = this.#leases.get(id);
    if (lease === undefined) return;
    lease.remainingTtl = remainingTtl;
    this.#save(lease);
  }

  /** Moves a key to a lease, or to none for 0. The change becomes visible at `settle`. */
  attach(key: KeyString, id: bigint): void {
    if (this.#joining.size > 0 || (this.#byKey.get(key) ?? 0n) !== id) this.#joining.set(key, id);
  }

  /** Detaches a deleted key from its lease. The change becomes visible at `settle`. */
  detach(key: KeyString): void {
    if (this.#joining.size > 0) this.#joining.delete(key);
    const id = this.#byKey.get(key);
    if (id === undefined) return;
    this.#byKey.delete(key);
    this.#keyBytes -= key.length;
    const lease = this.#leases.get(id);
    if (lease === undefined) return;
    lease.delete(key);
    const leaving = this.#leaving.get(lease);
    if (leaving === undefined) this.#leaving.set(lease, [key]);
    else leaving.push(key);
  }

  /** Commits the attachments and detachments of the write in progress. */
  settle(): void {
    if (this.#leaving.size > 0) this.#leaving.clear();
    if (this.#joining.size > 0) {
      for (const [key, id] of this.#joining) this.#move(key, id);
      this.#joining.clear();
    }
  }

  #move(key: KeyString, id: bigint): void {
    const before = this.#byKey.get(key);
    if (before === id) return;
    if (before !== undefined) this.#leases.get(before)?.delete(key);
    const lease = id === 0n ? undefined : this.#leases.get(id);
    this.#keyBytes += key.length * (Number(lease !== undefined) - Number(before !== undefined));
    if (lease === undefined) {
      this.#byKey.delete(key);
    } else {
      lease.add(key);
      this.#byKey.set(key, id);
    }
  }

  /** Loads a lease from its stored form. */
  restore(key: Uint8Array, value: Uint8Array): void {
    const id = new DataView(key.buffer, key.byteOffset).getBigInt64(0);
    const view = new DataView(value.buffer, value.byteOffset);
    this.#leases.set(id, new MutableLease(id, view.getBigInt64(0), view.getBigInt64(8)));
  }

  #save(lease: Lease): void {
    this.#writes.put('lease', leaseKey(lease.id), encodeLease(lease));
  }
}

/** Encodes the stored form of a lease. */
export function encodeLease({ ttl, remainingTtl }: Pick<Lease, 'ttl' | 'remainingTtl'>): Uint8Array {
  const value = Buffer.alloc(16);
  value.writeBigInt64BE(ttl, 0);
  value.writeBigInt64BE(remainingTtl, 8);
  return value;
}

export function leaseKey(id: bigint): Uint8Array {
  const key = Buffer.alloc(8);
  key.writeBigInt64BE(id);
  return key;
}
