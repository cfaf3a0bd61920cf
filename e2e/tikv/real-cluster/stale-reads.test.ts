import type { kvrpcpb } from '@tikv-client/kvproto';
import type { RpcInterceptor, Snapshot } from 'tikv-client';
import { expect, it } from 'vitest';
import { put, text } from '../txn/txn-setup.js';
import { clusterUnderTest, until } from './cluster-under-test.js';

/** Sets `staleRead` on reads sent to the leader, as the client does when it mistakes the leader for a follower. */
const unknownLeader: RpcInterceptor = {
  name: 'unknown-leader',
  intercept(call, next) {
    if (!['KvGet', 'KvBatchGet', 'KvScan'].includes(call.command.name)) return next(call);
    const request = call.request as kvrpcpb.GetRequest;
    return next({ ...call, request: { ...request, context: { ...request.context, staleRead: true } } });
  },
};

const reads = {
  get: (snapshot: Snapshot, key: string) => snapshot.get(key),
  batchGet: async (snapshot: Snapshot, key: string) => (await snapshot.batchGet([key]))[0],
  scan: async (snapshot: Snapshot, key: string) => (await snapshot.scan({ prefix: key }))[0]?.value,
};

it.each(['get', 'batchGet', 'scan'] as const)('a delayed commit lands above a stale %s at a leader', async (name) => {
  const cluster = await clusterUnderTest({ embedded: { version: '8.5' } });
  const key = cluster.key('k');
  const reader = await cluster.connect({}, { interceptors: [unknownLeader] });
  await put(reader, { [key]: 'old' });
  // This read raises the store's `max_ts`, but not far enough for the later snapshot, which must raise it again.
  await reads[name](await reader.snapshot({ staleRead: true }), key);

  let release: (() => void) | undefined;
  const delay: RpcInterceptor = {
    name: 'delay',
    async intercept(call, next) {
      if (release === undefined) await new Promise<void>((resolve) => (release = resolve));
      return next(call);
    },
  };
  const txn = await (await cluster.connect()).begin({ interceptors: [delay] });
  txn.put(key, 'new');
  const commit = txn.commit();
  await until('the prewrite is held', () => release !== undefined);

  // A one-phase commit takes the timestamp after the writer's last one, and the snapshot has to be above that.
  await reader.pd.getTimestamp();
  const snapshot = await reader.snapshot({ staleRead: true, cache: false });
  const first = await reads[name](snapshot, key);
  release?.();
  expect((await commit).commitTs).toBeGreaterThan(snapshot.timestamp);
  expect([text(first), text(await reads[name](snapshot, key))]).toEqual(['old', 'old']);
});
