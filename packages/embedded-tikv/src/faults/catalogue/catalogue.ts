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

/** A kind of fault whose details are its own affair. */
export interface TikvFaultRow<Name extends string = string> {
  readonly name: Name;
  /** False: it is over at once, and there is nothing to take back. */
  readonly lasts: boolean;
  /** With details drawn at random. */
  draw(random: Random, limits: FaultLimits): PlannedFault<FaultableCluster>;
  /** With the details that a request names. */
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

/** Everything that can go wrong with a cluster on purpose: the only list of it. */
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

export type TikvFaultName = (typeof tikvFaults)[number]['name'];

/** The row of that name. Throws a `RangeError` that lists the names there are. */
export function tikvFault(name: string): TikvFaultRow<TikvFaultName> {
  const found = tikvFaults.find((one) => one.name === name);
  if (found === undefined) {
    throw new RangeError(`no such fault: ${name}; there are ${tikvFaults.map((one) => one.name).join(', ')}`);
  }
  return found;
}
