import type { EtcdServiceOptions, EtcdServices, EtcdStore, StoreResult } from '@tikv-client/etcd-server';
import { serveBackend } from '@tikv-client/etcd-server/internal';
import type { ServiceDeps } from '@tikv-client/etcd-server/internal';
import type { Replicator } from '@tikv-client/raft-node';
import { RaftBackend } from './raft-backend.js';

/** Dependencies of `createEtcdServices`. */
export interface EtcdServicesDeps extends ServiceDeps {
  /** The member's state machine. */
  readonly store: EtcdStore;
  /** The Raft node that replicates `store`. */
  readonly replicator: Replicator<StoreResult>;
}

/**
 * Creates all of etcd's gRPC services for one member, on any `Replicator`.
 * @throws `ConfigError` for an invalid option.
 * @example
 * ```ts
 * const services = createEtcdServices({ store, replicator: node });
 * const server = await createGrpcListener().listen(services.handlers, { address: '127.0.0.1:0' });
 * ```
 */
export function createEtcdServices(deps: EtcdServicesDeps, options: EtcdServiceOptions = {}): EtcdServices {
  return serveBackend(new RaftBackend(deps.store, deps.replicator), deps, options);
}
