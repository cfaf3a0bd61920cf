import { AlarmTable } from './alarm-table.js';
import { AuthTable } from './auth/auth-table.js';
import { PermissionCheck } from './auth/check-permission.js';
import { DowngradeTarget } from './downgrade-target.js';
import type { StoredPair } from './store-snapshot.js';
import type { StoreFamily } from './store-space.js';
import type { WriteSink } from './store-writes.js';

/** Users, roles, alarms and the downgrade target, for a backend that stores their pairs itself. */
export class StoreTables {
  readonly auth: AuthTable;
  readonly alarms: AlarmTable;
  readonly downgrade: DowngradeTarget;
  /** The checks that need no data. They skip the keys of a lease, which applying a command checks. */
  readonly permission: PermissionCheck;

  /** @param write Receives each change. `value` is `undefined` for a deletion. */
  constructor(write: (family: StoreFamily, key: Uint8Array, value: Uint8Array | undefined) => void) {
    const sink: WriteSink = { put: write, delete: (family, key) => write(family, key, undefined) };
    this.auth = new AuthTable(sink);
    this.alarms = new AlarmTable(sink);
    this.downgrade = new DowngradeTarget(sink);
    this.permission = new PermissionCheck(this.auth, { keysOf: () => [] });
  }

  /** Replaces the contents. The table objects stay the same, because calls in flight hold them. */
  protected restore(pairs: Iterable<StoredPair>): void {
    this.auth.clear();
    this.alarms.clear();
    this.downgrade.restore(undefined);
    for (const { family, key, value } of pairs) {
      if (family === 'auth') this.auth.restore(key, value);
      else if (family === 'alarm') this.alarms.restore(value);
      else this.downgrade.restore(value);
    }
  }
}
