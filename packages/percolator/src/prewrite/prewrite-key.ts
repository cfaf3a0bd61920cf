import { kvrpcpb } from '@tikv-client/kvproto';
import { keyErrors } from '../mvcc/key-errors.js';
import type { Lock, LockKind, SharedLocks } from '../mvcc/lock.js';
import type { MvccKey } from '../mvcc/mvcc-key.js';
import type { MvccReader } from '../mvcc/mvcc-reader.js';
import { maxShortValue } from '../mvcc/mvcc-writer.js';
import { checkAssertion } from './assertion-check.js';
import type { LoadedRecord } from './assertion-check.js';
import { checkConstraint } from './constraint-check.js';
import { checkLock } from './lock-check.js';
import type { LockCheck } from './lock-check.js';
import { skipsConstraint } from './prewrite-rules.js';
import type { PrewriteMutation, PrewriteRules } from './prewrite-rules.js';
import { Rejection } from './rejection.js';

export type KeyOutcome =
  /**
   * The lock to write, in its two-phase form. `value` is set if it is too long to inline. `replaces` is the
   * transaction's existing lock on the key.
   */
  | {
      readonly state: 'write';
      readonly lock: Lock;
      readonly value: Uint8Array | undefined;
      readonly replaces: Lock | undefined;
      /** For a shared lock, the key's existing shared locks. */
      readonly bundle: SharedLocks | undefined;
    }
  | { readonly state: 'done'; readonly lock: Lock }
  /** A `CheckNotExists` that passed. */
  | { readonly state: 'checked' };

const kinds = new Map<kvrpcpb.Op, LockKind>([
  [kvrpcpb.Op.Put, 'put'],
  [kvrpcpb.Op.Insert, 'put'],
  [kvrpcpb.Op.Del, 'delete'],
  [kvrpcpb.Op.Lock, 'lock'],
  [kvrpcpb.Op.SharedLock, 'lock'],
]);

/** Checks whether one mutation may be prewritten, and builds its lock. */
export function prewriteKey(
  reader: MvccReader,
  key: MvccKey,
  item: PrewriteMutation,
  rules: PrewriteRules,
): Rejection | KeyOutcome {
  const { op } = item.mutation;
  const kind = kinds.get(op);
  if (kind === undefined && op !== kvrpcpb.Op.CheckNotExists) {
    return new Rejection('other', keyErrors.other(`mutation type ${op} cannot be prewritten`));
  }
  if (rules.pessimistic && op === kvrpcpb.Op.CheckNotExists) {
    return new Rejection('other', keyErrors.other('cannot handle checkNotExists in pessimistic prewrite'));
  }
  const found = checkLock(reader, key, item, rules);
  if (found instanceof Rejection) return found;
  if (found.state === 'done') return found;
  const rejection = checkRecords(reader, key, item, rules, found);
  if (rejection !== undefined) return rejection;
  if (kind === undefined) return { state: 'checked' };
  const bundle = found.state === 'pessimistic' ? found.bundle : undefined;
  return makeLock(item, rules, kind, found.state === 'free' ? undefined : found.lock, bundle);
}

function checkRecords(
  reader: MvccReader,
  key: MvccKey,
  item: PrewriteMutation,
  rules: PrewriteRules,
  found: LockCheck,
): Rejection | undefined {
  let loaded: LoadedRecord | undefined;
  if (!skipsConstraint(rules, item.check)) {
    const constraint = checkConstraint(reader, key, item, rules);
    if (constraint instanceof Rejection) return constraint;
    loaded = constraint;
  }
  const isAmended = found.state === 'pessimistic' && found.lock === undefined;
  // A repeated flush of a key skips the assertion but not the constraint check above. An insert therefore fails if the
  // key has a committed value, even if the transaction has flushed a delete of it.
  return isAmended || found.state === 'flushed' ? undefined : checkAssertion(reader, key, item, rules, loaded);
}

function makeLock(
  { mutation }: PrewriteMutation,
  rules: PrewriteRules,
  kind: LockKind,
  replaces: Lock | undefined,
  bundle: SharedLocks | undefined,
): KeyOutcome {
  const value = kind === 'put' ? mutation.value : undefined;
  const isShort = value !== undefined && value.length <= maxShortValue;
  const pessimistic = replaces?.kind === 'pessimistic' ? replaces : undefined;
  const lock: Lock = {
    kind,
    primary: rules.primary,
    startTs: rules.startTs,
    // Keep the TTL and `min_commit_ts` that heartbeats and readers have raised on the pessimistic lock.
    ttlMs: max(rules.ttlMs, pessimistic?.ttlMs),
    shortValue: isShort ? value : undefined,
    forUpdateTs: max(rules.forUpdateTs, pessimistic?.forUpdateTs),
    txnSize: rules.txnSize,
    minCommitTs: max(rules.minCommitTs, pessimistic?.minCommitTs),
    useAsyncCommit: false,
    secondaries: [],
    rollbackTs: [],
    generation: rules.generation,
    lockedWithConflict: false,
    useOnePc: false,
    txnSource: rules.txnSource,
  };
  return { state: 'write', lock, value: isShort ? undefined : value, replaces, bundle };
}

export function max(a: bigint, b = 0n): bigint {
  return a > b ? a : b;
}
