import { encodeLease, leaseKey } from './lease/lease-table.js';
import type { LeaseTtl } from './lease/lease-table.js';
import { decodeRevisionKey, revisionKey } from './mvcc/revision.js';
import type { StoredPair } from './store-snapshot.js';
import { decodeStatus, encodeStatus, statusKey } from './store-storage.js';
import type { StoreStatus } from './store-storage.js';

/** A decoded pair of a snapshot file. Records, users, roles and alarms keep their stored form. */
export type StoreEntry =
  | {
      readonly family: 'key';
      readonly main: number;
      readonly sub: number;
      readonly tombstone: boolean;
      readonly record: Uint8Array;
    }
  | { readonly family: 'lease'; readonly lease: LeaseTtl }
  | { readonly family: 'meta'; readonly status: StoreStatus }
  | (StoredPair & { readonly family: 'alarm' | 'auth' });

export function encodeEntry(entry: StoreEntry): StoredPair {
  switch (entry.family) {
    case 'key':
      return { family: 'key', key: revisionKey(entry.main, entry.sub, entry.tombstone), value: entry.record };
    case 'lease':
      return { family: 'lease', key: leaseKey(entry.lease.id), value: encodeLease(entry.lease) };
    case 'meta':
      return { family: 'meta', key: statusKey, value: encodeStatus(entry.status) };
    default:
      return entry;
  }
}

/** Decodes a pair of `EtcdDatabase.pairs`, whose only `meta` pair is the status. */
export function decodeEntry({ family, key, value }: StoredPair): StoreEntry {
  switch (family) {
    case 'key': {
      const { main, sub, tombstone } = decodeRevisionKey(key);
      return { family, main, sub, tombstone, record: value };
    }
    case 'lease': {
      const [id, times] = [Buffer.from(key).readBigInt64BE(), Buffer.from(value)];
      return { family, lease: { id, ttl: times.readBigInt64BE(0), remainingTtl: times.readBigInt64BE(8) } };
    }
    case 'meta':
      return { family, status: decodeStatus(value)! };
    default:
      return { family, key, value };
  }
}
