import { tikvFaults } from '@tikv-client/embedded-tikv';
import type { Random } from '@tikv-client/runtime';
import { planFault } from '@tikv-client/transport';
import type { UndoFault } from '@tikv-client/transport';
import { crashClient } from './crash-client.js';
import { duplicateRequests } from './duplicate-requests.js';
import { packetDelay } from './packet-delay.js';
import { packetLoss } from './packet-loss.js';
import { partitionClientFromPd } from './partition-client-from-pd.js';
import { partitionClient } from './partition-client.js';
import type { SimulatedFault, SimulatedLimits, SimulatedSystem } from './simulated-fault.js';
import { staleTimestamps } from './stale-timestamps.js';
import { tikvOutage } from './tikv-outage.js';

/** A kind of fault, with the type of its details hidden. */
export interface FaultRow {
  readonly name: string;
  readonly share: number;
  draw(
    random: Random,
    limits: SimulatedLimits,
  ): { readonly text: string; perform(system: SimulatedSystem): Promise<UndoFault> };
}

function row<Details extends object>(kind: SimulatedFault<Details>): FaultRow {
  return {
    name: kind.name,
    share: kind.share ?? 1,
    draw: (random, limits) => planFault(kind, kind.draw(random, limits)),
  };
}

/** All faults of a simulation: those around the cluster, and those from the cluster's own catalogue. */
export const catalogue: readonly FaultRow[] = [
  row(packetLoss),
  row(packetDelay),
  row(duplicateRequests),
  row(partitionClient),
  row(partitionClientFromPd),
  row(crashClient),
  row(staleTimestamps),
  row(tikvOutage),
  ...tikvFaults.map((fault): FaultRow => ({
    name: fault.name,
    share: 1,
    draw(random, limits) {
      const planned = fault.draw(random, limits);
      return { text: planned.text, perform: ({ cluster }) => planned.perform(cluster) };
    },
  })),
];
