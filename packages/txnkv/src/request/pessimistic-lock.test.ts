import { DeadlockError } from '@tikv-client/errors';
import { kvrpcpb } from '@tikv-client/kvproto';
import { describe, expect, test } from 'vitest';
import { readPessimisticLocks } from './pessimistic-lock.js';
import type { LockQuestion } from './pessimistic-lock.js';

const bytes = (text: string): Uint8Array => new Uint8Array(Buffer.from(text));
const targets = [
  { key: bytes('a'), mustBeAbsent: false },
  { key: bytes('b'), mustBeAbsent: false },
];
const nothingAsked: LockQuestion = {
  returnValues: false,
  checkExistence: false,
  lockOnlyIfExists: false,
  shared: false,
};
const { PessimisticLockKeyResultType: Type } = kvrpcpb;

function read(response: Parameters<typeof kvrpcpb.PessimisticLockResponse.fromPartial>[0], asked = {}): unknown {
  const lockSettings = { ...nothingAsked, ...asked };
  return readPessimisticLocks(kvrpcpb.PessimisticLockResponse.fromPartial(response), targets, lockSettings, 'off');
}

describe('responses to a lock request', () => {
  test('without not_founds, an empty value means an absent key', () => {
    expect(read({ values: [bytes(''), bytes('v')] }, { returnValues: true })).toEqual([
      { exists: false, value: undefined },
      { exists: true, value: bytes('v') },
    ]);
  });

  test('with not_founds, an existing key can have an empty value', () => {
    expect(read({ values: [bytes(''), bytes('')], notFounds: [false, true] }, { returnValues: true })).toEqual([
      { exists: true, value: bytes('') },
      { exists: false, value: undefined },
    ]);
  });

  test('unrequested fields stay unknown, also for a fair lock without a conflict', () => {
    const result = { type: Type.LockResultNormal, value: bytes('v'), existence: true };
    expect(read({})).toEqual(targets.map(() => ({ exists: undefined, value: undefined })));
    expect(read({ results: [result] })).toEqual([{ exists: undefined, value: undefined, conflictTs: undefined }]);
    expect(read({ results: [result] }, { checkExistence: true })).toMatchObject([{ exists: true, value: undefined }]);
    expect(read({ results: [result] }, { returnValues: true })).toMatchObject([{ exists: true, value: bytes('v') }]);
  });

  test.each([
    ['the key of the call, by itself', { deadlockKey: bytes('b') }, true],
    ['the key of another call', { deadlockKey: bytes('z') }, false],
    [
      'the key of the call, by its hash',
      { deadlockKeyHash: 7n, waitChain: [{ keyHash: 1n }, { keyHash: 7n, key: bytes('a') }] },
      true,
    ],
    [
      'the key of another call, by its hash',
      { deadlockKeyHash: 7n, waitChain: [{ keyHash: 7n, key: bytes('z') }] },
      false,
    ],
    ['a key that is not in the chain', { deadlockKeyHash: 7n, waitChain: [{ keyHash: 1n, key: bytes('a') }] }, false],
  ])('whether the statement can be retried after a deadlock over %s: %s', (_, deadlock, retryable) => {
    const failed = (): unknown => read({ errors: [{ deadlock }] });
    expect(failed).toThrow(DeadlockError);
    expect(failed).toThrow(expect.objectContaining({ retryable }) as Error);
  });
});
