import { Footprint, footprintOf, PermissionCheck, Refusal } from '@tikv-client/etcd-server/internal';
import type { AuthTable, Command, IsExternal } from '@tikv-client/etcd-server/internal';

/** What a batch needs before it is applied. */
export interface BatchPlan {
  /** One for each command. */
  readonly footprints: readonly Footprint[];
  /** Whether the batch must work on a copy of the small tables. */
  readonly mayChangeTables: boolean;
}

/** Decides what to load for a batch, given the users and roles before it. */
export function planBatch(commands: readonly Command[], auth: AuthTable, isExternal: IsExternal): BatchPlan {
  const declared = commands.map((command) => footprintOf(command, isExternal));
  const changing = commands.filter((_, at) => declared[at]!.changesTables);
  const mayChangeRoles = changing.some(({ caller }) => auth.isAdmin(caller));
  const footprints = commands.map((command, at) => {
    // Applying rejects it before it looks at any key. Loading would let any client stall writes, and learn a range's size.
    if (!mayChangeRoles && auth.enabled && isDenied(command, auth)) return new Footprint();
    const footprint = declared[at]!;
    // A user without the root role needs write access to all keys of a lease.
    if (mayChangeRoles || !auth.isAdmin(command.caller)) {
      for (const { lease } of footprint.puts) if (lease !== 0n) footprint.leasesWithKeys.push(lease);
    }
    return footprint;
  });
  return { footprints, mayChangeTables: changing.length > 0 };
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
