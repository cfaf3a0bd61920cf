import { ClosedError, DeadlineExceededError, RegionError } from '@tikv-client/errors';
import { commands } from '@tikv-client/kvproto';
import { describe, expect, test } from 'vitest';
import type { RegionRequesterOptions, SendOptions } from '../src/index.js';
import { Journey } from './access-path.js';
import { ScriptedCluster } from './scripted-cluster.js';
import type { Reply } from './scripted-cluster.js';

const key = Buffer.from('k');

function setUp(script: Reply[] = [], options: Partial<RegionRequesterOptions> = {}) {
  const cluster = new ScriptedCluster();
  cluster.script = script;
  const { cache, requester } = cluster.create(options);
  const get = async (more: Partial<SendOptions> = {}): Promise<unknown> => {
    const bounds = { deadline: cluster.clock.monotonic() + 20_000, ...more, key };
    const call = requester.send(commands.KvGet, commands.KvGet.request.fromPartial({ key }), bounds, () => 'served');
    return cluster.clock.runUntil(call.catch((error: unknown) => error));
  };
  return { cluster, cache, get };
}

describe('client-go: internal/locate/region_request_test.go', () => {
  test('TestOnSendFailedWithStoreRestart, TestOnSendFailedWithStoreRestartUsingAsyncAPI: the call waits for the store', async () => {
    const { cluster, get } = setUp();
    await get();
    cluster.liveness.set('store-1:1', 'unreachable');
    const back = cluster.clock.monotonic() + 3000;
    cluster.respond = () => (cluster.clock.monotonic() < back ? { status: 14, sent: false } : undefined);
    cluster.clock.setTimer(3000, () => cluster.liveness.clear());
    expect(await get()).toBe('served');
    expect(await get()).toBe('served');
  });

  test('TestOnSendFailedWithCloseKnownStoreThenUseNewOne, TestOnSendFailedWithCloseKnownStoreThenUseNewOneUsingAsyncAPI: a call reaches a region that has moved to a new store', async () => {
    const { cluster, get } = setUp();
    await get();
    cluster.addresses.set(4n, 'store-4:1');
    for (const id of [1n, 2n, 3n]) cluster.liveness.set(`store-${id}:1`, 'unreachable');
    cluster.respond = ({ address }) => (address === 'store-4:1' ? undefined : { status: 14, sent: false });
    for (const region of cluster.regions) {
      region.leader = 4n;
      region.meta = {
        ...region.meta,
        peers: [{ id: 14n, storeId: 4n, role: 0, isWitness: false }],
        regionEpoch: { confVer: 5n, version: 1n },
      };
    }
    expect(await get()).toBe('served');
    expect(cluster.seen.at(-1)?.address).toBe('store-4:1');
  });

  test('TestOnSendFailedWithCancelled, TestOnSendFailedWithCancelledUsingAsyncAPI, TestNoReloadRegionWhenCtxCanceled, TestNoReloadRegionWhenCtxCanceledUsingAsyncAPI, TestNoReloadRegionForGrpcWhenCtxCanceled: a cancellation invalidates neither the region nor the store', async () => {
    const { cluster, cache, get } = setUp();
    await get();
    const region = cache.tryLocate(key);
    const abort = new AbortController();
    cluster.script = ['silent'];
    cluster.clock.setTimer(5, () => abort.abort(new Error('enough')));
    expect(await get({ signal: abort.signal })).toEqual(new Error('enough'));
    expect(cache.tryLocate(key)).toBe(region);
    expect(region?.leaderReplica?.store.failEpoch).toBe(0);
    expect(cluster.closed).toEqual([]);
    expect(await get()).toBe('served');
  });

  test('TestOnMaxTimestampNotSyncedError: the leader is retried until it is ready', async () => {
    const notSynced: Reply = { regionError: { maxTimestampNotSynced: {} } };
    const { cluster, get } = setUp([notSynced, notSynced, notSynced]);
    expect(await get()).toBe('served');
    expect(cluster.seen.map(({ address }) => address)).toEqual(Array(4).fill('store-1:1'));
  });

  test('TestGetRegionByIDFromCache: a lookup by id uses the cache until the region is invalidated', async () => {
    const { cluster, cache, get } = setUp();
    await get();
    const bounds = { deadline: 60_000 };
    const known = cache.tryLocate(key);
    expect(await cluster.clock.runUntil(cache.locateById(1n, bounds))).toBe(known);
    if (known !== undefined) cache.invalidate(known, 'other');
    const found = await cluster.clock.runUntil(cache.locateById(1n, bounds));
    expect([found?.id, found === known, cluster.lookups.at(-1)]).toEqual([1n, false, 'id']);
  });

  test('TestCloseConnectionOnStoreNotMatch: another store has taken over the address', async () => {
    const { cluster, get } = setUp([{ regionError: { storeNotMatch: { requestStoreId: 1n, actualStoreId: 2n } } }]);
    expect(await get()).toBe('served');
    expect(cluster.closed).toEqual([{ address: 'store-1:1', version: Infinity }]);
  });

  test('TestClusterIDInReq: every request names the cluster', async () => {
    const { cluster, get } = setUp([{ regionError: { staleCommand: {} } }]);
    await get();
    expect(cluster.seen.map(({ context }) => context.clusterId)).toEqual([7n, 7n]);
  });

  test('TestBackoffErrWithRPCContext, TestRPCContextString: errors name region and store', async () => {
    const { cluster, get } = setUp();
    cluster.respond = () => ({ regionError: { notLeader: {} } });
    const error = await get({ deadline: 500 });
    expect(error).toBeInstanceOf(DeadlineExceededError);
    const reasons = (error as DeadlineExceededError).attempts.map(({ reason }) => reason.message).join(' ');
    expect(reasons).toMatch(/region 1/);
    expect(reasons).toMatch(/store [123]/);
  });

  test('TestOnRegionError: a permanent error fails the call immediately', async () => {
    const { cluster, get } = setUp([{ regionError: { raftEntryTooLarge: { regionId: 1n, entrySize: 9n } } }]);
    expect(await get()).toBeInstanceOf(RegionError);
    expect(cluster.seen).toHaveLength(1);
  });

  test('a flashback also fails the call immediately', async () => {
    const { cluster, get } = setUp([{ regionError: { FlashbackInProgress: { regionId: 1n } } }]);
    expect(await get()).toMatchObject({ kind: 'flashbackInProgress' });
    expect(cluster.seen).toHaveLength(1);
  });
});

