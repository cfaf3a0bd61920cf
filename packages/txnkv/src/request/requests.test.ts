import { kvrpcpb } from '@tikv-client/kvproto';
import { expect, test } from 'vitest';
import type { TransactionCore } from '../state/transaction-core.js';
import { batchRollbackRequest } from './batch-rollback.js';
import { bufferBatchGetRequest } from './buffer-batch-get.js';
import { checkTxnStatusRequest } from './check-txn-status.js';
import { commitRequest } from './commit.js';
import { flushRequest } from './flush.js';
import { getRequest } from './get.js';
import { pessimisticLockRequest } from './pessimistic-lock.js';
import { prewriteRequest } from './prewrite.js';
import { resolveLockRequest, resolveManyLocksRequest } from './resolve-lock.js';
import { txnHeartBeatRequest } from './txn-heart-beat.js';

const assertionLevel = kvrpcpb.AssertionLevel.Strict;
const { Op, Assertion, PrewriteRequest_PessimisticAction: Action } = kvrpcpb;
const key = new Uint8Array([1]);
const primary = new Uint8Array([2]);
const fields = {
  startTs: 10n,
  forUpdateTs: 20n,
  ageMs: 5.5,
  pessimistic: true,
  primary,
  assertionLevel,
};
const core = fields as TransactionCore;

// Every other field must have its default, because a field set by mistake changes how stores execute the command.
test('requests set only the required fields', () => {
  expect(batchRollbackRequest(10n, [key])).toEqual(
    kvrpcpb.BatchRollbackRequest.fromPartial({ startVersion: 10n, keys: [key] }),
  );
  expect(getRequest(key, 9n)).toEqual(kvrpcpb.GetRequest.fromPartial({ key, version: 9n }));
  expect(commitRequest(core, [key], 30n, 'secondary')).toEqual(
    kvrpcpb.CommitRequest.fromPartial({
      startVersion: 10n,
      keys: [key],
      commitVersion: 30n,
      commitRole: kvrpcpb.CommitRole.Secondary,
      primaryKey: primary,
    }),
  );
  expect(txnHeartBeatRequest(primary, 10n, 5000)).toEqual(
    kvrpcpb.TxnHeartBeatRequest.fromPartial({ primaryLock: primary, startVersion: 10n, adviseLockTtl: 5000n }),
  );
  expect(resolveLockRequest(10n, 30n, [key])).toEqual(
    kvrpcpb.ResolveLockRequest.fromPartial({ startVersion: 10n, commitVersion: 30n, keys: [key] }),
  );
  expect(resolveManyLocksRequest([[10n, 0n]])).toEqual(
    kvrpcpb.ResolveLockRequest.fromPartial({ txnInfos: [{ txn: 10n, status: 0n }] }),
  );
  const question = { startTs: 10n, primary, callerStartTs: 1n, currentTs: 2n };
  const flags = { rollbackIfNotExist: false, forceSyncCommit: false, pessimistic: true };
  expect(checkTxnStatusRequest({ ...question, ...flags })).toEqual(
    kvrpcpb.CheckTxnStatusRequest.fromPartial({
      primaryKey: primary,
      lockTs: 10n,
      callerStartTs: 1n,
      currentTs: 2n,
      resolvingPessimisticLock: true,
      verifyIsPrimary: true,
    }),
  );
  expect(flushRequest(core, primary, { mutations: [], generation: 3n, lockTtlMs: 4n })).toEqual(
    kvrpcpb.FlushRequest.fromPartial({
      primaryKey: primary,
      startTs: 10n,
      minCommitTs: 11n,
      generation: 3n,
      lockTtl: 4n,
      assertionLevel,
    }),
  );
});

test('a request for pessimistic locks', () => {
  const lockSettings = { returnValues: false, checkExistence: true, lockOnlyIfExists: false, shared: false };
  const attempt = { primary, forUpdateTs: 20n, isFirstLock: false, isFair: false, lockSettings };
  const targets = [
    { key, mustBeAbsent: true },
    { key: primary, mustBeAbsent: false },
  ];
  expect(pessimisticLockRequest(core, targets, attempt, 1000, 7n)).toEqual(
    kvrpcpb.PessimisticLockRequest.fromPartial({
      mutations: [
        { op: Op.PessimisticLock, key, assertion: Assertion.NotExist },
        { op: Op.PessimisticLock, key: primary },
      ],
      primaryLock: primary,
      startVersion: 10n,
      lockTtl: 1005n,
      forUpdateTs: 20n,
      waitTimeout: 7n,
      minCommitTs: 21n,
      checkExistence: true,
    }),
  );
});

test('a prewrite derives min_commit_ts from its latest timestamp, and includes the for_update_ts constraints', () => {
  const mutations = [
    kvrpcpb.Mutation.fromPartial({ op: Op.Put, key }),
    kvrpcpb.Mutation.fromPartial({ op: Op.Del, key: primary }),
  ];
  const rest = { txnSize: 2n, lockTtlMs: 3000n, secondaries: [] };
  const batch = {
    mode: { kind: '2pc' },
    mutations,
    locked: [true, false],
    lockTimes: [undefined, 15n],
    ...rest,
  } as const;
  const request = {
    mutations,
    primaryLock: primary,
    startVersion: 10n,
    lockTtl: 3000n,
    txnSize: 2n,
    assertionLevel,
  };
  expect(prewriteRequest(core, batch)).toEqual(
    kvrpcpb.PrewriteRequest.fromPartial({
      ...request,
      pessimisticActions: [Action.DO_PESSIMISTIC_CHECK, Action.DO_CONSTRAINT_CHECK],
      forUpdateTs: 20n,
      minCommitTs: 21n,
      forUpdateTsConstraints: [{ index: 1, expectedForUpdateTs: 15n }],
    }),
  );
  const optimistic = { ...fields, pessimistic: false, forUpdateTs: 0n } as TransactionCore;
  const window = { minCommitTs: 5n, maxCommitTs: 50n, asyncNext: true };
  expect(prewriteRequest(optimistic, { ...batch, lockTimes: [], mode: { kind: '1pc', ...window } })).toEqual(
    kvrpcpb.PrewriteRequest.fromPartial({ ...request, minCommitTs: 11n, maxCommitTs: 50n, tryOnePc: true }),
  );
  expect(
    prewriteRequest(optimistic, { ...batch, lockTimes: [], mode: { kind: 'async', ...window, minCommitTs: 40n } }),
  ).toEqual(
    kvrpcpb.PrewriteRequest.fromPartial({ ...request, minCommitTs: 40n, maxCommitTs: 50n, useAsyncCommit: true }),
  );
});

test('a read of flushed writes has sorted and distinct keys, as TiKV 8.0.0 needs', () => {
  expect(bufferBatchGetRequest(10n, [primary, key, Uint8Array.of(2)]).keys).toEqual([key, primary]);
});
