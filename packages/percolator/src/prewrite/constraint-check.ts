import { kvrpcpb } from '@tikv-client/kvproto';
import { keyErrors } from '../mvcc/key-errors.js';
import type { ConflictReason } from '../mvcc/key-errors.js';
import type { MvccKey } from '../mvcc/mvcc-key.js';
import type { MvccReader, VersionedWrite } from '../mvcc/mvcc-reader.js';
import { maxTs } from '../mvcc/uint64.js';
import type { PrewriteMutation, PrewriteRules } from './prewrite-rules.js';
import { Rejection } from './rejection.js';

/** Checks a key's newest record, of any kind, for conflicts. Returns the record for the assertion check to reuse. */
export function checkConstraint(
  reader: MvccReader,
  key: MvccKey,
  { mutation, check }: PrewriteMutation,
  rules: PrewriteRules,
): Rejection | { readonly newest: VersionedWrite | undefined } {
  let outcome: Rejection | { readonly newest: VersionedWrite | undefined } = { newest: undefined };
  reader.walkWrites(key, maxTs, (write) => {
    const verdict = checkRecord(key, write, check === 'constraint', rules);
    if (verdict === 'skip') return true;
    if (verdict !== 'fine') outcome = verdict;
    else if (mustNotExist(mutation.op) && exists(reader, key, write)) {
      outcome = new Rejection('other', keyErrors.alreadyExist(key.raw));
    } else outcome = { newest: write };
    return false;
  });
  return outcome;
}

export function mustNotExist(op: kvrpcpb.Op): boolean {
  return op === kvrpcpb.Op.Insert || op === kvrpcpb.Op.CheckNotExists;
}

function checkRecord(
  key: MvccKey,
  { commitTs, record }: VersionedWrite,
  asOptimistic: boolean,
  { startTs, forUpdateTs, pessimistic, primary }: PrewriteRules,
): Rejection | 'fine' | 'skip' {
  const conflict = (reason: ConflictReason): Rejection =>
    new Rejection(
      'conflict',
      keyErrors.conflict({
        startTs,
        conflictTs: record.startTs,
        conflictCommitTs: commitTs,
        key: key.raw,
        primary,
        reason,
      }),
    );
  if (commitTs === startTs && (record.kind === 'rollback' || record.overlappedRollback)) {
    return conflict('SelfRolledBack');
  }
  if (!pessimistic) return commitTs > startTs ? conflict('Optimistic') : 'fine';
  if (asOptimistic && commitTs > startTs) return conflict('LazyUniquenessCheck');
  if (commitTs <= forUpdateTs) return 'fine';
  // Another transaction can write a rollback record even while the key is locked. It does not change the data.
  if (record.kind === 'rollback') return 'skip';
  return new Rejection('lockNotFound', keyErrors.pessimisticLockNotFound(startTs, key.raw, 'NonLockKeyConflict'));
}

/** Whether the key has a value, given its newest record. */
function exists(reader: MvccReader, key: MvccKey, { commitTs, record }: VersionedWrite): boolean {
  if (record.kind === 'put' || record.kind === 'delete') return record.kind === 'put';
  return reader.newestData(key, commitTs)?.record.kind === 'put';
}
