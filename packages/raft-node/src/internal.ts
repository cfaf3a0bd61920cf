// What the etcd servers need beyond the main entry. It may change in any release.
export { frameHeaderBytes } from './log/frame.js';
export { decodeSegmentHead } from './log/log-record.js';
export { addressOfUrl, checkPeerUrls } from './membership/peer-urls.js';
export { sameUrls } from './membership/compare-urls.js';
export type { AddressOf } from './membership/compare-urls.js';
export { resolveNodeOptions } from './model/node-options.js';
export { PendingCalls } from './model/pending-calls.js';
export type { PendingCall } from './model/pending-calls.js';
export { decodeAddressing, encodeAddressing, isDataStream, peerPaths } from './peers/peer-protocol.js';
export { packChunks } from './snapshot/pack-chunks.js';
export { ownPeerUrls, planBootstrap } from './startup/initial-cluster.js';
export { restoreMember } from './startup/restore-member.js';
