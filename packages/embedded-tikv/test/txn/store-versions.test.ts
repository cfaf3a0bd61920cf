import { commands, kvrpcpb, metapb, tikvpb } from '@tikv-client/kvproto';
import type { DeepPartial } from '@tikv-client/kvproto';
import { StatusCode } from '@tikv-client/transport';
import { expect, test } from 'vitest';
import { CallFailed } from '../sim-cluster.js';
import { TxnClient, utf8 } from './txn-client.js';
import { tikvVersions } from '../../src/version/release.js';
import type { TikvVersion } from '../../src/version/release.js';

const key = utf8('a');
const { DO_PESSIMISTIC_CHECK, SKIP_PESSIMISTIC_CHECK } = kvrpcpb.PrewriteRequest_PessimisticAction;

/** Whether a unary call does not fail with `code`. */
async function avoids(code: StatusCode, call: Promise<unknown>): Promise<boolean> {
  try {
    await call;
    return true;
  } catch (error) {
    if (error instanceof CallFailed && error.status.code === code) return false;
    throw error;
  }
}

/** The frame that responds to one command of a BatchCommands stream. */
async function inBatch(
  { sim }: TxnClient,
  request: DeepPartial<tikvpb.BatchCommandsRequest_Request>,
): Promise<tikvpb.BatchCommandsResponse> {
  const channel = sim.network.open(sim.cluster.stores[0]?.address ?? '');
  const frame = tikvpb.BatchCommandsRequest.fromPartial({ requests: [request], requestIds: [1n] });
  const response = await sim.run(
    new Promise<Uint8Array>((resolve) => {
      const stream = channel.stream(
        '/tikvpb.Tikv/BatchCommands',
        { deadline: Infinity },
        { onMessage: resolve, onEnd: () => undefined },
      );
      stream.send(tikvpb.BatchCommandsRequest.encode(frame).finish());
    }),
  );
  channel.close();
  return tikvpb.BatchCommandsResponse.decode(response);
}

/** Commits transaction 10, and then delivers a fair lock request that it sent before the commit. */
async function lateFairLock(txn: TxnClient): Promise<void> {
  await txn.put({ a: '1' }, 10n, 20n);
  const wakeUpMode = kvrpcpb.PessimisticLockWakeUpMode.WakeUpModeForceLock;
  expect((await txn.lock(['a'], 10n, { wakeUpMode, minCommitTs: 11n })).errors).toEqual([]);
}

/** Whether a check reported the commit of `lateFairLock`. If not, it must have been recorded as a panic. */
function foundCommit(txn: TxnClient, commitTs: bigint): boolean {
  const panic = { kind: 'panic', message: expect.stringContaining('txn record found but not expected') as unknown };
  expect(txn.sim.cluster.violations()).toMatchObject(commitTs === 20n ? [] : [panic]);
  return commitTs === 20n;
}

