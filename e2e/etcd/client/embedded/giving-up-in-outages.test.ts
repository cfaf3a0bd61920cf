import { expect, onTestFinished, test } from 'vitest';
import { EmbeddedEtcd } from '../embedded-etcd.js';

/** Queues a waiter behind a holder. `giveUp` aborts the waiter, and returns how long it took to reject. */
async function setUp() {
  const etcd = await EmbeddedEtcd.start({ members: 3, withUsers: false });
  onTestFinished(() => etcd.close());
  const [other, leaver] = [etcd.client({}, 'other'), etcd.client({}, 'leaver')];
  await etcd.run(other.lock('job', { ttlSeconds: 600 }));
  const stop = new AbortController();
  const waiting = leaver.lock('job', { ttlSeconds: 600, signal: stop.signal });
  await etcd.run(etcd.clock.sleep(500));
  const giveUp = async (): Promise<number> => {
    const startedAt = etcd.clock.monotonic();
    stop.abort(new Error('stopped'));
    await expect(etcd.run(waiting)).rejects.toThrow('stopped');
    return etcd.clock.monotonic() - startedAt;
  };
  const queueLength = async (): Promise<bigint> => (await etcd.run(other.range({ prefix: 'job/' }))).count;
  expect(await queueLength()).toBe(2n);
  return { etcd, leaver, giveUp, queueLength };
}

test('a waiter that gives up waits one second for an unreachable cluster, and leaves the queue when it is back', async () => {
  const { etcd, giveUp, queueLength } = await setUp();
  etcd.cutOff({ host: 'leaver' });
  expect(await giveUp()).toBeCloseTo(1_000);
  etcd.breakConnections('leaver');
  await etcd.run(etcd.clock.sleep(2_000));
  etcd.heal();
  await etcd.run(etcd.clock.sleep(2_000));
  expect(await queueLength()).toBe(1n);
});

test('a waiter whose member hangs leaves the queue through another member before it rejects', async () => {
  const { etcd, leaver, giveUp, queueLength } = await setUp();
  etcd.cutOff({ host: 'leaver', members: etcd.cluster.endpoints.slice(0, 1) });
  expect(await giveUp()).toBeLessThan(1_000);
  leaver.close();
  expect(await queueLength()).toBe(1n);
});
