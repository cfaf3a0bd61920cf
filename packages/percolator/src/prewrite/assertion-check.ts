import { kvrpcpb } from '@tikv-client/kvproto';
import { keyErrors } from '../mvcc/key-errors.js';
import type { MvccKey } from '../mvcc/mvcc-key.js';
import type { MvccReader, VersionedWrite } from '../mvcc/mvcc-reader.js';
import { checkConstraint } from './constraint-check.js';
import { skipsConstraint } from './prewrite-rules.js';
import type { PrewriteMutation, PrewriteRules } from './prewrite-rules.js';
import { Rejection } from './rejection.js';

/** The result of loading a key's newest record. `newest` is undefined if the key has none. */
export interface LoadedRecord {
  readonly newest: VersionedWrite | undefined;
}

/**
 * Checks the mutation's existence assertion. If the assertion fails and the constraint (write conflict) check was
 * skipped, that check runs now, and its error takes precedence.
 */
export function checkAssertion(
  reader: MvccReader,
  key: MvccKey,
  item: PrewriteMutation,
  rules: PrewriteRules,
  loaded: LoadedRecord | undefined,
): Rejection | undefined {
  const { assertion } = item.mutation;
  const { assertionLevel, startTs } = rules;
  if (assertion === kvrpcpb.Assertion.None || assertionLevel === kvrpcpb.AssertionLevel.Off) return undefined;
  if (assertionLevel === kvrpcpb.AssertionLevel.Fast && loaded === undefined) return undefined;
  const data = dataOf(reader, key, loaded);
  const exists = data?.record.kind === 'put';
  if (exists === (assertion === kvrpcpb.Assertion.Exist)) return undefined;
  if (skipsConstraint(rules, item.check)) {
    const constraint = checkConstraint(reader, key, item, rules);
    if (constraint instanceof Rejection) return constraint;
  }
  const existingStartTs = data?.record.startTs ?? 0n;
  const existingCommitTs = data?.commitTs ?? 0n;
  return new Rejection(
    'assertion',
    keyErrors.assertionFailed({ startTs, key: key.raw, assertion, existingStartTs, existingCommitTs }),
  );
}

function dataOf(reader: MvccReader, key: MvccKey, loaded: LoadedRecord | undefined): VersionedWrite | undefined {
  if (loaded !== undefined) {
    const { newest } = loaded;
    if (newest === undefined || newest.record.kind === 'put' || newest.record.kind === 'delete') return newest;
  }
  // TiKV's second lookup returns nothing for a delete, so the error does not name that record.
  const data = reader.newestData(key);
  return data?.record.kind === 'put' ? data : undefined;
}
