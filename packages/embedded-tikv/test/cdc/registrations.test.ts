import { encodeBytes } from '@tikv-client/codec';
import { cdcpb } from '@tikv-client/kvproto';
import { StatusCode } from '@tikv-client/transport';
import { afterEach, describe, expect, test } from 'vitest';
import type { EmbeddedClusterOptions } from '../../src/index.js';
import { TxnClient, utf8 } from '../txn/txn-client.js';
import { FeedProbe } from './feed-probe.js';
import type { ProbeOptions } from './feed-probe.js';

const { RawKV, TxnKV } = cdcpb.ChangeDataRequest_KvAPI;
const multiplexed: ProbeOptions = { method: 'EventFeedV2', metadata: [['features', 'stream-multiplexing']] };
const deregister = { $case: 'deregister', deregister: {} } as const;

let txn: TxnClient;
afterEach(() => txn.close());

async function start(options: EmbeddedClusterOptions = {}, probe: ProbeOptions = {}): Promise<FeedProbe> {
  txn = await TxnClient.start(options);
  return new FeedProbe(txn.sim, probe);
}

function follower(): bigint {
  const { storeIds, leaderStoreId } = txn.sim.region('a');
  return storeIds.find((id) => id !== leaderStoreId) ?? 0n;
}

const splitAt = (key: string) => txn.sim.run(txn.sim.cluster.splitRegion(encodeBytes(utf8(key))));

describe('the checks of a registration', () => {
  test.each([
    [{ header: { clusterId: 1n }, kvApi: TxnKV, regionId: 999n }, 'clusterIdMismatch'],
    [{ header: { clusterId: 1n, ticdcVersion: '5.2.0' } }, 'INITIALIZED'],
    [{ kvApi: TxnKV, regionId: 999n }, 'compatibility'],
    [{ kvApi: RawKV }, 'compatibility'],
    [{ regionId: 999n }, 'regionNotFound'],
    [{ regionEpoch: { version: 77n } }, 'epochNotMatch'],
  ])('%o gets %s', async (fields, expected) => {
    expect(await (await start()).send(fields).take()).toEqual([expected]);
  });

  test('conf_ver is not compared', async () => {
    const feed = await start();
    feed.send({ regionEpoch: { ...txn.sim.region('a').epoch, confVer: 77n } });
    expect(await feed.take()).toEqual(['INITIALIZED']);
  });

  test('a follower names the leader, whatever the epoch', async () => {
    await start();
    const feed = new FeedProbe(txn.sim, { storeId: follower() });
    await feed.send({ regionEpoch: { version: 77n } }).take();
    expect(feed.errors).toMatchObject([{ notLeader: { leader: { storeId: txn.sim.region('a').leaderStoreId } } }]);
  });

  test.each([
    ['7.5', ['duplicateRequest', 'INITIALIZED'], [1n, 2n]],
    ['7.1', ['duplicateRequest', 'duplicateRequest'], [1n]],
  ] as const)(
    'on %s, registering a region again with the same request id and then with a new one gets %j',
    async (version, expected, receivers) => {
      const feed = await start({ version });
      await feed.send().take();
      expect(await feed.send().send({ requestId: 2n }).take()).toEqual(expected);
      await txn.prewrite({ a: '1' }, 20n);
      await feed.take();
      expect(feed.messages.at(-1)?.events.map(({ requestId }) => requestId)).toEqual(receivers);
    },
  );

  test('6.5 requires the same version in every request', async () => {
    const feed = await start({ version: '6.5' });
    await feed.send().take();
    await feed.send({ header: { ticdcVersion: '7.5.0' } }).take();
    expect(feed.errors).toMatchObject([{ compatibility: { requiredVersion: '6.5.0' } }]);
  });

  test('more than 10,000 pending scans are rejected as server_is_busy', async () => {
    const feed = await start({ stores: 1 });
    const region = txn.sim.region('a');
    for (let id = 0n; id <= 10_000n; id += 1n) feed.send({ requestId: id }, region);
    expect((await feed.take()).filter((line) => line !== 'INITIALIZED')).toEqual(['serverIsBusy']);
  });
});

