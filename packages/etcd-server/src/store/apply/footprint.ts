import type { etcdserverpb as rpc } from '@tikv-client/etcd-proto';
import { keyToString } from '../key-string.js';
import type { KeyString } from '../key-string.js';
import { keyRange } from '../mvcc/key-range.js';

/** Selects the ranges of a transaction that a backend reads through `ExternalRanges`, and so need not load. */
export type IsExternal = (request: rpc.RangeRequest) => boolean;

/**
 * Everything that a command can read or change. For a transaction, it covers both branches. A backend that does not keep
 * its keys in memory loads only this, and any other key or lease looks absent to the command.
 */
export class Footprint {
  readonly keys: KeyString[] = [];
  /** Ranges of keys. `end` is exclusive, and `undefined` means no upper bound. */
  readonly spans: { readonly start: KeyString; readonly end: KeyString | undefined }[] = [];
  /** The keys that the command may put, each with its lease or 0. */
  readonly puts: { readonly key: KeyString; readonly lease: bigint }[] = [];
  /** The IDs of the leases that the command refers to. */
  readonly leases: bigint[] = [];
  /** The IDs of the leases whose attached keys the command needs too. */
  readonly leasesWithKeys: bigint[] = [];
  /**
   * Whether the command may change users, roles, alarms or the downgrade target. Any command may read these without
   * declaring it.
   */
  changesTables = false;

  addPut(request: rpc.PutRequest): void {
    const key = keyToString(request.key);
    this.keys.push(key);
    this.puts.push({ key, lease: request.lease });
    if (request.lease !== 0n) this.leases.push(request.lease);
  }

  addRange({ key, rangeEnd }: Pick<rpc.RangeRequest, 'key' | 'rangeEnd'>): void {
    const range = keyRange(key, rangeEnd);
    if (range.single) this.keys.push(range.start);
    else this.spans.push(range);
  }

  addLeaseWithKeys(id: bigint): void {
    this.leases.push(id);
    this.leasesWithKeys.push(id);
  }
}
