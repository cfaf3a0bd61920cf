import { footprintOf } from './apply/apply-command.js';
import { Footprint } from './apply/footprint.js';
import type { IsExternal } from './apply/footprint.js';
import type { Caller } from './auth/auth-table.js';
import type { Command } from './command.js';
import { Refusal } from './etcd-errors.js';
import type { StoreTables } from './store-tables.js';

/** A lease to which a user without the root role attaches a key. That needs write access to all its keys. */
export interface LeaseCheck {
  readonly lease: bigint;
  readonly caller: Caller;
}

/** What a batch needs before it is applied. */
export interface BatchPlan {
  /** One for each command. */
  readonly footprints: readonly Footprint[];
  /** Without duplicates, and without the leases whose keys are all loaded anyway. */
  readonly leaseChecks: readonly LeaseCheck[];
  /**
   * Whether a command may change users, roles, alarms or the like. The batch must then work on a copy of `StoreTables`.
   */
  readonly mayChangeTables: boolean;
}

/** Decides what to load for a batch, given the users and roles before it. */
export function planBatch(commands: readonly Command[], tables: StoreTables, isExternal: IsExternal): BatchPlan {
  const { auth } = tables;
  const declared = commands.map((command) => footprintOf(command, isExternal));
  const changing = commands.filter((_, at) => declared[at]!.changesTables);
  const mayChangeRoles = changing.some(({ caller }) => auth.isAdmin(caller));
  const checks = new Map<string, LeaseCheck>();
  const footprints = commands.map((command, at) => {
    // A denied command is rejected before it reads any key, so load nothing for it. Loading would let any client stall
    // writes, and learn a range's size.
    if (!mayChangeRoles && auth.enabled && isDenied(command, tables)) return new Footprint();
    const footprint = declared[at]!;
    const { caller } = command;
    for (const { lease } of footprint.puts) {
      if (lease === 0n) continue;
      // If the batch may change roles, the permissions that will apply are not known yet, so load all keys of the
      // lease.
      if (mayChangeRoles) footprint.leasesWithKeys.push(lease);
      else if (!auth.isAdmin(caller)) checks.set(`${lease} ${caller.user}`, { lease, caller });
    }
    return footprint;
  });
  const loaded = new Set(footprints.flatMap(({ leasesWithKeys }) => leasesWithKeys));
  const leaseChecks = [...checks.values()].filter(({ lease }) => !loaded.has(lease));
  return { footprints, leaseChecks, mayChangeTables: changing.length > 0 };
}

/** Makes the permission checks that need no data. */
function isDenied({ kind, request, caller }: Command, { permission }: StoreTables): boolean {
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
