// What `@tikv-client/etcd-tikv` needs to serve etcd's API from another store. It may change in any release.

// The server around a store.
export { startAutoCompaction } from './member/auto-compaction.js';
export type { Retention } from './member/auto-compaction.js';
export { ClientPorts } from './member/client-ports.js';
export type { ClientPortOptions } from './member/client-ports.js';
export { MemberMetrics } from './member/member-metrics.js';
export { encodeResponse } from './server/encode-response.js';
export { serveStore } from './server/etcd-services.js';
export { resolveServiceOptions } from './server/server-options.js';
export type { SignedTokens } from './server/signed-tokens.js';

// The interface of a store.
export type { StoredDeletion, StoredResponse, StoredTxn } from './store/apply/stored-response.js';
export { databaseBytes } from './store/database-bytes.js';
export { Refusal } from './store/etcd-errors.js';
export type { EtcdErrorReason } from './store/etcd-errors.js';
export type { ServedState, ServedStore } from './store/served-store.js';
export type { ChangeHistory } from './store/watch/change-history.js';
export { TurnBudget, turnsOf } from './store/work-in-turns.js';
export type { NextTurn } from './store/work-in-turns.js';

// Commands, and the state that they are applied to.
export { AlarmTable } from './store/alarm-table.js';
export { applyCommand } from './store/apply/apply-command.js';
export type { AppliedState, ApplyEvents } from './store/apply/apply-command.js';
export { runTxn } from './store/apply/txn.js';
export type { ExternalRanges } from './store/apply/txn.js';
export { anonymous, AuthTable } from './store/auth/auth-table.js';
export type { Caller } from './store/auth/auth-table.js';
export { PermissionCheck } from './store/auth/check-permission.js';
export { commandKind, decodeCommand, encodeCommand } from './store/command.js';
export type { Command, CommandKind } from './store/command.js';
export { DowngradeTarget } from './store/downgrade-target.js';
export { encodeLease, leaseKey, LeaseTable } from './store/lease/lease-table.js';
export type { Lease, LeaseTtl } from './store/lease/lease-table.js';
export { KeyIndex } from './store/mvcc/key-index.js';
export { KeyValueStore, readRevision } from './store/mvcc/key-value-store.js';
export type { Change } from './store/mvcc/key-value-store.js';
export { RecordStore } from './store/mvcc/record-store.js';
export type { WriteSink } from './store/store-writes.js';

// Keys, records and the rules of range reads.
export { keyFromString, keyToString } from './store/key-string.js';
export type { KeyString } from './store/key-string.js';
export type { KeyState } from './store/mvcc/key-history.js';
export { keyRange } from './store/mvcc/key-range.js';
export type { KeyRange } from './store/mvcc/key-range.js';
export { mayHavePrevious } from './store/mvcc/previous-records.js';
export {
  compareValues,
  filtered,
  headerAt,
  isByValue,
  isDescendingByKey,
  orderOf,
  scanLimit,
} from './store/mvcc/range-read.js';
export { readRecordFields, readRecordHead, readRecordValue } from './store/mvcc/record.js';
export { decodeRange, finishRange, recordsOf, selectKeys } from './store/mvcc/stored-range.js';
export type { StoredRange } from './store/mvcc/stored-range.js';

// The parts of a server command. They load the libraries for TLS, JWTs and YAML on demand.
export type { CommandProcess } from './cli/command-process.js';
export { boolean, duration, integer, text, urls } from './cli/flag.js';
export type { Flag, FlagKind, FlagTable } from './cli/flag.js';
export { flagGroups, flags, idleFlags } from './cli/flags.js';
export { helpSection, helpText, wrap } from './cli/help-text.js';
export { checkUrls, networkOf, portsOf, requireClientUrls } from './cli/network-config.js';
export type { NetworkConfig } from './cli/network-config.js';
export { durationMs, FlagError, isTrue } from './cli/parse-flags.js';
export type { GivenFlags } from './cli/parse-flags.js';
export { readFlagsOf } from './cli/read-flags.js';
export { runProcess } from './cli/run-process.js';
export { announceReady, messageOf, runServerCommand } from './cli/server-command.js';
export type { ServerLogger } from './cli/server-log.js';
export { serverResources } from './cli/server-resources.js';
export { checkElectionTimeout, featuresOf, retentionOf, servicesOf } from './cli/service-config.js';
export { settingsOf } from './cli/settings-of.js';
export { loggerWithFlagNames, peerTlsFlags, withFlagNames } from './cli/tls-hints.js';
export { hostOf, listOf } from './cli/urls.js';
export { flagSections } from './cli/usage.js';
export { etcdVersion } from './server/server-options.js';
