// What `@tikv-client/etcd-raft` and `@tikv-client/etcd-tikv` need beyond the main entry. It may change in any release.

// The backend interface, and the server around a backend.
export { startAutoCompaction } from './member/auto-compaction.js';
export type { Retention } from './member/auto-compaction.js';
export { BufferedCounter, CounterCell } from './member/buffered-counter.js';
export { ClientPorts } from './member/client-ports.js';
export type { ClientPortOptions } from './member/client-ports.js';
export { MemberMetrics } from './member/member-metrics.js';
export { readCounter } from './member/read-counter.js';
export type { Backend, Capabilities, MembershipChanges } from './server/backend.js';
export { serveBackend } from './server/etcd-services.js';
export type { ServiceDeps } from './server/etcd-services.js';
export { etcdVersion, resolveServiceOptions } from './server/server-options.js';
export type { SignedTokens } from './server/signed-tokens.js';
export type { ServedState, ServedStore } from './store/served-store.js';

// The parts of a server command. They load the libraries for TLS, JWTs and YAML on demand.
export type { CommandProcess } from './cli/command-process.js';
export { featureGates } from './cli/feature-gates.js';
export { durationMs, isTrue } from './cli/flag-values.js';
export { boolean, duration, integer, text, urls } from './cli/flag.js';
export type { Flag, FlagTable } from './cli/flag.js';
export { idleFlags, sharedFlags, sharedGroups } from './cli/flags.js';
export { flagSections, helpSection, helpText, wrap } from './cli/help-text.js';
export { checkUrls, networkOf, portsOf, requireClientUrls } from './cli/network-config.js';
export type { NetworkConfig } from './cli/network-config.js';
export { FlagError, parseFlagsOf, UsageError } from './cli/parse-flags.js';
export type { GivenFlags } from './cli/parse-flags.js';
export { preferExact, readFlagsOf, withWarning } from './cli/read-flags.js';
export type { ParseReading } from './cli/read-flags.js';
export { runProcess } from './cli/run-process.js';
export { announceReady, messageOf, runServerCommand } from './cli/server-command.js';
export type { ServerLogger } from './cli/server-log.js';
export { serverResources } from './cli/server-resources.js';
export { checkElectionTimeout, featuresOf, maxRequestBytesOf, retentionOf, servicesOf } from './cli/service-config.js';
export { settingsOf } from './cli/settings-of.js';
export {
  clientTlsFlags,
  discoveryTlsFlags,
  loggerWithFlagNames,
  peerTlsFlags,
  withFlagNames,
} from './cli/tls-hints.js';
export type { Networking } from './cli/tls/secure-networking.js';
export { urlProblem } from './cli/url-problem.js';
export { hostOf, listOf } from './cli/urls.js';

// etcd's snapshot files.
export type { DatabaseStatus } from './database/database-status.js';
export { EtcdDatabase } from './database/etcd-database.js';
export { restoredTerm } from './database/restored-term.js';
export { openSnapshotFile } from './database/snapshot-file.js';
export { bumpRevision } from './store/bump-revision.js';
export type { StoredPair } from './store/store-snapshot.js';

// Keys, records and the rules of range reads.
export { keyFromString, keyToString } from './store/key-string.js';
export type { KeyString } from './store/key-string.js';
export { mayHavePrevious } from './store/mvcc/previous-records.js';
export {
  encodeRecord,
  encodeTombstone,
  readRecordFields,
  readRecordHead,
  readRecordValue,
} from './store/mvcc/record.js';
export { decodeRange } from './store/mvcc/stored-range.js';
export type { StoredRange } from './store/mvcc/stored-range.js';

// Commands, and the state that they are applied to.
export { footprintOf } from './store/apply/apply-command.js';
export type { ApplyEvents } from './store/apply/command-handler.js';
export type { StoredTxn } from './store/apply/stored-response.js';
export { anonymous } from './store/auth/auth-table.js';
export type { Caller } from './store/auth/auth-table.js';
export { commandKind, decodeCommand, encodeCommand } from './store/command.js';
export type { Command } from './store/command.js';
export { databaseBytes } from './store/database-bytes.js';
export { Refusal } from './store/etcd-errors.js';
export type { Lease, LeaseTtl } from './store/lease/lease-table.js';
export { readRevision } from './store/mvcc/key-value-store.js';
export type { Change } from './store/mvcc/key-value-store.js';
export type { StoreHash } from './store/mvcc/store-hash.js';
export type { ChangeHistory } from './store/watch/change-history.js';
export { TurnBudget, turnsOf } from './store/work-in-turns.js';
export type { NextTurn } from './store/work-in-turns.js';
export { decodeResult, encodeResult } from './server/command-results.js';
export type { Footprint } from './store/apply/footprint.js';
export type { AuthTable } from './store/auth/auth-table.js';
export { readScannedRange } from './store/mvcc/scanned-range.js';
export type { Page, RangeSource } from './store/mvcc/scanned-range.js';
export { partialState } from './store/partial-state.js';
export type { LiveKey } from './store/partial-state.js';
export { planBatch } from './store/plan-batch.js';
export type { LeaseCheck } from './store/plan-batch.js';
export { decodeEntry, encodeEntry } from './store/store-entry.js';
export type { StoreEntry } from './store/store-entry.js';
export { StoreTables } from './store/store-tables.js';
