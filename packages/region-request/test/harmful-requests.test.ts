import { commands, kvrpcpb } from '@tikv-client/kvproto';
import type { AnyCommand } from '@tikv-client/kvproto';
import { describe, expect, test } from 'vitest';
import type { RegionRequester } from '../src/index.js';
import { featureTable } from '../src/versions/feature-table.js';
import { ScriptedCluster } from './scripted-cluster.js';

const { Op, PessimisticLockWakeUpMode: WakeUpMode } = kvrpcpb;
const key = Buffer.from('k');
const mutations = (...ops: kvrpcpb.Op[]) => ({ mutations: ops.map((op) => ({ op, key })) });
const fairLock = { ...mutations(Op.PessimisticLock), wakeUpMode: WakeUpMode.WakeUpModeForceLock };
const sharedLock = mutations(Op.SharedPessimisticLock);

/** Each request with the last release that it harms, and the first that handles it. */
const harmful = [
  ['fairLocks', 'KvPessimisticLock', '7.1.6', '7.2.0', fairLock],
  ['regionRollback', 'KVPessimisticRollback', '7.5.7', '7.6.0', {}],
  ['pipelinedTransactions', 'KvFlush', '7.6.0', '8.0.0', mutations(Op.Put)],
  ['pipelinedTransactions', 'KvBufferBatchGet', '7.6.0', '8.0.0', { keys: [key] }],
  ['sharedLocks', 'KvPessimisticLock', '8.5.5', '8.5.6', sharedLock],
  ['sharedLocks', 'KvPrewrite', '8.5.5', '8.5.6', mutations(Op.Put, Op.SharedLock)],
] as const;

function send(cluster: ScriptedCluster, requester: RegionRequester, name: keyof typeof commands, fields: object) {
  const command = commands[name] as AnyCommand;
  const options = { key, deadline: cluster.clock.monotonic() + 10_000 };
  return cluster.clock.runUntil(requester.send(command, command.request.fromPartial(fields), options, () => 'sent'));
}

function clusterOf(version: string, third = version) {
  const cluster = new ScriptedCluster();
  cluster.versions.set(1n, version).set(2n, version).set(3n, third);
  return { cluster, ...cluster.create() };
}

describe('a request that can harm an older store', () => {
  test('has a case here for each harmful feature of the table', () => {
    const inTable = Object.entries(featureTable).flatMap(([name, row]) => ('harm' in row ? [name] : []));
    // Feeds have their own connections, and do not pass through a requester.
    expect(new Set([...harmful.map(([feature]) => feature), 'transactionalFeeds'])).toEqual(new Set(inTable));
  });

  test.each(harmful)('%s: %s is not sent while a follower runs %s', async (feature, name, old, fixed, fields) => {
    const { cluster, requester } = clusterOf(fixed, old);
    await expect(send(cluster, requester, name, fields)).rejects.toMatchObject({
      code: 'INVALID_ARGUMENT',
      message: expect.stringContaining(featureTable[feature].title.toLowerCase()),
    });
    expect(cluster.seen).toEqual([]);
    expect(requester.inFlight).toBe(0);
    cluster.versions.set(3n, fixed);
    expect(await send(cluster, requester, name, fields)).toBe('sent');
    expect(cluster.seen.map(({ context }) => context.isRetryRequest)).toEqual([false]);
  });

  test('is checked again before a retry, and does not follow its region to an older store that joined', async () => {
    const { cluster, requester } = clusterOf('8.5.7');
    await send(cluster, requester, 'KvPessimisticLock', sharedLock);
    cluster.addresses.set(4n, 'store-4:1');
    cluster.versions.set(4n, '8.5.5');
    for (const region of cluster.regions) {
      region.meta = { ...region.meta, peers: [{ id: 14n, storeId: 4n, role: 0, isWitness: false }] };
      region.leader = 4n;
    }
    await expect(send(cluster, requester, 'KvPessimisticLock', sharedLock)).rejects.toThrow('store 4 of version 8.5.5');
    expect(cluster.seen.map(({ address }) => address)).toEqual(['store-1:1', 'store-1:1']);
  });

  test('is checked by the views of a requester too', async () => {
    const { cluster, requester } = clusterOf('7.5.7');
    const view = requester.gated(() => undefined).noting(() => {});
    await expect(send(cluster, view, 'KVPessimisticRollback', {})).rejects.toThrow('store 1 of version 7.5.7');
  });
});

test.each([
  ['KvPessimisticLock', mutations(Op.PessimisticLock)],
  ['KvPrewrite', mutations(Op.Put, Op.Lock)],
  ['KVPessimisticRollback', { keys: [key] }],
  ['KvCommit', { keys: [key] }],
  ['KvResolveLock', {}],
  ['KvScanLock', { startKey: key }],
  ['KvResolveLock', { keys: [key], startVersion: 1n }],
  ['KvScan', { limit: 65_536 }],
  ['RawBatchPut', {}],
  ['RawBatchPut', { pairs: [{ key }], forCas: true }],
  ['RawBatchDelete', {}],
] as const)('an ordinary %s is sent whatever the versions', async (name, fields) => {
  const { cluster, requester } = clusterOf('');
  expect(await send(cluster, requester, name, fields)).toBe('sent');
});

test.each([
  ['KvPessimisticLock', {}],
  ['KvPrewrite', {}],
  ['KvFlush', {}],
  ['KvCommit', {}],
  ['KvBatchRollback', {}],
  ['KvCheckSecondaryLocks', {}],
  ['RawBatchPut', { forCas: true }],
  ['RawBatchDelete', { forCas: true }],
  ['KvResolveLock', { keys: [key] }],
  ['UnsafeDestroyRange', { startKey: key }],
  ['UnsafeDestroyRange', { endKey: key }],
  ['KvScan', { limit: 2 ** 30 }],
  ['KvScanLock', { limit: 2 ** 30 }],
  ['KvScanLock', { startKey: key, endKey: Buffer.from('a') }],
  ['KvImport', mutations(Op.Put)],
  ['BatchCoprocessor', {}],
] as const)('a %s that crashes current releases is never sent', async (name, fields) => {
  const { cluster, requester } = clusterOf('8.5.7');
  await expect(send(cluster, requester, name, fields)).rejects.toThrow('would crash the store');
  expect(cluster.seen).toEqual([]);
});
