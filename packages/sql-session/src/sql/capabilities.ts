/** A kind of SQL server. */
export type SqlProduct = 'tidb' | 'mysql' | 'mariadb';

/** The first version that has a capability by default. `true` means every version, and `false` none. */
type Since = string | boolean;

const table = {
  'check-constraints': { tidb: false, mysql: '8.0.16', mariadb: '10.2.1' },
  /** Several IMPORT INTO jobs at once. Earlier releases of TiDB allow one job per cluster. */
  'concurrent-imports': { tidb: '8.0.0', mysql: false, mariadb: false },
  'create-table-as-select': { tidb: false, mysql: true, mariadb: true },
  'foreign-keys': { tidb: '6.6.0', mysql: true, mariadb: true },
  /** A range read with FOR UPDATE blocks other sessions' inserts into it. */
  'gap-locks': { tidb: false, mysql: true, mariadb: true },
  /** FLUSH TABLES WITH READ LOCK, which blocks every COMMIT. */
  'global-read-lock': { tidb: false, mysql: true, mariadb: true },
  'ignored-indexes': { tidb: false, mysql: false, mariadb: '10.6.0' },
  'import-into': { tidb: '7.2.0', mysql: false, mariadb: false },
  'invisible-indexes': { tidb: '5.2.0', mysql: '8.0.0', mariadb: false },
  'load-data-local': { tidb: true, mysql: true, mariadb: true },
  'named-locks': { tidb: '6.1.0', mysql: true, mariadb: true },
  'optimistic-transactions': { tidb: true, mysql: false, mariadb: false },
  procedures: { tidb: false, mysql: true, mariadb: true },
  'read-uncommitted': { tidb: false, mysql: true, mariadb: true },
  roles: { tidb: true, mysql: '8.0.0', mariadb: true },
  savepoints: { tidb: '6.2.0', mysql: true, mariadb: true },
  /** A schema change passes through states, in which `holdSchemaChange` can stop it. */
  'schema-states': { tidb: '6.5.0', mysql: false, mariadb: false },
  sequences: { tidb: true, mysql: false, mariadb: '10.3.0' },
  serializable: { tidb: false, mysql: true, mariadb: true },
  /** Several transactions can hold a shared lock on one row, as for the parent row of a foreign key. */
  'shared-locks': { tidb: true, mysql: true, mariadb: true },
  /** SKIP LOCKED omits rows that other sessions have locked. TiDB accepts the syntax but then locks nothing. */
  'skip-locked': { tidb: false, mysql: '8.0.1', mariadb: '10.6.0' },
  /** A mode in which a write to a row that is newer than the snapshot aborts the transaction. */
  'snapshot-isolation': { tidb: true, mysql: false, mariadb: '10.6.18' },
  /** innodb_snapshot_isolation: a write to a row that is newer than the snapshot fails with error 1020. */
  'snapshot-isolation-switch': { tidb: false, mysql: false, mariadb: '10.6.18' },
  /** Settings whose names begin with tidb_. */
  'tidb-variables': { tidb: true, mysql: false, mariadb: false },
  'utf8mb4-0900-collations': { tidb: '7.4.0', mysql: '8.0.0', mariadb: '11.4.5' },
} as const satisfies Record<string, Readonly<Record<SqlProduct, Since>>>;

/** A feature that only some servers or versions have. */
export type Capability = keyof typeof table;

/** The features that TiDB lacks on unistore, its built-in store. It has no importer, and every row lock is exclusive. */
const missingOnUnistore: ReadonlySet<Capability> = new Set(['concurrent-imports', 'import-into', 'shared-locks']);

/** What decides a server's capabilities. */
interface Build {
  readonly version: string;
  readonly store?: string | undefined;
}

export function isCapability(name: string): name is Capability {
  return Object.hasOwn(table, name);
}

/** The error for a feature that the server lacks. A test that throws it is skipped. */
export class CapabilityMissingError extends Error {
  override readonly name = 'CapabilityMissingError';
  /** The missing feature. */
  readonly capability: Capability;

  constructor(capability: Capability, version: string) {
    super(`${version} does not support ${capability}`);
    this.capability = capability;
  }
}

/** Identifies the product from the text of VERSION(). */
export function productOf(version: string): SqlProduct {
  if (/tidb/i.test(version)) return 'tidb';
  return /mariadb/i.test(version) ? 'mariadb' : 'mysql';
}

/** Names a server in a message about its capabilities, such as `8.0.11-TiDB-v8.5.1 on unistore`. */
export function versionAndStore({ version, store }: Build): string {
  return store === undefined ? version : `${version} on ${store}`;
}

export function capabilityOf({ version, store }: Build, capability: Capability): boolean {
  if (store === 'unistore' && missingOnUnistore.has(capability)) return false;
  const product = productOf(version);
  const since: Since = table[capability][product];
  if (typeof since === 'boolean') return since;
  // TiDB starts with the MySQL version that it emulates: 8.0.11-TiDB-v8.5.1. A build without a TiDB version counts as
  // recent.
  const own = product === 'tidb' ? /tidb-v?(\d+\.\d+\.\d+)/i.exec(version)?.[1] : /\d+\.\d+\.\d+/.exec(version)?.[0];
  return own === undefined || !isOlder(own, since);
}

function isOlder(version: string, than: string): boolean {
  const limits = than.split('.').map(Number);
  for (const [place, part] of version.split('.').map(Number).entries()) {
    const limit = limits[place] ?? 0;
    if (part !== limit) return part < limit;
  }
  return false;
}
