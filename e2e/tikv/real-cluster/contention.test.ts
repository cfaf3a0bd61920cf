import type { kvrpcpb } from '@tikv-client/kvproto';
import type { RpcInterceptor, TikvClient } from 'tikv-client';
import { expect, it } from 'vitest';
import { clusterUnderTest, until } from './cluster-under-test.js';

/** Keeps prewrite locks from expiring, and calls `before` ahead of each request. */
function lasting(before: (command: string) => Promise<void> | undefined): RpcInterceptor {
  return {
    name: 'lasting',
    async intercept(call, next) {
      await before(call.command.name);
      if (call.command.name !== 'KvPrewrite') return next(call);
      return next({ ...call, request: { ...(call.request as kvrpcpb.PrewriteRequest), lockTtl: 120_000n } });
    },
  };
}

const untilLocked = (client: TikvClient, prefix: string): Promise<void> =>
  until(`${prefix} is locked`, async () => (await client.txn.locks({ prefix })).length > 0);

it.each(['v1', 'v2'] as const)(
  'a commit leaves a deadlock with a pessimistic transaction under API %s',
  async (apiVersion) => {
    const cluster = await clusterUnderTest({ apiVersion });
    const [a, b] = [cluster.key('a'), cluster.key('b')];
    const other = await cluster.connect();
    await cluster.split(other, b);
    const pessimistic = await other.begin({ mode: 'pessimistic' });
    await pessimistic.lockKeys([b]);
    let locking: Promise<unknown> | undefined;
    const closeCycle = async (): Promise<void> => {
      await untilLocked(other, a);
      locking ??= pessimistic.lockKeys([a]);
      await until('the lock call waits', async () => (await other.admin.lockWaits()).length > 0);
    };
    const interceptors = [lasting((command) => (command === 'KvCheckTxnStatus' ? closeCycle() : undefined))];
    const txn = await (await cluster.connect({}, { interceptors })).begin();
    for (const key of [a, b]) txn.put(key, 'optimistic');
    await expect(txn.commit()).rejects.toMatchObject({ code: 'KEY_WRITE_CONFLICT' });
    await locking;
    await pessimistic.commit();
  },
);

it('a serializable count commits beside the lock of an update', async () => {
  const cluster = await clusterUnderTest();
  const row = cluster.key('row/1');
  const client = await cluster.connect();
  await client.runTransaction(async (txn) => txn.put(row, 'old'));
  const report = await client.begin({ isolation: 'serializable' });
  report.put(cluster.key('total'), String(await report.prefix(cluster.key('row/')).count()));
  let reported: Promise<void> | undefined;
  const commitReport = (): Promise<void> => (reported ??= report.commit().then(() => undefined));
  const interceptors = [lasting((command) => (command === 'KvCommit' ? commitReport() : undefined))];
  const updater = await cluster.connect({ txn: { isolation: 'serializable' } }, { interceptors });
  await updater.runTransaction((txn) => txn.get(cluster.key('settings')).then(() => txn.put(row, 'new')));
  expect(report.state).toBe('committed');
});
