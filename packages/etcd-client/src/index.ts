// Client for etcd and etcd-raft.
export type { Auth, Permission } from './admin/auth.js';
export type { Alarm, Maintenance, MemberOptions, MemberStatus } from './admin/maintenance.js';
export type { Member, Members } from './admin/members.js';
export type { Bytes } from './arguments/bytes.js';
export type { KeyOrRange } from './arguments/key-range.js';
export type { CloseOptions } from '@tikv-client/backoff/internal';
export { createEtcdClient } from './etcd-client.js';
export type { EtcdClient, EtcdClientDeps, RpcOptions } from './etcd-client.js';
export type { EtcdNamespace } from './etcd-namespace.js';
export { EtcdError } from './call/etcd-error.js';
export type { EtcdErrorFields, EtcdErrorKind } from './call/etcd-error.js';
export type { ResponseHeader, WithHeader } from './call/response-header.js';
export { compare } from './kv/compare.js';
export type { Comparison, Condition } from './kv/compare.js';
export type { ScanOptions } from './kv/etcd-keys.js';
export type { EtcdPrefix, ReadOptions, VersionedValue } from './kv/etcd-prefix.js';
export type { KeyValue } from './kv/key-value.js';
export type { DeleteOptions, DeleteResult, PutOptions, PutResult, RangeOptions, RangeResult } from './kv/operations.js';
export { operation } from './kv/txn.js';
export type { Operation, Txn, TxnResult } from './kv/txn.js';
export type { Lease, RenewalEvent } from './lease/lease.js';
export type { ExpiringLease, GrantOptions, LeaseInfo, Leases } from './lease/leases.js';
export type { ClaimOptions, Held, Leadership, Lock, LockOptions, ObserveLeaderOptions } from './lock/lock.js';
export type { Mirror, MirrorChange, MirrorOptions } from './mirror/mirror.js';
export type { EtcdClientOptions } from './call/options.js';
export type {
  Isolation,
  RunTransactionOptions,
  SoftwareTransaction,
  SoftwareTransactionPrefix,
} from './stm/software-transaction.js';
export type { WatchBatch, WatchEvent } from './watch/watch-position.js';
export type { Watch } from './watch/watch.js';
export type { WatchOptions } from './watch/watches.js';
export { DecodeError, bigint, json, text, tuple } from '@tikv-client/codec';
export type {
  EntryRange,
  OwnedBytes,
  PrefixEntry,
  TupleKey,
  TupleLayout,
  TuplePrefix,
  ValueCodec,
} from '@tikv-client/codec';
export {
  ClosedError,
  ConfigError,
  DeadlineExceededError,
  InvalidArgumentError,
  NestedTransactionError,
  TikvError,
  UndeterminedError,
} from '@tikv-client/errors';
export type { CallOptions } from '@tikv-client/runtime';
