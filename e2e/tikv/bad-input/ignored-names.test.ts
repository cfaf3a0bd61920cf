import { createEmbeddedCluster } from '@tikv-client/embedded-tikv';
import { expect, onTestFinished, test, vi } from 'vitest';
import { EmbeddedEtcd } from '../../etcd/client/embedded-etcd.js';
import { Simulated } from '../hostile/simulated.js';

/** Records process warnings. The result returns each one's code and first sentence. */
function recordWarnings(): () => string[] {
  const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  return () =>
    warn.mock.calls.map(([text, options]) => `${(options as { code: string }).code} ${String(text).split('. ')[0]}`);
}

test('the TiKV client warns once about each name that it ignores', async () => {
  const warnings = recordWarnings();
  const simulated = await Simulated.start({ stores: 1 });
  const client = await simulated.client();
  const useClient = async (): Promise<void> => {
    const lifecycleHooks = { pre: () => {}, after: () => {}, calls: 0 };
    await (await client.begin({ lifecycleHooks })).rollback();
    await client.runTransaction(async () => undefined, { context: { syncLog: true, a: 1 } as object });
    await (await client.beginPipelined({ flushKeys: 10, timeoutMs: 5000, context: { b: 1 } as object })).rollback();
    const { timestamp } = await client.snapshot({ context: { c: 1 } as object });
    const protection = { id: 'backup', timestamp, ttlSeconds: 60n, everywhere: true };
    await client.admin.protectHistory(protection);
  };
  for (let i = 0; i < 2; i++) await simulated.run(useClient());
  expect(warnings()).toEqual([
    "TIKV_UNKNOWN_OPTION The TiKV client's lifecycleHooks has no option after",
    "TIKV_UNKNOWN_OPTION The TiKV client's context has no option a",
    "TIKV_UNKNOWN_OPTION The TiKV client's context has no option b",
    "TIKV_UNKNOWN_OPTION The TiKV client's context has no option c",
    "TIKV_UNKNOWN_OPTION The TiKV client's admin.protectHistory has no option everywhere",
  ]);
});

test('the embedded TiKV cluster warns once about each name that it ignores', async () => {
  const warnings = recordWarnings();
  const replicationDelay = { minMs: 0, maxMs: 0, jitterMs: 1 };
  const simulated = await Simulated.start({ stores: 1, replicationDelay });
  const fault = { method: 'RawPut', on: 'reply', action: 'drop', count: 1 } as const;
  const limits = { deadline: Infinity, scatter: true };
  for (let i = 0; i < 2; i++) {
    simulated.cluster.addFault(fault).remove();
    await simulated.run(simulated.cluster.splitRegions([], limits));
  }
  const deps = { clock: simulated.clock, listener: new Simulated().network };
  await simulated.run(createEmbeddedCluster(3 as never, deps).then(async (cluster) => cluster.close()));
  expect(warnings()).toEqual([
    "TIKV_UNKNOWN_OPTION The embedded cluster's replicationDelay has no option jitterMs",
    "TIKV_UNKNOWN_OPTION The embedded cluster's addFault has no option count",
    "TIKV_UNKNOWN_OPTION The embedded cluster's splitRegions has no option scatter",
    "TIKV_UNKNOWN_OPTION The embedded cluster's createEmbeddedCluster takes its options as an object",
  ]);
});

test('the embedded etcd cluster warns once about each name that it ignores', async () => {
  const warnings = recordWarnings();
  const etcd = await EmbeddedEtcd.start();
  onTestFinished(() => etcd.close());
  const name = await etcd.run(etcd.cluster.addMember({ learner: true } as object));
  for (let i = 0; i < 2; i++) etcd.cluster.partitionMember(name, 'inbound' as never);
  expect(warnings()).toEqual([
    "ETCD_UNKNOWN_OPTION The etcd cluster's addMember has no option learner",
    "ETCD_UNKNOWN_OPTION The etcd cluster's partitionMember takes its options as an object",
  ]);
});
