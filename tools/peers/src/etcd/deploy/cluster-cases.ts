import assert from 'node:assert/strict';
import { eventually } from '../../runner/eventually.js';
import type { Cases } from '../../runner/run-cases.js';
import { ports } from './local-cluster.js';
import type { LocalCluster } from './local-cluster.js';

const key = btoa('greeting');
const value = btoa('hello');

/** Starts the cluster and uses it as its operator would. The cases depend on their order, and leave it running. */
export function clusterCases(cluster: LocalCluster, length: 'short' | 'long'): Cases {
  const { probes, server } = cluster.deployment;
  const readiness = probes?.readiness ?? { port: ports.metrics, path: '/readyz', timeoutMs: 3_000 };
  const untilReady = async (): Promise<void> => {
    for (const member of cluster.members) await cluster.untilPasses(member, readiness);
  };
  const assertRead = async (): Promise<void> => {
    for (const member of cluster.members)
      assert.ok((await cluster.post(member, '/v3/kv/range', { key })).includes(value));
  };
  const cases: Cases = {};
  if (probes !== undefined && server === 'etcd-raft') {
    cases['a member without a quorum is alive but not ready'] = async () => {
      cluster.start(0);
      await cluster.untilPasses(0, probes.startup);
      await cluster.untilPasses(0, probes.liveness);
      assert.equal(await cluster.passes(0, readiness), false);
    };
  }
  cases['all servers accept their settings and pass their probes'] = async () => {
    for (const member of cluster.members) cluster.start(member);
    await untilReady();
    for (const member of cluster.members) {
      for (const probe of Object.values(probes ?? {})) await cluster.untilPasses(member, probe);
      assert.doesNotMatch(cluster.log(member), /unrecognized environment|no effect|ignoring --|DATA IS LOST/);
    }
  };
  cases['all servers read a write'] = async () => {
    await cluster.post(0, '/v3/kv/put', { key, value });
    await assertRead();
  };
  if (length === 'long') {
    cases['the write survives a rolling restart with the state "existing"'] = async () => {
      for (const member of cluster.members) {
        await cluster.stop('SIGTERM', [member]);
        cluster.start(member, { ETCD_INITIAL_CLUSTER_STATE: 'existing' });
        await untilReady();
      }
      await assertRead();
    };
  }
  cases['a client needs a certificate, and is not accepted as a peer'] = async () => {
    await assert.rejects(cluster.post(0, '/v3/kv/range', { key }, { certificate: null }));
    await assert.rejects(cluster.post(0, '/v3/kv/range', { key }, { port: ports.peer }));
    const reason = /rejected connection on peer endpoint.*none of the allowed common names/;
    await eventually('the rejection is logged', async () => reason.test(cluster.log(0)));
  };
  return cases;
}

/** Checks that a front end whose deployment has no PD address exits, instead of serving from memory. */
export async function assertNeedsPd(cluster: LocalCluster): Promise<void> {
  cluster.start(0);
  const ending = /(?:--pd|ETCD_PD) is empty|ready to serve/;
  await eventually('the server starts or fails', async () => ending.test(cluster.log(0)));
  assert.match(cluster.log(0), /is empty\. Without --pd/);
  await eventually('the server exits', async () => !cluster.isRunning(0));
  assert.equal(cluster.exitCode(0), 1);
}
