import { clusterMethods, kvMethods } from '@tikv-client/etcd-proto';
import { systemClock } from '@tikv-client/runtime';
import { callMethod, createGrpcTransport } from '@tikv-client/transport';
import type { ChannelTls } from '@tikv-client/transport';
import { describe, expect, onTestFinished, test } from 'vitest';
import { createEtcdCluster } from '../../src/index.js';
import type { EtcdClusterOptions } from '../../src/index.js';
import { makeCertificates } from '../certificates.js';
import { bytes, ServedCluster } from './clients.js';

async function start(members = 3): Promise<ServedCluster> {
  const served = await ServedCluster.start({ members });
  onTestFinished(() => served.close());
  return served;
}

describe('removeMember', () => {
  test('removes the leader and a dead member, and their names are not used again', async () => {
    const served = await start(4);
    const { cluster } = served;
    await served.run(cluster.removeMember(cluster.leader!.name));
    const dead = cluster.members.find(({ isLeader }) => !isLeader)!.name;
    await served.run(cluster.killMember(dead));
    await served.run(cluster.removeMember(dead));
    expect(await served.run(cluster.addMember())).toBe('etcd-5');
    await served.run(served.put(0, 'a', '1'));
    const { members } = await served.run(served.call(0, clusterMethods.MemberList, { linearizable: true }));
    expect(members.map(({ name }) => name).sort()).toEqual(cluster.members.map(({ name }) => name));
    expect(members).toHaveLength(3);
  });

  test('rejects the only member', async () => {
    const { cluster } = await start(1);
    await expect(cluster.removeMember('etcd-1')).rejects.toThrow('no other member is running');
  });
});

test.each([
  ['outbound', ['a=1']],
  ['inbound', []],
] as const)(
  'a follower whose %s traffic is blocked receives %j, and catches up when it is healed',
  async (direction, received) => {
    const served = await start();
    await served.clock.advance(500);
    served.cluster.partitionMember('etcd-3', { direction });
    await served.run(served.put(0, 'a', '1'));
    await served.clock.advance(200);
    expect(await served.run(served.list(2, 'a', true))).toEqual(received);
    await expect(served.run(served.put(2, 'b', '1'))).rejects.toThrow('timed out');
    served.cluster.healMember('etcd-3');
    expect(await served.run(served.list(2, 'a'))).toEqual(['a=1']);
  },
);

test('limitBandwidth delays a write by its size, until the member is healed', async () => {
  const served = await start();
  const timeOfPut = async (): Promise<number> => {
    const startedAt = served.clock.monotonic();
    await served.run(served.put(0, 'a', 'x'.repeat(200_000)));
    return served.clock.monotonic() - startedAt;
  };
  served.cluster.limitBandwidth('etcd-1', 100_000);
  expect(Math.round((await timeOfPut()) / 1_000)).toBe(2);
  served.cluster.healMember('etcd-1');
  expect(await timeOfPut()).toBeLessThan(200);
});

test('bad arguments are rejected by name', async () => {
  const { cluster } = await start(1);
  expect(() => cluster.limitBandwidth('etcd-1', 0)).toThrow(/^bytesPerSecond:/);
  expect(() => cluster.partitionMember('etcd-1', { direction: 'up' as 'both' })).toThrow(/^direction:/);
  await expect(createEtcdCluster({ tls: 'yes' as 'mutual' })).rejects.toThrow(/^tls:/);
});

describe('tls', () => {
  async function startSecure(tls: EtcdClusterOptions['tls']) {
    const cluster = await createEtcdCluster({ tls });
    onTestFinished(() => cluster.close());
    const open = (own: ChannelTls | undefined) => {
      const channel = createGrpcTransport().open(cluster.endpoints[0]!, { tls: own });
      onTestFinished(() => channel.close());
      return channel;
    };
    const limits = () => ({ deadline: systemClock.monotonic() + 10_000 });
    const { Put } = kvMethods;
    const { MemberList } = clusterMethods;
    return {
      cluster,
      put: (own: ChannelTls | undefined) =>
        callMethod(open(own), Put, Put.request.fromPartial({ key: bytes('a') }), limits()),
      list: (own: ChannelTls | undefined) =>
        callMethod(open(own), MemberList, MemberList.request.fromPartial({}), limits()),
    };
  }

  test('true serves TLS with generated certificates, also after a restart', async () => {
    const { cluster, put, list } = await startSecure(true);
    await cluster.restartMember('etcd-1');
    expect((await list(cluster.clientTls)).members[0]!.clientURLs).toEqual([`https://${cluster.endpoints[0]}`]);
    await expect(put(undefined)).rejects.toThrow('may speak TLS');
  });

  test("'mutual' requires the client certificate", async () => {
    const { cluster, put } = await startSecure('mutual');
    await put(cluster.clientTls);
    await expect(put({ ca: cluster.clientTls!.ca })).rejects.toThrow('client certificate');
  });

  test('an object supplies the certificates', async () => {
    const { ca, client, server } = await makeCertificates();
    const { cluster, put } = await startSecure({ ...server, clientCa: ca });
    expect(cluster.clientTls).toBeUndefined();
    await put({ ca, ...client });
  });
});
