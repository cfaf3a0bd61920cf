import type { Awaitable, MemoryUse } from '@tikv-client/engine';
import type { etcdserverpb } from '@tikv-client/etcd-proto';
import type { AlarmTable } from './alarm-table.js';
import type { ApplyEvents } from './apply/command-handler.js';
import type { StoredTxn } from './apply/stored-response.js';
import type { WriteSize } from './apply/write-size.js';
import type { AuthTable, Caller } from './auth/auth-table.js';
import type { PermissionCheck } from './auth/check-permission.js';
import type { DowngradeTarget } from './downgrade-target.js';
import type { KeyString } from './key-string.js';
import type { LeaseTtl } from './lease/lease-table.js';
import type { Change } from './mvcc/key-value-store.js';
import type { ReadMeter } from './mvcc/read-meter.js';
import type { StoredRange } from './mvcc/stored-range.js';
import type { StoredPair } from './store-snapshot.js';
import type { ChangeHistory } from './watch/change-history.js';
import type { NextTurn } from './work-in-turns.js';

/** A listener for the changes of a store. It is notified after they have been written to the engine. */
export interface StoreObserver extends ApplyEvents {
  /** Called when the state has been replaced, or has advanced without reporting each change. */
  restored(): void;
  /** Called after each batch of entries, even if it changed nothing. */
  applied?(): void;
}

/** A point-in-time view of a store. */
export interface StoreSnapshot {
  /** Iterates over the stored pairs, ordered by column family and key. */
  pairs(): AsyncIterable<readonly StoredPair[]>;
  chunks(): AsyncIterable<Uint8Array>;
  /** Releases the snapshot. Idempotent. */
  close(): void;
}

/** The memory that a store holds for its keys, revisions and leases. */
export interface StoreMemory extends MemoryUse {
  /** The number of keys that are not deleted. */
  readonly liveKeys: number;
}

/** The part of a store's state that is in memory, and can be read synchronously. */
export interface ServedState {
  readonly keys: { readonly revision: number; readonly compactRevision: number };
  /** The leases. Only the leader needs them, to track their expiry, so this may be empty on other members. */
  readonly leases: { get(id: bigint): LeaseTtl | undefined; all(): Iterable<LeaseTtl> };
  readonly auth: AuthTable;
  readonly alarms: Pick<AlarmTable, 'has' | 'list'>;
  readonly downgrade: Pick<DowngradeTarget, 'version'>;
  readonly permission: ReadPermissions;
}

/**
 * The permission checks that services make themselves. The permissions for a write are checked when its command is
 * applied.
 */
export type ReadPermissions = Pick<PermissionCheck, 'range' | 'txn' | 'readKeys' | 'writeKeys'>;

/**
 * The read side of a store, as etcd's services use it. Writes go through `Backend.propose`. Each read serves the
 * revision that is current when it is called, and throws or rejects with etcd's error.
 */
export interface ServedStore {
  readonly state: ServedState;
  /** The index of the last applied entry. */
  readonly appliedIndex: bigint;
  /** The allocated size in bytes, to which the quota applies. */
  readonly bytes: number;
  readonly bytesInUse: number;
  /** Absent if the store's memory does not grow with its data. */
  readonly memory?: StoreMemory | undefined;
  /** Makes applying wait for pending compactions whenever `isFull` returns true. It changes no result. */
  throttleWhen?(isFull: () => boolean): void;
  /** Returns the number of live keys. */
  countKeys(): number;
  /** Adds an observer. Returns a function that removes it. */
  observe(observer: StoreObserver): () => void;

  /** Reads a range. A large read awaits `nextTurn` between chunks. It fails with any error that `meter` throws. */
  rangeRecords(request: etcdserverpb.RangeRequest, nextTurn: NextTurn, meter?: ReadMeter): Awaitable<StoredRange>;
  /** Reads one page of a range, and counts only up to the limit. */
  rangePart(request: etcdserverpb.RangeRequest, meter?: ReadMeter): Awaitable<etcdserverpb.RangeResponse>;
  /** Runs a read-only transaction. */
  readTxn(request: etcdserverpb.TxnRequest, nextTurn: NextTurn, meter?: ReadMeter): Awaitable<StoredTxn>;
  /** Estimates the memory of applying a transaction. Absent if the backend limits its writes itself. */
  writeSize?(request: etcdserverpb.TxnRequest, nextTurn: NextTurn): Awaitable<WriteSize>;

  /** Returns a snapshot of the changes since the last compaction. The caller must close it. */
  history(): ChangeHistory;
  /**
   * Returns the record (the encoded `mvccpb.KeyValue`) that each key had in the revision before its change. There is
   * none for a new key, or if that revision has been compacted. `changes` are in revision order.
   */
  previousRecords(changes: readonly Change[]): Awaitable<readonly (Uint8Array | undefined)[]>;

  /** Returns the IDs of all leases. */
  leaseIds(): Awaitable<readonly bigint[]>;
  /** Returns the keys that are attached to a lease, and none for an unknown lease. */
  leaseKeys(id: bigint): Awaitable<readonly KeyString[]>;
  /** Returns enough of a lease's keys to decide whether a caller may write them all. @default `leaseKeys` */
  keysToRenew?(id: bigint, caller: Caller): Awaitable<readonly KeyString[]>;

  /** Resolves when all compactions so far have physically completed. */
  compacted(): Promise<void>;
  defragment(): Promise<void>;
}
