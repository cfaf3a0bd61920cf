import { keyFromString, keyToString } from '@tikv-client/etcd-server/internal/state';
import type { KeyString } from '@tikv-client/etcd-server/internal/state';

/** The TiKV keys that share a prefix. Rows are named by the rest of their key, as a latin1 string. */
export class Table {
  readonly #prefix: KeyString;

  constructor(prefix: KeyString) {
    this.#prefix = prefix;
  }

  keyOf(name: KeyString): Uint8Array {
    return keyFromString(this.#prefix + name);
  }

  nameOf(key: Uint8Array): KeyString {
    return keyToString(key).slice(this.#prefix.length);
  }

  /** Returns the rows whose names start with `prefix`, as a table. */
  within(prefix: KeyString): Table {
    return new Table(this.#prefix + prefix);
  }

  /** The first key after the table. */
  get end(): Uint8Array {
    let { length } = this.#prefix;
    while (this.#prefix[length - 1] === '\xff') length -= 1;
    const next = String.fromCharCode(this.#prefix.charCodeAt(length - 1) + 1);
    return keyFromString(this.#prefix.slice(0, length - 1) + next);
  }
}

/** The name of the row in `Layout.small` that holds the key for signing tokens. It must sort last in that table. */
export const tokenSecretName = 't';

/** The limit of `maxRequestBytes`. A record has to fit in one TiKV entry of 6 MiB. */
export const largestRequestBytes = 5 * 1024 * 1024;

/** Where one store's data is in TiKV. `docs/internals/etcd-on-tikv.md` describes the rows. */
export class Layout {
  readonly name: string;
  readonly prefix: string;
  readonly all: Table;
  /**
   * The key of the store's metadata row. It sorts first, which makes it the primary key of every batch's transaction.
   */
  readonly head: Uint8Array;
  readonly owner: Uint8Array;
  /**
   * The key of a row that exists only while a snapshot is being restored, and holds that restore's ID. The tables
   * `leases`, `keys`, `log` and `small`, and the lease attachments, sort after it.
   */
  readonly restoreMarker: Uint8Array;
  readonly leases: Table;
  readonly keys: Table;
  readonly log: Table;
  /** Users, roles, alarms and the token secret. */
  readonly small: Table;
  /**
   * The key of the token secret's row, which exists from the store's creation and sorts last. `tikv restore` writes in
   * key order, so a store that has this row is complete.
   */
  readonly lastRow: Uint8Array;
  /** The length of the longest etcd key that fits in every table. */
  readonly maxKeyBytes: number;
  readonly #attachments: Table;

  /** `maxTikvKeyBytes` is the TiKV client's limit. */
  constructor(name: string, maxTikvKeyBytes: number) {
    this.name = name;
    this.prefix = `etcd/${name}/`;
    this.all = new Table(this.prefix);
    this.head = this.all.keyOf('H');
    this.owner = this.all.keyOf('O');
    this.restoreMarker = this.all.keyOf('R');
    this.leases = this.all.within('e');
    this.#attachments = this.all.within('f');
    this.keys = this.all.within('k');
    this.log = this.all.within('l');
    this.small = this.all.within('s');
    this.lastRow = this.small.keyOf(tokenSecretName);
    this.maxKeyBytes = maxTikvKeyBytes - this.attachmentsOf(0n).keyOf('').length;
  }

  /** Returns the table of the keys that are attached to a lease. */
  attachmentsOf(lease: bigint): Table {
    return this.#attachments.within(leaseName(lease));
  }
}

export function leaseName(id: bigint): KeyString {
  const bytes = Buffer.allocUnsafe(8);
  bytes.writeBigInt64BE(id);
  return keyToString(bytes);
}

/**
 * Returns the name of a change-log row, given the revision and sub-revision of its last change. Names sort in revision
 * order.
 */
export function logName(revision: number, sub: number): KeyString {
  const bytes = Buffer.allocUnsafe(12);
  bytes.writeBigUInt64BE(BigInt(revision));
  bytes.writeUInt32BE(sub, 8);
  return keyToString(bytes);
}
