import type { Random } from '@tikv-client/runtime';
import { planFault } from '@tikv-client/transport';
import type { PlannedFault } from '@tikv-client/transport';
import { busyStore } from './busy-store.js';
import { deposeAfterCommit } from './depose-after-commit.js';
import { fullDisk } from './full-disk.js';
import { merge } from './merge.js';
import { moveStoreAddress } from './move-store-address.js';
import { partitionStore } from './partition-store.js';
import { pdFreezeHeartbeats } from './pd-freeze-heartbeats.js';
import { pdLeaderless } from './pd-leaderless.js';
import { pdStop } from './pd-stop.js';
import { pdTransferLeader } from './pd-transfer-leader.js';
import { rpcDelay, rpcDrop, rpcDuplicate, rpcError } from './rpc-faults.js';
import { slowStore } from './slow-store.js';
import { split } from './split.js';
import { stopStore } from './stop-store.js';
import type { FaultableCluster, FaultFields, FaultLimits, TikvFault } from './tikv-fault.js';
import { transferLeader } from './transfer-leader.js';
import { tsoStepBack } from './tso-step-back.js';

/** One kind of fault in the catalogue. */
export interface TikvFaultRow<Name extends string = string> {
  readonly name: Name;
  /** Whether the fault lasts until it is undone. Otherwise it is instantaneous. */
  readonly lasts: boolean;
  /** Plans the fault with random parameters. */
  draw(random: Random, limits: FaultLimits): PlannedFault<FaultableCluster>;
  /** Plans the fault with the parameters of an admin request. */
  read(fields: FaultFields): PlannedFault<FaultableCluster>;
}

function row<Name extends string, Details extends object>(kind: TikvFault<Name, Details>): TikvFaultRow<Name> {
  return {
    name: kind.name,
    lasts: kind.lasts ?? true,
    draw: (random, limits) => planFault(kind, kind.draw(random, limits)),
    read: (fields) => planFault(kind, kind.read(fields)),
  };
}

/** The catalogue of faults that can be injected into a cluster. */
export const tikvFaults = [
  row(split),
  row(merge),
  row(transferLeader),
  row(stopStore),
  row(partitionStore),
  row(slowStore),
  row(busyStore),
  row(fullDisk),
  row(moveStoreAddress),
  row(pdLeaderless),
  row(pdTransferLeader),
  row(pdStop),
  row(pdFreezeHeartbeats),
  row(tsoStepBack),
  row(rpcDrop),
  row(rpcDelay),
  row(rpcDuplicate),
  row(rpcError),
  row(deposeAfterCommit),
] as const;

/** The name of a fault in the catalogue. */
export type TikvFaultName = (typeof tikvFaults)[number]['name'];

/** Looks up a fault by name. @throws RangeError that lists the valid names */
export function tikvFault(name: string): TikvFaultRow<TikvFaultName> {
  const found = tikvFaults.find((one) => one.name === name);
  if (found === undefined) {
    throw new RangeError(`no such fault: ${name}; use one of ${tikvFaults.map((one) => one.name).join(', ')}`);
  }
  return found;
}
