import { AlarmTable, AuthTable, DowngradeTarget, keyFromString, keyToString } from '@tikv-client/etcd-server/internal';
import type { KeyString, WriteSink } from '@tikv-client/etcd-server/internal';
import { tokenSecretName } from '../format/layout.js';

/** The stored form of `SmallTables`: the value of each row, by name. */
export type SmallRows = ReadonlyMap<KeyString, Uint8Array>;

/** The first byte of a row's name, by the column family that `EtcdStore` keeps it in. */
export const tags: Readonly<Record<string, string>> = { auth: 'a', alarm: 'l', meta: 'm' };

/** Users, roles, alarms, the downgrade target and the token secret. Every front end holds them in memory. */
export class SmallTables {
  readonly auth: AuthTable;
  readonly alarms: AlarmTable;
  readonly downgrade: DowngradeTarget;
  /** The names of the rows that were put or deleted since `load`. */
  readonly changed = new Set<KeyString>();
  #rows = new Map<KeyString, Uint8Array>();

  constructor(rows: SmallRows = new Map()) {
    const sink: WriteSink = {
      put: (family, key, value) => this.#write(tags[family]! + keyToString(key), value),
      delete: (family, key) => this.#write(tags[family]! + keyToString(key), undefined),
    };
    this.auth = new AuthTable(sink);
    this.alarms = new AlarmTable(sink);
    this.downgrade = new DowngradeTarget(sink);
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

  /** Replaces the contents. The table objects stay the same, because calls in flight hold them. */
  load(rows: SmallRows): void {
    this.#rows = new Map(rows);
    this.changed.clear();
    this.auth.clear();
    this.alarms.clear();
    this.downgrade.restore(undefined);
    for (const [name, value] of rows) {
      if (name[0] === tags.auth) this.auth.restore(keyFromString(name.slice(1)), value);
      else if (name[0] === tags.alarm) this.alarms.restore(value);
      else if (name[0] === tags.meta) this.downgrade.restore(value);
    }
  }

  #write(name: KeyString, value: Uint8Array | undefined): void {
    if (value === undefined) this.#rows.delete(name);
    else this.#rows.set(name, value);
    this.changed.add(name);
  }
}
