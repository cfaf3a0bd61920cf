// For the other packages of this project only. It may change in any release.
export { discoverCluster } from './connect.js';
export { assertOpen } from './connection-parts.js';
export { Connection, partsOf } from './connection.js';
export { checkSharedDeps } from './deps.js';
export { announceSafePoint } from './history/announced-safe-point.js';
export { gcSafePoint } from './history/gc-safe-point.js';
export {
  checkHistory,
  ifSupported,
  isUnimplemented,
  protectHistory,
  unprotectHistory,
} from './history/history-protection.js';
export type { OpenReads } from './history/open-reads.js';
export { isKeyspaceLevel, liveKeyspaces } from './keyspace/live-keyspaces.js';
export { createModeRequester } from './mode/mode-requester.js';
export type { ModeParts, ModeRequester } from './mode/mode-requester.js';
export {
  callOptionNames,
  checkColumnFamily,
  resolveConnectionOptions,
  resolveNumber,
  section,
  sharedDepNames,
} from './options.js';
export { scatterRegions, splitRegionsAt, waitUntilReported } from './regions/split-regions.js';
export type { ApiV1Guard } from './server-config/api-v1-guard.js';
export { probeStore, waitForApiVersion } from './server-config/api-version-probe.js';
export { resolveApiVersion } from './server-config/api-version.js';
export { callEveryStore, callStore } from './stores/call-stores.js';
export type { StoreAccess } from './stores/call-stores.js';
