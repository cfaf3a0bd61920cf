import { etcdserverpb } from '@tikv-client/etcd-proto';
import { InvalidArgumentError } from '@tikv-client/errors';
import type { Bytes } from '../arguments/bytes.js';
import { toBytes } from '../arguments/bytes.js';
import { checkInt64, checkLeaseId } from '../arguments/check-options.js';
import type { KeyOrRange } from '../arguments/key-range.js';
import { toRange } from '../arguments/key-range.js';

/** A comparison operator in a transaction's condition. */
export type Comparison = '=' | '!=' | '>' | '<';

/** A condition of a transaction, created with `compare`. */
export interface Condition {
  /** The condition as a protobuf message. */
  readonly wire: etcdserverpb.Compare;
}

const results = new Map<unknown, etcdserverpb.Compare_CompareResult>([
  ['=', etcdserverpb.Compare_CompareResult.EQUAL],
  ['!=', etcdserverpb.Compare_CompareResult.NOT_EQUAL],
  ['>', etcdserverpb.Compare_CompareResult.GREATER],
  ['<', etcdserverpb.Compare_CompareResult.LESS],
]);

type Target = Exclude<etcdserverpb.Compare['targetUnion'], undefined>;
const targets = { version: 0, createRevision: 1, modRevision: 2, value: 3, lease: 4 } as const;

function condition(range: KeyOrRange, comparison: Comparison, targetUnion: Target): Condition {
  const result = results.get(comparison);
  if (result === undefined) throw InvalidArgumentError.of('comparison', "'=', '!=', '>' or '<'", comparison);
  return { wire: { ...toRange(range, 'range'), result, target: targets[targetUnion.$case], targetUnion } };
}

/**
 * The builders of transaction conditions.
 *
 * A condition on a range must hold for every key in it. An empty range counts as one missing key. A missing key has
 * version, revisions and lease 0, and fails every condition on its value.
 */
export const compare = {
  /** Compares the value, byte by byte. */
  value: (range: KeyOrRange, comparison: Comparison, value: Bytes): Condition =>
    condition(range, comparison, { $case: 'value', value: toBytes(value, 'value') }),
  /** Compares the number of writes since the key was created. */
  version: (range: KeyOrRange, comparison: Comparison, version: bigint): Condition =>
    condition(range, comparison, { $case: 'version', version: checkInt64(version, 'version') }),
  /** Compares the revision at which the key was created. */
  createRevision: (range: KeyOrRange, comparison: Comparison, createRevision: bigint): Condition =>
    condition(range, comparison, {
      $case: 'createRevision',
      createRevision: checkInt64(createRevision, 'createRevision'),
    }),
  /** Compares the revision of the key's last write. */
  modRevision: (range: KeyOrRange, comparison: Comparison, modRevision: bigint): Condition =>
    condition(range, comparison, { $case: 'modRevision', modRevision: checkInt64(modRevision, 'modRevision') }),
  /** Compares the ID of the key's lease. */
  lease: (range: KeyOrRange, comparison: Comparison, lease: bigint): Condition =>
    condition(range, comparison, { $case: 'lease', lease: checkLeaseId(lease, 'lease', { allowNone: true }) }),
  /** Holds if the key exists. */
  exists: (key: Bytes): Condition => condition(key, '>', { $case: 'createRevision', createRevision: 0n }),
  /** Holds if the key does not exist. */
  absent: (key: Bytes): Condition => condition(key, '=', { $case: 'createRevision', createRevision: 0n }),
} as const;
