// For the other packages of this project only. It may change in any release.
export { checkPathName } from './call/path-names.js';
export { pdEtcdOf } from './part/pd-etcd.js';
export type { PdEtcd, PdEtcdEntry } from './part/pd-etcd.js';
export { encodedSplitKey, guardSplitKeys } from './part/region-operations.js';
