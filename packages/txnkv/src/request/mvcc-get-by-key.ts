import { kvrpcpb } from '@tikv-client/kvproto';
import { copyOf } from '../arguments/bytes.js';

const { Op } = kvrpcpb;

/** `lock`: checked or locked without a change. */
export type KeyVersionKind = 'put' | 'delete' | 'lock' | 'rollback';

/** What one transaction has left of itself in a key. */
export interface KeyVersion {
  readonly kind: KeyVersionKind;
  readonly startTs: bigint;
  /** Of a rollback its `startTs`. */
  readonly commitTs: bigint;
  /** What a `put` has written; undefined: its value has been collected. */
  readonly value: Uint8Array | undefined;
}

/** A transaction that holds a key. */
export interface KeyLock {
  /** `pessimistic`: nothing is written yet. */
  readonly kind: 'put' | 'delete' | 'lock' | 'pessimistic';
  readonly startTs: bigint;
  /** 0n for an optimistic transaction. */
  readonly forUpdateTs: bigint;
  readonly primary: Uint8Array;
  /** How long it lives from `startTs` on, ms, unless that is prolonged. */
  readonly ttlMs: bigint;
  readonly asyncCommit: boolean;
}

/** All that a store has of one key. */
export interface KeyHistory {
  readonly lock: KeyLock | undefined;
  /** The newest first. */
  readonly versions: readonly KeyVersion[];
}

/** MvccGetByKey: all versions of a key, and its lock. */
export function mvccGetByKeyRequest(key: Uint8Array): kvrpcpb.MvccGetByKeyRequest {
  return { context: undefined, key };
}

/**
 * Copies a store's response. TiKV leaves `forUpdateTs`, `ttlMs` and `asyncCommit` of the lock at their zero values:
 * `TxnClient.history` fills them in.
 */
export function keyHistoryOf(info: kvrpcpb.MvccInfo | undefined): KeyHistory {
  const values = new Map(info?.values.map(({ startTs, value }) => [startTs, value]));
  const versions = (info?.writes ?? []).map(({ type, startTs, commitTs, shortValue }): KeyVersion => {
    const value = shortValue.length > 0 ? shortValue : values.get(startTs);
    const kind = versionKinds.get(type) ?? 'lock';
    return { kind, startTs, commitTs, value: kind === 'put' && value !== undefined ? copyOf(value) : undefined };
  });
  return { lock: info?.lock === undefined ? undefined : lockOf(info.lock), versions };
}

const versionKinds: ReadonlyMap<kvrpcpb.Op, KeyVersionKind> = new Map([
  [Op.Put, 'put'],
  [Op.Del, 'delete'],
  [Op.Rollback, 'rollback'],
]);

const lockKinds: ReadonlyMap<kvrpcpb.Op, KeyLock['kind']> = new Map([
  [Op.Put, 'put'],
  [Op.Del, 'delete'],
  [Op.PessimisticLock, 'pessimistic'],
  [Op.SharedPessimisticLock, 'pessimistic'],
]);

export function lockKindOf(type: kvrpcpb.Op): KeyLock['kind'] {
  return lockKinds.get(type) ?? 'lock';
}

function lockOf({ type, startTs, forUpdateTs, primary, ttl, useAsyncCommit }: kvrpcpb.MvccLock): KeyLock {
  return {
    kind: lockKindOf(type),
    startTs,
    forUpdateTs,
    primary: copyOf(primary),
    ttlMs: ttl,
    asyncCommit: useAsyncCommit,
  };
}
