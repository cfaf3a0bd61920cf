import { kvrpcpb } from '@tikv-client/kvproto';
import { describe, expect, test } from 'vitest';
import { keyErrorOf } from './key-error.js';

const key = new Uint8Array([107]);
const locked = { key, primaryLock: Buffer.from('p'), lockVersion: 5n, lockTtl: 3000n };
const errorOf = (error: Parameters<typeof kvrpcpb.KeyError.fromPartial>[0]): Error =>
  keyErrorOf(kvrpcpb.KeyError.fromPartial(error), 'off');

describe('converting the key error of a store', () => {
  test.each([
    [{ conflict: { startTs: 1n, conflictTs: 2n, key, reason: 4 } }, 'WriteConflictError', { reason: 'rcCheckTs' }],
    [{ conflict: { startTs: 1n, conflictTs: 2n, key, reason: 99 } }, 'WriteConflictError', { reason: 'unknown' }],
    [{ retryable: 'later' }, 'RetryableError', { message: 'later' }],
    [
      { assertionFailed: { startTs: 1n, key, assertion: kvrpcpb.Assertion.NotExist, existingCommitTs: 9n } },
      'AssertionFailedError',
      { assertion: 'notExist', existingCommitTs: 9n },
    ],
    [{ abort: 'gone' }, 'TxnAbortedError', { message: expect.stringMatching(/gone$/) as string }],
    [{ commitTsTooLarge: { commitTs: 7n } }, 'CommitTsTooLargeError', {}],
    [{ txnNotFound: { startTs: 3n, primaryKey: key } }, 'TxnNotFoundError', { startTs: 3n }],
    [{ locked }, 'KeyLockedError', { lockTs: 5n, ttlMs: 3000n }],
    [{ alreadyExist: { key } }, 'KeyExistsError', { key }],
    [
      { deadlock: { lockTs: 8n, lockKey: key, deadlockKeyHash: 1n, waitChain: [{ txn: 1n, waitForTxn: 2n, key }] } },
      'DeadlockError',
      { retryable: false, waitChain: [{ txn: 1n, waitForTxn: 2n, key, keyHash: 0n }] },
    ],
    [
      {
        deadlock: {
          deadlockKeyHash: 7n,
          waitChain: [
            { key: Buffer.from('other'), keyHash: 6n },
            { key, keyHash: 7n },
          ],
        },
      },
      'DeadlockError',
      { deadlockKey: key },
    ],
  ])('%o', (error, name, fields) => {
    const thrown = errorOf(error as Parameters<typeof errorOf>[0]);
    expect(thrown.name).toBe(name);
    expect(thrown).toMatchObject(fields);
  });

  test('an unknown error lists its field names, but not their contents', () => {
    expect(errorOf({ primaryMismatch: { lockInfo: locked } }).message).toMatch(
      /unexpected key error: primaryMismatch$/,
    );
    expect(errorOf({}).message).toMatch(/unexpected key error: none$/);
  });
});
