// Reading and converting etcd's snapshot files.
export type { DatabaseStatus } from '../database/database-status.js';
export { EtcdDatabase } from '../database/etcd-database.js';
export { EtcdSnapshot } from '../database/etcd-snapshot.js';
export { restoredTerm } from '../database/restored-term.js';
export { openSnapshotFile } from '../database/snapshot-file.js';
export { sendSnapshot } from '../server/snapshot-stream.js';
export { bumpRevision } from '../store/bump-revision.js';
export { decodeEntry, encodeEntry } from '../store/store-entry.js';
export type { StoreEntry } from '../store/store-entry.js';
export type { StoredPair } from '../store/store-snapshot.js';
export { checkSnapshot } from '../database/check-snapshot.js';
export { MemoryEstimate } from '../store/memory-estimate.js';
