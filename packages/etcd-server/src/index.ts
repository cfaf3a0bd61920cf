// etcd's store as a state machine, and the public types that `etcd-raft` and `etcd-tikv` share.
export type { EtcdServices } from './server/etcd-services.js';
export type { Passwords } from './server/passwords.js';
export type { EtcdServiceOptions } from './server/server-options.js';
export { EtcdStore } from './store/etcd-store.js';
export type { StoreDeps, StoreResult } from './store/etcd-store.js';
export type { StoreObserver } from './store/served-store.js';
export { engineFamilies } from './store/store-space.js';
export { ConfigError } from '@tikv-client/errors';
