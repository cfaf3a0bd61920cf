// What `@tikv-client/etcd-raft` needs beyond the main entry. It may change in any release.
export { frameHeaderBytes } from './log/frame.js';
export { decodeSegmentHead } from './log/log-record.js';
export { placeOfUrl } from './membership/peer-urls.js';
export { sameUrls } from './membership/same-places.js';
export type { AddressOf } from './membership/same-places.js';
export { resolveNodeOptions } from './model/node-options.js';
export type { NodeTallies } from './model/node-tallies.js';
export { decodeAddressing, encodeAddressing, isDataStream, peerPaths } from './peers/peer-protocol.js';
export { packChunks } from './snapshot/pack-chunks.js';
export { ownPeerUrls, planBeginning } from './startup/initial-cluster.js';
export { restoreMember } from './startup/restore-member.js';
