// A TiKV-compatible cluster (PD and stores) inside the process.
export { createEmbeddedCluster } from './cluster/create-embedded-cluster.js';
export type { EmbeddedClusterOptions } from './cluster/cluster-options.js';
export type { ClusterRegion, ClusterStore } from './cluster/cluster-members.js';
export type { SeededBugs } from './cluster/create-member.js';
export type { EmbeddedCluster, EmbeddedClusterDeps } from './cluster/embedded-cluster.js';
export type { ReplicationDelay } from './store/store-links.js';
export { tikvFault, tikvFaults } from './faults/catalogue/catalogue.js';
export type { TikvFaultName, TikvFaultRow } from './faults/catalogue/catalogue.js';
export type { FaultableCluster, FaultFields, FaultLimits } from './faults/catalogue/tikv-fault.js';
export type { DiskUsage } from './faults/disk-usage.js';
export type { Fault, InjectedFault } from './faults/fault-table.js';
export type { PeerSeededBugs } from './region/peer-options.js';
export type { MvccKeyState, MvccLockState } from './store/inspect/keys-view.js';
export { tikvVersions } from './version/release.js';
export type { TikvVersion } from './version/release.js';
export type { TxnSeededBugs } from './store/txn/txn-seeded-bugs.js';
export type { ClusterViolation } from './store/violations.js';
export type { PeerMutations, StoreMutations, TxnMutations } from './deprecated.js';
