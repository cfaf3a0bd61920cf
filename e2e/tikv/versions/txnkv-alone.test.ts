import { createKeyspaceCodec } from '@tikv-client/codec';
import { createEmbeddedCluster } from '@tikv-client/embedded-tikv';
import type { TikvVersion } from '@tikv-client/embedded-tikv';
import { kvrpcpb } from '@tikv-client/kvproto';
import { createPdClient } from '@tikv-client/pd-client';
import { createRegionCache } from '@tikv-client/region-cache';
import { codecLoader, createRegionRequester, createRequestCodec } from '@tikv-client/region-request';
import type { RegionRequester, RpcInterceptor } from '@tikv-client/region-request';
import { createStoreRpc } from '@tikv-client/rpc';
import { silentLogger as logger, systemClock as clock, systemRandom as random } from '@tikv-client/runtime';
import { MemoryNetwork } from '@tikv-client/transport';
import { createTxnClient } from '@tikv-client/txnkv';
import type { TxnClientDeps } from '@tikv-client/txnkv';
import { expect, onTestFinished, test } from 'vitest';

/** Uses each feature through `createTxnClient`, and returns the names of those that were not turned off. */
async function featuresUsed(version: TikvVersion, depsOf: (standard: RegionRequester) => Partial<TxnClientDeps>) {
  const transport = new MemoryNetwork({ clock });
  await using cluster = await createEmbeddedCluster({ stores: 1, version }, { listener: transport });
  const pd = await createPdClient({ endpoints: cluster.pdEndpoints }, { transport });
  const keys = createKeyspaceCodec({ apiVersion: 'v1', mode: 'txn' });
  const cache = createRegionCache({}, { loader: codecLoader(pd, keys), clock, random, logger });
  const rpc = createStoreRpc({}, { transport });
  onTestFinished(() => [rpc, cache, pd].forEach((part) => part.close()));
  const used = new Set<string>();
  const tap: RpcInterceptor = {
    name: 'tap',
    intercept(call, next) {
      const { wakeUpMode } = call.request as kvrpcpb.PessimisticLockRequest;
      if (wakeUpMode === kvrpcpb.PessimisticLockWakeUpMode.WakeUpModeForceLock) used.add('fair');
      return next(call);
    },
  };
  const requester = createRegionRequester(
    { clusterId: pd.clusterId },
    { cache, rpc, clock, random, logger, codec: createRequestCodec(keys), interceptors: [tap] },
  );
  await using client = createTxnClient({}, { requester, oracle: pd, clock, random, logger, ...depsOf(requester) });
  const unlessRejected = async (name: string, use: Promise<unknown>) =>
    use.then(
      () => used.add(name),
      (error: unknown) => expect(error).toMatchObject({ code: 'INVALID_ARGUMENT' }),
    );
  await using txn = await client.begin({ mode: 'pessimistic' });
  await txn.lockKeys(['a']);
  await unlessRejected('shared', txn.lockKeys(['b'], { shared: true }));
  await unlessRejected(
    'pipelined',
    client.beginPipelined().then((large) => large.rollback()),
  );
  expect(cluster.violations()).toEqual([]);
  return [...used].join(' ');
}

function wrapped(inner: RegionRequester): TxnClientDeps['requester'] {
  return {
    cache: inner.cache,
    send: inner.send.bind(inner),
    start: inner.start.bind(inner),
    sendToRegion: inner.sendToRegion.bind(inner),
    sendShards: inner.sendShards.bind(inner),
  };
}

const allowed = {
  allowsFairLocks: async () => Promise.resolve(true),
  demandSharedLocks: async () => {},
  demandPipelining: async () => {},
};

test.each([
  ['6.5', ''],
  ['7.1', ''],
  ['7.5', 'fair'],
  ['8.1', 'fair pipelined'],
  ['8.5', 'fair shared pipelined'],
  ['main', 'fair shared pipelined'],
] as const)('txnkv learns from the standard requester that %s has: %s', async (version, features) => {
  expect(await featuresUsed(version, () => ({}))).toBe(features);
});

test('txnkv uses no newer feature with a custom requester, unless the program opts in', async () => {
  expect(await featuresUsed('8.5', (inner) => ({ requester: wrapped(inner) }))).toBe('');
  const optedIn = (inner: RegionRequester) => ({ requester: { ...wrapped(inner), features: inner.features } });
  expect(await featuresUsed('8.5', optedIn)).toBe('fair shared pipelined');
});

test("the deprecated checks opt in and out, but do not override the stores' versions", async () => {
  const optedIn = (inner: RegionRequester) => ({ ...allowed, requester: wrapped(inner) });
  expect(await featuresUsed('8.5', optedIn)).toBe('fair shared pipelined');
  expect(await featuresUsed('7.1', () => allowed)).toBe('');
  const reject = async () => Promise.reject(Object.assign(new Error('no'), { code: 'INVALID_ARGUMENT' }));
  const denied = { allowsFairLocks: async () => Promise.resolve(false), demandSharedLocks: reject };
  expect(await featuresUsed('8.5', () => ({ ...denied, demandPipelining: reject }))).toBe('');
});
