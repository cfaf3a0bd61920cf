// What every backend implements and uses: the `Backend` interface, the server around it, and commands.
// This entry and those in `internal/` are for `etcd-raft` and `etcd-tikv`, and may change in any release.
export { startAutoCompaction } from './member/auto-compaction.js';
export type { Retention } from './member/auto-compaction.js';
export { BufferedCounter, CounterCell } from './member/buffered-counter.js';
export { ClientPorts } from './member/client-ports.js';
export type { ClientPortOptions } from './member/client-ports.js';
export { MemberMetrics } from './member/member-metrics.js';
export { readCounter } from './member/read-counter.js';
export type { Backend, Capabilities, MembershipChanges } from './server/backend.js';
export { decodeResult, encodeResult } from './server/command-results.js';
export { serveBackend } from './server/etcd-services.js';
export type { ServiceDeps } from './server/etcd-services.js';
export { etcdVersion, resolveServiceOptions } from './server/server-options.js';
export type { SignedTokens } from './server/signed-tokens.js';
export { anonymous } from './store/auth/auth-table.js';
export type { Caller } from './store/auth/auth-table.js';
export { commandKind, decodeCommand, encodeCommand } from './store/command.js';
export type { Command } from './store/command.js';
export { Refusal } from './store/etcd-errors.js';
export type { StoreHash } from './store/mvcc/store-hash.js';
export type { ServedState, ServedStore } from './store/served-store.js';
export { appliedIndexIn } from './store/store-storage.js';
export { TurnBudget, turnsOf } from './store/work-in-turns.js';
export type { NextTurn } from './store/work-in-turns.js';
export { loadableHeap } from './server/memory-budget.js';
