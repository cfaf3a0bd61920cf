import type { EtcdClient } from '@tikv-client/etcd-client';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import type { EtcdUnderTest } from './etcd-under-test.js';
import { startEtcd } from './start-etcd.js';

let etcd: EtcdUnderTest;
let other: EtcdClient;
let leaver: EtcdClient;
beforeEach(async () => {
  etcd = await startEtcd(1);
  [other, leaver] = [etcd.client({}, 'other'), etcd.client({}, 'leaver')];
  await etcd.run(other.lock('job', { ttlSeconds: 600 }));
});
afterEach(() => etcd.close());

const queueLength = async (): Promise<bigint> => (await other.range({ prefix: 'job/' })).count;
async function untilQueued(): Promise<void> {
  while ((await queueLength()) < 2n) await etcd.clock.sleep(10);
}
/** Closes the client as soon as the call has settled, as a program's `finally` does. */
const thenClose = <T>(call: Promise<T>): Promise<T> => etcd.run(call.finally(() => leaver.close()));
async function expectOnlyTheHolder(): Promise<void> {
  expect(await etcd.run(queueLength())).toBe(1n);
  expect(await etcd.run(other.leases.list())).toHaveLength(1);
}

describe.each(['lock', 'campaign'] as const)('%s leaves no claim behind', (method) => {
  const claim = (options: { timeoutMs?: number; signal?: AbortSignal } = {}): Promise<unknown> =>
    method === 'lock' ? leaver.lock('job', options) : leaver.campaign('job', 'me', options);

  test('if the client is closed right after a timeout', async () => {
    await expect(thenClose(claim({ timeoutMs: 1_000 }))).rejects.toMatchObject({ code: 'DEADLINE_EXCEEDED' });
    await expectOnlyTheHolder();
  });

  test('if the client is closed right after an abort', async () => {
    const stop = new AbortController();
    const waiting = claim({ signal: stop.signal });
    await etcd.run(untilQueued());
    stop.abort(new Error('stopped'));
    await expect(thenClose(waiting)).rejects.toThrow('stopped');
    await expectOnlyTheHolder();
  });

  test('if the client is drained while it waits', async () => {
    const waiting = claim().catch((error: unknown) => error);
    await etcd.run(untilQueued());
    await etcd.run(leaver.close({ drainMs: 5_000 }));
    expect(await waiting).toMatchObject({ code: 'CLOSED' });
    await expectOnlyTheHolder();
  });
});

test('a tryLock that fails leaves no lease if the client is closed right after it', async () => {
  expect(await thenClose(leaver.tryLock('job'))).toBeUndefined();
  await expectOnlyTheHolder();
});

test('a lock whose release has failed is released by its disposal, before the client is closed', async () => {
  const lock = await etcd.run(leaver.lock('second'));
  await expect(lock.unlock({ signal: AbortSignal.abort(new Error('no time')) })).rejects.toThrow('no time');
  await thenClose(Promise.resolve(lock[Symbol.asyncDispose]()));
  await expectOnlyTheHolder();
});
