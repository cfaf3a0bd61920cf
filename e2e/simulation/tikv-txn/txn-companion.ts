import type { EmbeddedCluster, EmbeddedClusterOptions } from '@tikv-client/embedded-tikv';
import type { Listener } from '@tikv-client/transport';
import type { ClientHost } from './client-host.js';

/** Another scenario's part in a run of the transaction scenario. Its methods are called in this order. */
export interface TxnCompanion {
  readonly clusterOptions: EmbeddedClusterOptions;
  /** Wraps the listener that PD and the stores serve on. */
  wrap(listener: Listener): Listener;
  /** The initial data is written, and no fault has happened yet. */
  start(cluster: EmbeddedCluster, hosts: readonly ClientHost[]): Promise<void>;
  /** Runs beside the sessions and the faults. */
  work(): Promise<void>;
  /** The faults are healed and the sessions have finished. Their abandoned locks are still there. */
  settle(): Promise<void>;
  /** The transactions have been checked, so old versions may be collected now. */
  check(): Promise<void>;
}
