/** How a keyspace codec treats a field that holds keys, or a message that contains keys. */
export type KeyKind =
  /** One key. An empty key in a response stays empty. */
  | 'key'
  /** An optional key of a request. An empty key stays empty. */
  | 'optionalKey'
  /**
   * A bound of a key range; empty means unbounded. A command's key fields list the start before the end. If the request
   * has `reverse` set, the start is the upper bound and the end is the lower bound.
   */
  | 'rangeStart'
  | 'rangeEnd'
  /** A region boundary, memcomparable-encoded in modes that encode boundaries; empty means unbounded. */
  | 'regionStart'
  | 'regionEnd'
  /** A region's bucket boundaries, including its start and end. They are encoded like region boundaries. */
  | 'bucketKeys'
  /** A field that is named like a key, but that clients pass through unchanged. */
  | 'opaque'
  /** A message whose own key fields are in `keysInside`. */
  | CompositeKind;

/** The kinds of message that contain key fields. `keysInside` lists those fields. */
export type CompositeKind = 'lockInfo' | 'keyError' | 'mvccInfo' | 'pair' | 'region' | 'regionError';

/** A field that a keyspace codec encodes or decodes. */
export interface KeyField {
  /** Dotted names of the TypeScript fields; `[]` marks a repeated one: `mutations[].key`. */
  readonly path: string;
  readonly kind: KeyKind;
}

export type KeyFields = Readonly<Record<string, KeyKind>>;

export function keyFields(fields: KeyFields): readonly KeyField[] {
  return Object.entries(fields).map(([path, kind]) => ({ path, kind }));
}

/**
 * The key fields of messages that many responses share. `lockInfo` is recursive, so resolve it lazily. In
 * `regionError`, regions of `epochNotMatch` that lie outside the keyspace are dropped without an error.
 */
export const keysInside: Readonly<Record<CompositeKind, readonly KeyField[]>> = {
  lockInfo: keyFields({
    primaryLock: 'key',
    key: 'key',
    'secondaries[]': 'key',
    'sharedLockInfos[]': 'lockInfo',
  }),
  keyError: keyFields({
    locked: 'lockInfo',
    'conflict.key': 'key',
    'conflict.primary': 'key',
    'alreadyExist.key': 'key',
    'deadlock.lockKey': 'key',
    'deadlock.deadlockKey': 'key',
    'deadlock.waitChain[].key': 'key',
    'commitTsExpired.key': 'key',
    'txnNotFound.primaryKey': 'key',
    'assertionFailed.key': 'key',
    'primaryMismatch.lockInfo': 'lockInfo',
    'txnLockNotFound.key': 'key',
    'lockUpgradeConflict.key': 'key',
    'sharedLockLost.key': 'key',
    'debugInfo.mvccInfo[].key': 'key',
    'debugInfo.mvccInfo[].mvcc': 'mvccInfo',
  }),
  mvccInfo: keyFields({ 'lock.primary': 'key', 'lock.secondaries[]': 'key' }),
  pair: keyFields({ key: 'key', error: 'keyError' }),
  region: keyFields({ startKey: 'regionStart', endKey: 'regionEnd' }),
  regionError: keyFields({
    'keyNotInRegion.key': 'key',
    'keyNotInRegion.startKey': 'regionStart',
    'keyNotInRegion.endKey': 'regionEnd',
    'epochNotMatch.currentRegions[]': 'region',
    'bucketVersionNotMatch.keys': 'bucketKeys',
  }),
};
