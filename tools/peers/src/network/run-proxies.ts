import assert from 'node:assert/strict';
import { EtcdServers } from '../etcd/etcd-servers.js';
import { leaderOf } from '../etcd/leader.js';
import { summary } from '../runner/peer-result.js';
import type { PeerResult, Verdict } from '../runner/peer-result.js';
import { runCases } from '../runner/run-cases.js';
import type { Cases } from '../runner/run-cases.js';
import { buildEtcd } from '../runner/toolchains.js';
import { frozenMemberCases, healthyClusterCases, withClient } from './proxy-cases.js';
import { ProxyServer, proxyKinds } from './proxy.js';

/** Runs `etcd-client` through each proxy, in front of three members of etcd. */
export async function runProxies(): Promise<PeerResult> {
  const { etcd, etcdctl } = buildEtcd();
  const servers = await EtcdServers.start({ name: 'etcd', command: [etcd] }, 3);
  const proxies: ProxyServer[] = [];
  const onEach = async (casesOf: (proxy: ProxyServer) => Cases): Promise<Verdict[]> =>
    (await Promise.all(proxies.map((proxy) => runCases(proxy.kind, casesOf(proxy))))).flat();
  try {
    for (const kind of proxyKinds) proxies.push(await ProxyServer.start(kind, { members: servers.endpoints }));
    const verdicts = await onEach(healthyClusterCases);

    const leader = await leaderOf(etcdctl, servers.endpoints);
    const followers = servers.pids.filter((_, place) => servers.endpoints[place] !== leader);
    process.kill(followers[0]!, 'SIGSTOP');
    verdicts.push(...(await onEach(frozenMemberCases)));

    const ofLeader = await ProxyServer.start('grpc-proxy', { members: [leader] });
    proxies.push(ofLeader);
    const withoutQuorum = await runCases(ofLeader.kind, {
      'a write that etcd times out is undetermined': () =>
        withClient(ofLeader.address, async (client) => {
          await client.get('late');
          process.kill(followers[1]!, 'SIGSTOP');
          await assert.rejects(client.put('late', ''), { name: 'UndeterminedError', message: /request timed out/ });
        }),
    });
    return summary({ name: 'etcd-proxies', about: '' }, '-', [...verdicts, ...withoutQuorum]);
  } finally {
    await Promise.all([servers.stop(), ...proxies.map((proxy) => proxy.stop())]);
  }
}
