import type { EmbeddedCluster, FaultLimits } from '@tikv-client/embedded-tikv';
import type { LinkFaults } from '@tikv-client/simulator';
import type { FaultKind, UndoFault } from '@tikv-client/transport';
import type { DuplicatingListener } from './duplicating-listener.js';
import type { TsoRewind } from './tso-rewind.js';

/** The targets of a simulation's faults: the cluster, the network and the client processes. */
export interface SimulatedSystem {
  readonly cluster: EmbeddedCluster;
  readonly links: LinkFaults;
  readonly listener: DuplicatingListener;
  /** Kills a client; undoing it starts another in its place. */
  readonly crashClient?: ((index: number) => UndoFault) | undefined;
  /** The listener that gives clients stale timestamps. */
  readonly rewind?: TsoRewind | undefined;
}

export interface SimulatedLimits extends FaultLimits {
  readonly clients: number;
  /** Returns the host of a client. @default clientName */
  readonly hostOf?: ((index: number) => string) | undefined;
}

/** A fault that the simulation defines, in the same form as those of the cluster's catalogue. */
export interface SimulatedFault<Details extends object> extends FaultKind<SimulatedSystem, SimulatedLimits, Details> {
  /** The fault's duration, relative to that of other faults. @default 1 */
  readonly share?: number;
}

/** The host that a client's connections come from. */
export function clientName(index: number): string {
  return `client-${index}`;
}
