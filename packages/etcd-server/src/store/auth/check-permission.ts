import type { etcdserverpb } from '@tikv-client/etcd-proto';
import type { AuthTable, Caller } from './auth-table.js';
import { keyFromString } from '../key-string.js';
import type { KeyString } from '../key-string.js';
import type { LeaseTable } from '../lease/lease-table.js';

const oneKey = new Uint8Array(0);

/** The permission checks of key and lease requests, as in etcd. Each method throws a `Refusal` if access is denied. */
export class PermissionCheck {
  readonly #auth: AuthTable;
  readonly #leases: Pick<LeaseTable, 'keysOf'>;

  constructor(auth: AuthTable, leases: Pick<LeaseTable, 'keysOf'>) {
    this.#auth = auth;
    this.#leases = leases;
  }

  put(caller: Caller, { key, lease, prevKv }: etcdserverpb.PutRequest): void {
    if (!this.#auth.enabled) return;
    this.#auth.requireWrite(caller, key, oneKey);
    this.leaseWrite(caller, lease);
    if (prevKv) this.#auth.requireRead(caller, key, oneKey);
  }

  deleteRange(caller: Caller, { key, rangeEnd, prevKv }: etcdserverpb.DeleteRangeRequest): void {
    this.#auth.requireWrite(caller, key, rangeEnd);
    if (prevKv) this.#auth.requireRead(caller, key, rangeEnd);
  }

  range(caller: Caller, { key, rangeEnd }: { readonly key: Uint8Array; readonly rangeEnd: Uint8Array }): void {
    this.#auth.requireRead(caller, key, rangeEnd);
  }

  /** Checks both branches, including nested transactions. */
  txn(caller: Caller, txn: etcdserverpb.TxnRequest): void {
    if (!this.#auth.enabled) return;
    for (const compare of txn.compare) this.range(caller, compare);
    for (const { request } of [...txn.success, ...txn.failure]) {
      switch (request?.$case) {
        case 'requestRange':
          this.range(caller, request.requestRange);
          break;
        case 'requestPut':
          this.put(caller, request.requestPut);
          break;
        case 'requestDeleteRange':
          this.deleteRange(caller, request.requestDeleteRange);
          break;
        case 'requestTxn':
          this.txn(caller, request.requestTxn);
          break;
        case undefined:
          break;
      }
    }
  }

  /** Attaching to, renewing or revoking a lease affects all its keys, so it needs write access to them. */
  leaseWrite(caller: Caller, id: bigint): void {
    if (!this.#auth.isAdmin(caller)) this.writeKeys(caller, this.#leases.keysOf(id));
  }

  leaseRead(caller: Caller, id: bigint): void {
    if (!this.#auth.isAdmin(caller)) this.readKeys(caller, this.#leases.keysOf(id));
  }

  writeKeys(caller: Caller, keys: readonly KeyString[]): void {
    for (const key of keys) this.#auth.requireWrite(caller, keyFromString(key), oneKey);
  }

  readKeys(caller: Caller, keys: readonly KeyString[]): void {
    for (const key of keys) this.#auth.requireRead(caller, keyFromString(key), oneKey);
  }
}
