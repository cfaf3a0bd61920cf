import type { Handlers, HttpHandler } from '@tikv-client/transport';
import { clusterHandlers } from './cluster-service.js';
import { etcdHandlers } from './etcd-service.js';
import { gcHandlers } from './gc-service.js';
import { globalConfigHandlers } from './global-config-service.js';
import { keyspaceHandlers } from './keyspace-service.js';
import type { MemberContext } from './member-context.js';
import { metaStorageHandlers } from './meta-storage-service.js';
import { missingMethods } from './missing-methods.js';
import { regionHandlers } from './region-service.js';
import { resourceManagerHandlers } from './resource-manager-service.js';
import { storeHandlers } from './store-service.js';
import { tsoHandlers } from './tso-service.js';

/** All handlers on one PD member's port. `health` is the gRPC health service. */
export function memberHandlers(context: MemberContext, http: HttpHandler, health: Handlers): Handlers {
  const services = [
    clusterHandlers,
    storeHandlers,
    regionHandlers,
    tsoHandlers,
    gcHandlers,
    globalConfigHandlers,
    keyspaceHandlers,
    metaStorageHandlers,
    resourceManagerHandlers,
    etcdHandlers,
  ].map((make) => make(context));
  const missing = missingMethods(context.state.release);
  const served = <Handler>(tables: readonly (Readonly<Record<string, Handler>> | undefined)[]) =>
    Object.fromEntries(tables.flatMap((table) => Object.entries(table ?? {})).filter(([path]) => !missing.has(path)));
  return {
    unary: served([health, ...services].map(({ unary }) => unary)),
    stream: served([health, ...services].map(({ stream }) => stream)),
    http,
  };
}
