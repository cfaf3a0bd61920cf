import type { EmbeddedCluster, FaultLimits } from '@tikv-client/embedded-tikv';
import type { LinkFaults } from '@tikv-client/simulator';
import type { FaultKind, UndoFault } from '@tikv-client/transport';
import type { DuplicatingListener } from './duplicating-listener.js';
import type { TsoRewind } from './tso-rewind.js';

/** What faults of a simulation strike: the cluster, the network, and the clients with their processes. */
export interface SimulatedSystem {
  readonly cluster: EmbeddedCluster;
  readonly links: LinkFaults;
  readonly listener: DuplicatingListener;
  /** Kills a client; undoing it starts another in its place. */
  readonly crashClient?: ((index: number) => UndoFault) | undefined;
  /** Tells clients times of the past. */
  readonly rewind?: TsoRewind | undefined;
}

export interface SimulatedLimits extends FaultLimits {
  readonly clients: number;
  /** Returns the host of a client. @default clientName */
  readonly hostOf?: ((index: number) => string) | undefined;
}

/** One row of the simulation's own faults, in the shape of the cluster's catalogue. */
export interface SimulatedFault<Details extends object> extends FaultKind<SimulatedSystem, SimulatedLimits, Details> {
  /** It lasts this part of what others do. @default 1 */
  readonly share?: number;
}

/** The host that a client's connections come from. */
export function clientName(index: number): string {
  return `client-${index}`;
}
