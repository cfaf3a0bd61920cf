import { kvrpcpb } from '@tikv-client/kvproto';
import { copyOf } from '../arguments/bytes.js';

const { Op } = kvrpcpb;

/** The kind of a version. `lock` means that the key was checked or locked without a change. */
export type KeyVersionKind = 'put' | 'delete' | 'lock' | 'rollback';

/** A commit or rollback record of one key. */
export interface KeyVersion {
  readonly kind: KeyVersionKind;
  readonly startTs: bigint;
  /** The commit timestamp. For a rollback it equals `startTs`. */
  readonly commitTs: bigint;
  /**
   * The value of a `put`. It is `undefined` if it has been garbage-collected, or if it is empty and `allowEmptyValues`
   * is off.
   */
  readonly value: Uint8Array | undefined;
}

/** A transaction's lock on a key. */
export interface KeyLock {
  /** The pending operation. `pessimistic` means that nothing is prewritten yet. */
  readonly kind: 'put' | 'delete' | 'lock' | 'pessimistic';
  readonly startTs: bigint;
  /** 0n for an optimistic transaction. */
  readonly forUpdateTs: bigint;
  readonly primary: Uint8Array;
  /** The TTL in milliseconds, counted from `startTs`. Heartbeats can extend it. */
  readonly ttlMs: bigint;
  readonly asyncCommit: boolean;
}

/** The versions and the lock that a store has for one key. */
export interface KeyHistory {
  readonly lock: KeyLock | undefined;
  /** The versions, newest first. */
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
export function keyHistoryOf(
  info: kvrpcpb.MvccInfo | undefined,
  options: { readonly allowEmptyValues?: boolean | undefined } = {},
): KeyHistory {
  const values = new Map(info?.values.map(({ startTs, value }) => [startTs, value]));
  const versions = (info?.writes ?? []).map(({ type, startTs, commitTs, shortValue }): KeyVersion => {
    const value =
      shortValue.length > 0
        ? shortValue
        : (values.get(startTs) ?? (options.allowEmptyValues === true ? shortValue : undefined));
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