describe('streams', () => {
  test('with stream-multiplexing, resolved timestamps name their request id, and deregister is confirmed', async () => {
    const feed = await start({}, multiplexed);
    await feed.send().send({ requestId: 2n }).take();
    await feed.nextResolved();
    expect(feed.resolved.map(({ requestId }) => requestId)).toEqual([1n, 2n]);
    feed.send({ request: deregister }).send({ request: deregister, regionId: 0n, requestId: 2n });
    expect(await feed.take()).toEqual(['regionNotFound', 'regionNotFound']);
    expect(await feed.nextResolved()).toBeUndefined();
  });

  test.each([
    ['main', 'EventFeedV2', 'unheard-of', StatusCode.UNIMPLEMENTED],
    ['main', 'EventFeed', 'unheard-of', undefined],
    ['7.1', 'EventFeedV2', 'stream-multiplexing', StatusCode.UNIMPLEMENTED],
  ] as const)('on %s, %s with the feature %s ends with status %s', async (version, method, feature, code) => {
    const feed = await start({ version }, { method, metadata: [['features', feature]] });
    await feed.send().take();
    expect(feed.status?.code).toBe(code);
  });

  test('6.5 treats deregister as a registration', async () => {
    const feed = await start({ version: '6.5' });
    expect(await feed.send({ request: deregister }).take()).toEqual(['INITIALIZED']);
  });

  test('notify_txn_status is recorded as a panic and ends every stream of the store', async () => {
    const other = await start();
    await other.send().take();
    await new FeedProbe(txn.sim).send({ request: { $case: 'notifyTxnStatus', notifyTxnStatus: {} } }).take();
    expect(other.status?.code).toBe(StatusCode.UNAVAILABLE);
    expect(txn.sim.cluster.violations()).toMatchObject([{ kind: 'panic', command: 'EventFeed' }]);
  });

  test('a malformed request ends its stream only', async () => {
    const other = await start();
    const feed = new FeedProbe(txn.sim);
    feed.stream.send(Uint8Array.of(0x0a, 0xff));
    expect(await other.send().take()).toEqual(['INITIALIZED']);
    expect(feed.status?.code).toBeGreaterThan(StatusCode.OK);
  });

  test('closing the sending side ends the stream', async () => {
    const feed = await start();
    await feed.send().take();
    feed.stream.end();
    expect(await feed.nextResolved()).toBeUndefined();
    expect(feed.status?.code).toBe(StatusCode.OK);
  });
});

describe('errors that end a registration', () => {
  test('a split sends epoch_not_match with both parts, and the stream accepts new registrations', async () => {
    const feed = await start();
    await feed.send().take();
    await splitAt('k');
    expect(await feed.take()).toEqual(['epochNotMatch']);
    const parts = txn.sim.cluster.regions();
    expect(feed.errors[0]?.epochNotMatch?.currentRegions.map(({ id }) => id)).toEqual(parts.map(({ id }) => id));
    for (const region of parts) feed.send({ requestId: 2n }, region);
    expect(await feed.take()).toEqual(['INITIALIZED', 'INITIALIZED']);
  });

  test('a merge sends epoch_not_match without regions, and registering the source region then gets region_not_found', async () => {
    const feed = await start({ stores: 1 });
    await splitAt('k');
    const [left, right] = [txn.sim.region('a'), txn.sim.region('z')];
    await feed.send({}, left).send({}, right).take();
    await txn.sim.run(txn.sim.cluster.mergeRegions(left.id, right.id));
    expect(await feed.take()).toEqual(['epochNotMatch', 'epochNotMatch']);
    expect(feed.errors.flatMap(({ epochNotMatch }) => epochNotMatch?.currentRegions)).toEqual([]);
    expect(await feed.send({}, left).take()).toEqual(['regionNotFound']);
  });

  test('a leader transfer sends not_leader with the new leader, whose incremental scan sends the missed changes', async () => {
    const feed = await start();
    await feed.send().take();
    const storeId = follower();
    txn.sim.cluster.transferLeader(txn.sim.region('a').id, storeId);
    await txn.put({ a: '1' }, 20n, 21n);
    expect(await feed.take()).toEqual(['notLeader']);
    expect(feed.errors).toMatchObject([{ notLeader: { leader: { storeId } } }]);
    expect(await new FeedProbe(txn.sim, { storeId }).send().take()).toEqual(['COMMITTED PUT a=1', 'INITIALIZED']);
  });

  test('a store that stops ends the stream with UNAVAILABLE and no event', async () => {
    const feed = await start();
    await feed.send().take();
    await txn.sim.run(txn.sim.cluster.stopStore(txn.sim.region('a').leaderStoreId ?? 0n));
    expect(await feed.take()).toEqual([]);
    expect(feed.status?.code).toBe(StatusCode.UNAVAILABLE);
  });

  test.each([
    ['8.5', 'congested'],
    ['8.1', 'regionNotFound'],
  ] as const)(
    'on %s, a consumer that does not read exhausts the memory quota, and every consumer of the region gets %s',
    async (version, error) => {
      const stalled = await start({ version, stores: 1, cdcMemoryQuotaBytes: 2 ** 20 });
      const reading = new FeedProbe(txn.sim);
      await stalled.send().take();
      await reading.send().take();
      const resume = stalled.pause();
      const value = 'x'.repeat(2 ** 18);
      for (let i = 0n; i < 200n && reading.errors.length === 0; i += 1n) {
        await txn.prewrite({ [`k${i}`]: value }, 20n + i, { tryOnePc: true });
      }
      expect((await reading.take()).at(-1)).toBe(error);
      resume();
      expect((await stalled.take()).at(-1)).toBe(error);

      // The quota is free again.
      await reading.send({ checkpointTs: await txn.issuedTs(100) }).take();
      await txn.prewrite({ z: value }, 500n, { tryOnePc: true });
      expect(await reading.take()).toEqual([`COMMITTED PUT z=(${value.length} bytes)`]);
    },
  );
});