const rows: [behaviour: string, since: TikvVersion, has: (txn: TxnClient) => Promise<boolean>][] = [
  [
    'a prewrite checks for_update_ts_constraints',
    '7.1',
    async (txn) => {
      await txn.lock(['a'], 10n, { forUpdateTs: 30n });
      const { errors } = await txn.prewrite({ a: '1' }, 10n, {
        forUpdateTs: 30n,
        pessimisticActions: [DO_PESSIMISTIC_CHECK],
        forUpdateTsConstraints: [{ index: 0, expectedForUpdateTs: 20n }],
      });
      return errors.length > 0;
    },
  ],
  [
    'a slow store honours busy_threshold_ms',
    '7.1',
    async (txn) => {
      txn.sim.cluster.slowStore(1n, 50);
      return (await txn.get('a', 5n, { busyThresholdMs: 10 })).regionError?.serverIsBusy !== undefined;
    },
  ],
  [
    'committing a late fair lock keeps the committed value',
    '7.1',
    async (txn) => {
      await lateFairLock(txn);
      await txn.call(commands.KvResolveLock, 'a', { keys: [key], startVersion: 10n, commitVersion: 20n });
      return (await txn.read('a', 30n)) === '1';
    },
  ],
  [
    'a status check survives a late fair lock',
    '7.5',
    async (txn) => {
      await lateFairLock(txn);
      const request = { context: undefined, primaryKey: key, lockTs: 10n, currentTs: await txn.issuedTs() };
      return foundCommit(txn, (await txn.call(commands.KvCheckTxnStatus, 'a', request)).commitVersion);
    },
  ],
  [
    'a check of secondary locks survives a late fair lock',
    '7.5',
    async (txn) => {
      await lateFairLock(txn);
      const { commitTs } = await txn.call(commands.KvCheckSecondaryLocks, 'a', { keys: [key], startVersion: 10n });
      return foundCommit(txn, commitTs);
    },
  ],
  [
    'a status check removes a pessimistic lock that names another primary',
    '7.5',
    async (txn) => {
      await txn.lock(['a'], 10n, { primaryLock: utf8('b') });
      const request = {
        context: undefined,
        primaryKey: key,
        lockTs: 10n,
        verifyIsPrimary: true,
        rollbackIfNotExist: true,
      };
      const { error } = await txn.call(commands.KvCheckTxnStatus, 'a', request);
      expect(txn.sim.cluster.locks()).toHaveLength(error?.primaryMismatch === undefined ? 0 : 1);
      return error === undefined;
    },
  ],
  [
    'a late duplicate of a prewrite leaves no lock',
    '7.5',
    async (txn) => {
      const pessimistic = { forUpdateTs: 10n, pessimisticActions: [SKIP_PESSIMISTIC_CHECK] };
      await txn.prewrite({ a: '1' }, 10n, pessimistic);
      await txn.commit(['a'], 10n, 20n);
      await txn.prewrite({ a: '1' }, 10n, pessimistic);
      return txn.sim.cluster.locks().length === 0;
    },
  ],
  [
    'a leader serves a stale read above its safe timestamp',
    '7.5',
    async (txn) => (await txn.get('a', await txn.issuedTs(100), { staleRead: true })).regionError === undefined,
  ],
  [
    'a request for another peer gets MismatchPeerId',
    '7.5',
    async (txn) =>
      (await txn.get('a', 5n, { peer: metapb.Peer.fromPartial({ id: 999n, storeId: 1n }) })).regionError
        ?.mismatchPeerId !== undefined,
  ],
  [
    'PessimisticRollback without keys releases locks instead of panicking',
    '8.1',
    async (txn) => {
      await txn.lock(['a'], 10n);
      await txn.call(commands.KVPessimisticRollback, 'a', { startVersion: 10n, forUpdateTs: 10n });
      const released = txn.sim.cluster.locks().length === 0;
      expect(txn.sim.cluster.violations().map(({ kind }) => kind)).toEqual(released ? [] : ['panic']);
      return released;
    },
  ],
  [
    'ScanLock returns in-memory locks',
    '8.1',
    async (txn) => {
      await txn.lock(['a'], 10n);
      return (await txn.call(commands.KvScanLock, 'a', { maxVersion: 20n })).locks.length > 0;
    },
  ],
  ['Flush is served', '8.1', (txn) => avoids(StatusCode.UNIMPLEMENTED, txn.call(commands.KvFlush, 'a', {}))],
  [
    'BufferBatchGet in a batch gets more than an empty response',
    '8.1',
    async (txn) => {
      const { responses } = await inBatch(txn, { cmd: { $case: 'BufferBatchGet', BufferBatchGet: {} } });
      return responses[0]?.cmd !== undefined;
    },
  ],
  [
    'batch responses carry health feedback',
    '8.1',
    async (txn) => (await inBatch(txn, { cmd: { $case: 'Get', Get: {} } })).healthFeedback !== undefined,
  ],
  [
    'a request for another cluster is rejected',
    '8.1',
    async (txn) => !(await avoids(StatusCode.INVALID_ARGUMENT, txn.get('a', 5n, { clusterId: 2n }))),
  ],
  [
    'BroadcastTxnStatus is served',
    '8.5',
    (txn) => avoids(StatusCode.UNIMPLEMENTED, txn.call(commands.BroadcastTxnStatus, 'a', {})),
  ],
  [
    'GetHealthFeedback is served',
    '8.5',
    (txn) => avoids(StatusCode.UNIMPLEMENTED, txn.call(commands.GetHealthFeedback, 'a', {})),
  ],
  [
    'a read returns its commit timestamp',
    '8.5',
    async (txn) => {
      await txn.put({ a: '1' }, 10n, 20n);
      return (await txn.call(commands.KvGet, 'a', { key, version: 30n, needCommitTs: true })).commitTs === 20n;
    },
  ],
  [
    'a shared-lock mutation is not treated as a put',
    '8.5',
    async (txn) => {
      await txn.prewrite({ a: '' }, 10n, { mutations: [{ op: kvrpcpb.Op.SharedLock, key }] });
      return txn.sim.cluster.locks()[0]?.lock.kind !== 'put';
    },
  ],
  [
    'ScanLock panics on a reversed range',
    '8.1',
    async (txn) => {
      await txn.call(commands.KvScanLock, 'a', { startKey: utf8('b'), endKey: key });
      return txn.sim.cluster.violations().some(({ kind }) => kind === 'panic');
    },
  ],
  [
    'the error for an empty raw batch is spelled correctly',
    '8.1',
    async (txn) => {
      const { error } = await txn.call(commands.RawBatchPut, 'a', {});
      expect(error).toMatch(/^an empty reque(ts|st)$/);
      expect((await txn.call(commands.RawBatchDelete, 'a', {})).error).toBe(error);
      return error === 'an empty request';
    },
  ],
  [
    'a commit without a lock returns txn_lock_not_found and debug_info',
    'main',
    async (txn) => {
      const request = { keys: [key], startVersion: 10n, commitVersion: 20n, commitRole: kvrpcpb.CommitRole.Secondary };
      const { error } = await txn.call(commands.KvCommit, 'a', request);
      expect(error?.retryable).toContain('TxnLockNotFound');
      return (error?.txnLockNotFound ?? error?.debugInfo) !== undefined;
    },
  ],
  [
    'an expired commit of a secondary key returns debug_info',
    'main',
    async (txn) => {
      await txn.prewrite({ a: '1', b: '2' }, 10n, { minCommitTs: 30n });
      return (await txn.commit(['b'], 10n, 20n)).error?.debugInfo !== undefined;
    },
  ],
  [
    'MvccGetByKey reports an overlapped rollback',
    'main',
    async (txn) => {
      await txn.put({ a: '1' }, 10n, 20n);
      await txn.call(commands.KvCleanup, 'a', { key, startVersion: 20n });
      return (await txn.call(commands.MvccGetByKey, 'a', { key })).info?.writes[0]?.hasOverlappedRollback === true;
    },
  ],
  [
    'a heartbeat response has ru_v2',
    'main',
    async (txn) => {
      const { execDetailsV2 } = await txn.call(commands.KvTxnHeartBeat, 'a', { primaryLock: key, startVersion: 10n });
      return execDetailsV2?.ruV2 !== undefined;
    },
  ],
  [
    'a compare-and-swap deletes instead of writing an empty value',
    'main',
    async (txn) => {
      await txn.sim.put('a', '1');
      await txn.call(commands.RawCompareAndSwap, 'a', { key, previousValue: utf8('1'), delete: true });
      return (await txn.sim.get('a')) === undefined;
    },
  ],
];

test.each(rows)('%s from version %s on', async (_behaviour, since, has) => {
  const found: TikvVersion[] = [];
  for (const version of tikvVersions) {
    const txn = await TxnClient.start({ version, stores: 1, safeTsIntervalMs: 60_000 });
    try {
      if (await has(txn)) found.push(version);
    } finally {
      await txn.close();
    }
  }
  expect(found).toEqual(tikvVersions.slice(tikvVersions.indexOf(since)));
});

test.each([
  ['8.1', [10n, 15n]],
  ['8.5', [10n]],
] as const)('ScanLock of %s prefers a stored lock to a newer one in memory', async (version, expected) => {
  const txn = await TxnClient.start({ version, stores: 1 });
  try {
    await txn.lock(['a'], 10n);
    await txn.call(commands.KvTxnHeartBeat, 'a', { primaryLock: key, startVersion: 10n, adviseLockTtl: 90_000n });
    await txn.lock(['a'], 10n, { forUpdateTs: 15n });
    const { locks } = await txn.call(commands.KvScanLock, 'a', { maxVersion: 20n });
    expect(locks.map(({ lockForUpdateTs }) => lockForUpdateTs)).toEqual(expected);
  } finally {
    await txn.close();
  }
});
