import { AlarmTable } from './alarm-table.js';
import { PermissionCheck } from './auth/check-permission.js';
import { AuthTable } from './auth/auth-table.js';
import { DowngradeTarget } from './downgrade-target.js';
import { LeaseTable } from './lease/lease-table.js';
import { KeyIndex } from './mvcc/key-index.js';
import { KeyValueStore } from './mvcc/key-value-store.js';
import { RecentRecords } from './mvcc/recent-records.js';
import { RecordStore } from './mvcc/record-store.js';
import type { StoreSpace } from './store-space.js';
import { StoreWrites } from './store-writes.js';

/** The replicated state. */
export interface StoreState {
  readonly writes: StoreWrites;
  readonly keys: KeyValueStore;
  readonly leases: LeaseTable;
  readonly auth: AuthTable;
  readonly alarms: AlarmTable;
  readonly downgrade: DowngradeTarget;
  readonly permission: PermissionCheck;
}

/** Creates an empty state on one of the engine's two sets of column families. `loadState` fills it. */
export function createState(space: StoreSpace): StoreState {
  const writes = new StoreWrites(space);
  const leases = new LeaseTable(writes);
  const auth = new AuthTable(writes);
  // Each state has a separate cache, because the same revisions may have other records after a snapshot is restored.
  const recent = space.isPersistent ? new RecentRecords() : undefined;
  return {
    writes,
    keys: new KeyValueStore(new KeyIndex(), new RecordStore(space, writes, recent), leases),
    leases,
    auth,
    alarms: new AlarmTable(writes),
    downgrade: new DowngradeTarget(writes),
    permission: new PermissionCheck(auth, leases, { whenApplied: new PermissionCheck(auth, leases, { rules: 'log' }) }),
  };
}
