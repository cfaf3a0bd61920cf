import type { LeaseTtl } from '@tikv-client/etcd-server/internal/state';
import { BinaryReader, BinaryWriter } from '@tikv-client/wire';

/** A stored lease. */
export interface LeaseRow extends LeaseTtl {
  /** The number of attached keys. */
  readonly keyCount: number;
  /** The total length of those keys. */
  readonly keyBytes: number;
}

export function encodeLeaseRow({ id, ttl, remainingTtl, keyCount, keyBytes }: LeaseRow): Uint8Array {
  return new BinaryWriter().sfixed64(id).int64(ttl).int64(remainingTtl).uint32(keyCount).uint32(keyBytes).finish();
}

export function decodeLeaseRow(bytes: Uint8Array): LeaseRow {
  const reader = new BinaryReader(bytes);
  return {
    id: reader.sfixed64(),
    ttl: reader.int64(),
    remainingTtl: reader.int64(),
    keyCount: reader.uint32(),
    keyBytes: reader.uint32(),
  };
}

/**
 * Encodes the row that attaches a key to a lease. The row holds the size of the key's stored record, so that revoking
 * the lease reads no values.
 */
export function encodeAttachment(recordBytes: number): Uint8Array {
  return new BinaryWriter().uint32(recordBytes).finish();
}

export function decodeAttachment(bytes: Uint8Array): number {
  return new BinaryReader(bytes).uint32();
}
