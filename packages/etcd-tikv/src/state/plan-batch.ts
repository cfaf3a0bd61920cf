import { etcdserverpb } from '@tikv-client/etcd-proto';
import { PermissionCheck, Refusal } from '@tikv-client/etcd-server/internal';
import type { AuthTable, Command, CommandKind } from '@tikv-client/etcd-server/internal';
import { emptyFootprint, footprintOf } from './footprint.js';
import type { Footprint, IsExternal } from './footprint.js';

/** What a batch needs before it is applied. */
export interface BatchPlan {
  /** One for each command. */
  readonly footprints: readonly Footprint[];
  /** Whether the batch must work on a copy of the small tables. */
  readonly mayChangeTables: boolean;
}

/** The commands that never change the small tables. */
const otherKinds: ReadonlySet<CommandKind> = new Set<CommandKind>([
  'put',
  'deleteRange',
  'txn',
  'compact',
  'leaseGrant',
  'leaseRevoke',
  'expireLease',
  'leaseCheckpoint',
  'authStatus',
  'userGet',
  'userList',
  'roleGet',
  'roleList',
]);

/** Decides what to load for a batch, given the users and roles before it. */
export function planBatch(commands: readonly Command[], auth: AuthTable, isExternal: IsExternal): BatchPlan {
  const changing = commands.filter(changesTables);
  const mayChangeRoles = changing.some(({ caller }) => auth.isAdmin(caller));
  const footprints = commands.map((command) => {
    // Applying rejects it before it looks at any key. Loading would let any client stall writes, and learn a range's size.
    if (!mayChangeRoles && auth.enabled && isDenied(command, auth)) return emptyFootprint();
    const footprint = footprintOf(command, isExternal);
    // A user without the root role needs write access to all keys of a lease.
    if (mayChangeRoles || !auth.isAdmin(command.caller)) {
      for (const { lease } of footprint.puts) if (lease !== 0n) footprint.leasesWithKeys.push(lease);
    }
    return footprint;
  });
  return { footprints, mayChangeTables: changing.length > 0 };
}

function changesTables({ kind, request }: Command): boolean {
  return kind === 'alarm' ? request.action !== etcdserverpb.AlarmRequest_AlarmAction.GET : !otherKinds.has(kind);
}

/** Makes the permission checks that need no data. */
function isDenied({ kind, request, caller }: Command, auth: AuthTable): boolean {
  const permission = new PermissionCheck(auth, { keysOf: () => [] });
  try {
    if (kind === 'put') permission.put(caller, request);
    else if (kind === 'deleteRange') permission.deleteRange(caller, request);
    else if (kind === 'txn') permission.txn(caller, request);
    return false;
  } catch (error) {
    if (error instanceof Refusal) return true;
    throw error;
  }
}
