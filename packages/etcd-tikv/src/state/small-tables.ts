import type { StoredPair } from '@tikv-client/etcd-server/internal/snapshot';
import { keyFromString, keyToString, StoreTables } from '@tikv-client/etcd-server/internal/state';
import type { KeyString } from '@tikv-client/etcd-server/internal/state';
import { tokenSecretName } from '../format/layout.js';

/** The stored form of `SmallTables`: the value of each row, by name. */
export type SmallRows = ReadonlyMap<KeyString, Uint8Array>;

/** The first byte of a row's name, by the column family that `EtcdStore` keeps it in. */
export const tags: Readonly<Record<string, string>> = { auth: 'a', alarm: 'l', meta: 'm' };

/** Users, roles, alarms, the downgrade target and the token secret. Every front end holds them in memory. */
export class SmallTables extends StoreTables {
  /** The names of the rows that were put or deleted since `load`. */
  readonly changed = new Set<KeyString>();
  #rows = new Map<KeyString, Uint8Array>();

  constructor(rows: SmallRows = new Map()) {
    super((family, key, value) => this.#write(tags[family]! + keyToString(key), value));
    this.load(rows);
  }

  /** The rows. `load` creates a new map, and leaves a map that was returned earlier unchanged. */
  get rows(): SmallRows {
    return this.#rows;
  }

  /** The key that signs the default tokens. */
  get tokenSecret(): Uint8Array | undefined {
    return this.#rows.get(tokenSecretName);
  }

  setTokenSecret(secret: Uint8Array): void {
    this.#write(tokenSecretName, secret);
  }

  /** Replaces the contents. */
  load(rows: SmallRows): void {
    this.#rows = new Map(rows);
    this.changed.clear();
    this.restore(pairsOf(rows));
  }

  #write(name: KeyString, value: Uint8Array | undefined): void {
    if (value === undefined) this.#rows.delete(name);
    else this.#rows.set(name, value);
    this.changed.add(name);
  }
}

function* pairsOf(rows: SmallRows): Generator<StoredPair> {
  for (const [name, value] of rows) {
    const family = (['auth', 'alarm', 'meta'] as const).find((one) => tags[one] === name[0]);
    if (family !== undefined) yield { family, key: keyFromString(name.slice(1)), value };
  }
}
