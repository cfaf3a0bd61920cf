// What `@tikv-client/raft-node` and the etcd servers need beyond the main entry. It may change in any release.
export { packChunks } from './pack-chunks.js';
export { addressOfUrl, checkPeerUrls } from './peer-urls.js';
export { PendingCalls } from './pending-calls.js';
export type { ExpiredCall, PendingCall } from './pending-calls.js';
export { PendingIo } from './pending-io.js';
