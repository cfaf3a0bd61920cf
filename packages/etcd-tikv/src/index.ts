// Stateless front ends that serve etcd's v3 API from a TiKV cluster.
export { EtcdStoreError } from './format/store-error.js';
export type { EtcdStoreErrorCode } from './format/store-error.js';
export { createEtcdFrontEnd } from './front-end/front-end.js';
export type { EtcdFrontEnd } from './front-end/front-end.js';
export type { EtcdFrontEndDeps, EtcdFrontEndOptions, EtcdFrontEndSeams } from './front-end/front-end-options.js';
export { ConfigError, FutureTimestampError } from '@tikv-client/errors';
