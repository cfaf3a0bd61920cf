import type { etcdserverpb } from '@tikv-client/etcd-proto';
import type { AccessRules, AuthTable, Caller } from './auth-table.js';
import type { Command } from '../command.js';
import { Refusal } from '../etcd-errors.js';
import { keyFromString } from '../key-string.js';
import type { KeyString } from '../key-string.js';
import type { LeaseTable } from '../lease/lease-table.js';

const oneKey = new Uint8Array(0);

interface CheckOptions {
  readonly rules?: AccessRules;
  readonly whenApplied?: PermissionCheck;
}

/** The permission checks of key and lease requests, as in etcd. Each method throws a `Refusal` if access is denied. */
export class PermissionCheck {
  readonly #auth: AuthTable;
  readonly #leases: Pick<LeaseTable, 'keysOf'>;
  readonly #rules: AccessRules;
  /** The checks for applying a command. */
  readonly whenApplied: PermissionCheck;

  /** A store with a replicated log passes a `whenApplied` with the rules `log`, and calls `rejectionBeforeLog`. */
  constructor(auth: AuthTable, leases: Pick<LeaseTable, 'keysOf'>, { rules = 'etcd', whenApplied }: CheckOptions = {}) {
    this.#rules = rules;
    this.whenApplied = whenApplied ?? this;
    this.#auth = auth;
    this.#leases = leases;
  }

  /**
   * Returns the rejection of a command that these checks deny but `whenApplied` would accept, so that it must not be
   * proposed. Other commands are judged when they are applied, because this member's state may be behind.
   */
  rejectionBeforeLog(command: Command): Refusal | undefined {
    const rejection = this.#rejectionOf(command);
    return rejection !== undefined && this.whenApplied.#rejectionOf(command) === undefined ? rejection : undefined;
  }

  #rejectionOf({ kind, request, caller }: Command): Refusal | undefined {
    try {
      if (kind === 'put') this.put(caller, request);
      else if (kind === 'deleteRange') this.deleteRange(caller, request);
      else if (kind === 'txn') this.txn(caller, request);
      else if (kind === 'leaseRevoke') this.leaseWrite(caller, request.ID);
      return undefined;
    } catch (error) {
      if (error instanceof Refusal) return error;
      throw error;
    }
  }

  put(caller: Caller, { key, lease, prevKv }: etcdserverpb.PutRequest): void {
    if (!this.#auth.enabled) return;
    this.#auth.requireWrite(caller, key, oneKey, this.#rules);
    this.leaseWrite(caller, lease);
    if (prevKv) this.#auth.requireRead(caller, key, oneKey, this.#rules);
  }

  deleteRange(caller: Caller, { key, rangeEnd, prevKv }: etcdserverpb.DeleteRangeRequest): void {
    this.#auth.requireWrite(caller, key, rangeEnd, this.#rules);
    if (prevKv) this.#auth.requireRead(caller, key, rangeEnd, this.#rules);
  }

  range(caller: Caller, { key, rangeEnd }: { readonly key: Uint8Array; readonly rangeEnd: Uint8Array }): void {
    this.#auth.requireRead(caller, key, rangeEnd, this.#rules);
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
    for (const key of keys) this.#auth.requireWrite(caller, keyFromString(key), oneKey, this.#rules);
  }

  readKeys(caller: Caller, keys: readonly KeyString[]): void {
    for (const key of keys) this.#auth.requireRead(caller, keyFromString(key), oneKey, this.#rules);
  }
}