test('client-go: internal/locate/region_cache_test.go > TestShouldNotRetryFlashback: a flashback error fails the call', async () => {
  const journey = new Journey();
  expect(await journey.send('leader', 'flashback')).toBe('1 | flashbackInProgress');
  expect(await journey.send('write', 'notPrepared')).toBe('1 | flashbackNotPrepared');
});

test('client-go: internal/locate/region_cache_test.go > TestFollowerReadFallback, TestMixedReadFallback, TestLabelSelectorTiKVPeer: a failed replica is skipped for the others', async () => {
  expect(await new Journey().send('follower', 'silent silent')).toBe('2r 3r 1 | tikvRPC*1 | served');
  expect(await new Journey().send('mixed at=3', 'silent silent')).toBe('3r 1 2r | tikvRPC*1 | served');
});

describe('client-go: internal/locate/region_request3_test.go', () => {
  test('TestSwitchPeerWhenNoLeader, TestSwitchPeerWhenNoLeaderErrorWithNewLeaderInfo, TestLogging: tries the other replicas, or the one that the hint names', async () => {
    expect(await new Journey().send('write', 'notLeader')).toBe('1 2 | regionScheduling*1 | served');
    expect(await new Journey().send('leader', 'leads2')).toBe('1 2 | served');
    expect(await new Journey().send('leader', 'notLeader notLeader notLeader')).toMatch(/regroup!$/);
  });

  test('TestForwarding: requests go through another store until the leader is reachable again', async () => {
    const journey = new Journey({ forwarding: true });
    expect(await journey.send('write', 'silent')).toBe('1 2>1 | tikvRPC*1 | served');
    journey.cluster.liveness.clear();
    await journey.cluster.clock.advance(2000);
    expect(await journey.send('leader')).toBe('1 | served');
  });

  test('TestLearnerReplicaSelector: a learner serves the read itself', async () => {
    expect(await new Journey({ learner: true }).send('learner')).toBe('4r | served');
  });

  test('TestSendReqWithReplicaSelector, TestReplicaSelector: a live leader that keeps failing is abandoned after ten attempts', async () => {
    const outcome = await new Journey().send('write', Array<string>(10).fill('maxTs').join(' '));
    expect(outcome).toBe(`${'1 '.repeat(10)}2 | maxTsNotSynced*10 | served`);
  });

  test('TestLoadBasedReplicaRead: reads avoid replicas whose estimated wait exceeds the busy threshold', async () => {
    const journey = new Journey();
    expect(await journey.send('leader busy=5', 'busy10ms busy10ms busy10ms')).toMatch(/^1 2r 3r 1 /);
    const { replicas } = await journey.region();
    const now = journey.cluster.clock.monotonic();
    for (const [i, waitMs] of [500, 800, 1].entries()) replicas[i]?.store.recordLoad(waitMs, now);
    expect(await journey.send('leader busy=5')).toBe('3r | served');
  });

  test('TestReplicaReadWithFlashbackInProgress: the leader serves a read that other replicas reject', async () => {
    expect(await new Journey().send('leader busy=5', 'busy10ms flashback')).toMatch(/^1 2r 1 /);
    expect(await new Journey().send('follower', 'flashback')).toBe('2r 1 | served');
  });

  test('TestAccessFollowerAfter1TiKVDown: stores that are down are skipped, also after a reload', async () => {
    const journey = new Journey();
    await journey.send('follower', 'silent silent');
    journey.cache.invalidate(await journey.region(), 'other');
    for (let i = 0; i < 5; i += 1) expect(await journey.send('mixed')).toBe('1 | served');
  });

  test.each(['leader', 'follower', 'mixed', 'stale'])(
    'TestSendReqFirstTimeout: %s reads try each replica once and keep the region',
    async (kind) => {
      const outcome = await new Journey().send(`${kind} hurried`, 'silent silent silent');
      expect(outcome).toMatch(/ \| regroup$/);
      expect(new Set(outcome.match(/\d/g))).toEqual(new Set(['1', '2', '3']));
    },
  );

  test('TestReplicaReadFallbackToLeaderRegionError: after a fallback to the leader, its region error invalidates the cached region', async () => {
    expect(await new Journey().send('stale at=2', 'notReady otherPeer')).toBe('2s 1 | regroup!');
  });

  test('TestRetryRequestSource: the source names the replica type of this attempt and of the first', async () => {
    const journey = new Journey({ requestSource: 'test' });
    const sources = async (request: string, replies: string): Promise<string[]> => {
      await journey.send(request, replies);
      return journey.cluster.seen.map(({ context }) => context.requestSource);
    };
    expect(await sources('leader', 'staleCommand')).toEqual(['leader_test', 'retry_leader_leader_test']);
    expect(await sources('follower', 'staleCommand')).toEqual(['follower_test', 'retry_follower_follower_test']);
    expect(await sources('stale at=2', 'notReady')).toEqual([
      'stale_follower_test',
      'retry_stale_follower_leader_test',
    ]);
    expect(await sources('stale at=1', 'notReady')).toEqual(['leader_test', 'retry_leader_follower_test']);
  });

  test('TestDoNotTryUnreachableLeader, TestPreferLeader: a preferLeader read uses a follower once the leader is unreachable', async () => {
    const journey = new Journey();
    expect(await journey.send('preferLeader')).toBe('1 | served');
    const { replicas } = await journey.region();
    for (const [i, outcome] of ['2r | served', '3r | served', ' | regroup!'].entries()) {
      const store = replicas[i]?.store;
      if (store !== undefined) store.liveness = 'unreachable';
      expect(await journey.send('preferLeader')).toBe(outcome);
    }
  });

  test('TestLeaderStuck: an unresponsive leader is abandoned for the next one in time', async () => {
    const { cluster, get } = setUp();
    await get();
    cluster.respond = ({ address }) => (address === 'store-1:1' ? 'silent' : undefined);
    cluster.liveness.set('store-1:1', 'unreachable');
    for (const region of cluster.regions) region.leader = 2n;
    const start = cluster.clock.monotonic();
    expect(await get()).toBe('served');
    expect(cluster.clock.monotonic() - start).toBeLessThan(6000);
  });

  test('TestTiKVRecoveredFromDown: a peer that was reported down serves again once the entry expires', async () => {
    const cluster = new ScriptedCluster();
    const { cache } = cluster.create({}, {}, { regionTtlMs: 2000, regionTtlJitterMs: 0 });
    cluster.decorate = (info) => ({ ...info, downPeers: info.meta.peers.slice(2) });
    const replicas = async (): Promise<number | undefined> => {
      const region = await cluster.clock.runUntil(cache.locateKey(key, { deadline: Infinity }));
      return region?.replicas.length;
    };
    expect(await replicas()).toBe(2);
    cluster.decorate = (info) => info;
    expect(await replicas()).toBe(2);
    await cluster.clock.advance(2000);
    expect(await replicas()).toBe(3);
  });
});

test('closing the client fails a waiting call', async () => {
  const { cluster, cache, get } = setUp(['silent']);
  cluster.clock.setTimer(10, () => cache.close());
  expect(await get()).toBeInstanceOf(ClosedError);
});
