// What `@tikv-client/etcd-raft` needs beyond the main entry. It may change in any release.
export { missingIdentity } from './directory/data-directory.js';
export { isLogOf } from './directory/dedicated-log.js';
export { identityFile, readIdentity } from './directory/identity-file.js';
export { lockDisk } from './directory/lock-disk.js';
export { bootstrapMarker, hasLog, isMemberFile, namesIn } from './directory/member-files.js';
export { hasRestoreMarker, restoreMarker, withRestoreMarker } from './directory/restore-marker.js';
export { frameHeaderBytes } from './log/frame.js';
export { decodeSegmentHead } from './log/log-record.js';
export { isLogUnused, logFolder } from './log/raft-log.js';
export { sameUrls } from './membership/compare-urls.js';
export type { AddressOf } from './membership/compare-urls.js';
export { resolveNodeOptions } from './model/node-options.js';
export { decodeAddressing, encodeAddressing, isDataStream, peerPaths } from './peers/peer-protocol.js';
export { ownPeerUrls, planBootstrap } from './startup/initial-cluster.js';
export { checkDirectories } from './startup/open-raft-node.js';
export { restoreMember } from './startup/restore-member.js';
