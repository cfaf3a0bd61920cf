import { kvMethods, maintenanceMethods } from '@tikv-client/etcd-proto';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { bytes, ServedCluster } from './clients.js';

// After a burst of writes, followers must show the latest state without delay.

let served: ServedCluster;
beforeEach(async () => {
  served = await ServedCluster.start({ members: 3 });
  await served.run(served.cluster.transferLeader('etcd-1'));
  await served.clock.advance(2_000);
});
afterEach(() => served.close());

/** Writes through the leader once per millisecond. Returns the last revision. */
async function burst(): Promise<bigint> {
  let revision = 0n;
  for (let at = 1; at <= 100; at += 1) {
    await served.clock.advance(1);
    revision = (await served.run(served.put(0, 'key', String(at)))).header!.revision;
  }
  await served.clock.settle();
  return revision;
}

const read = { key: bytes('key'), serializable: true };

test.each([
  ['a serializable read', (member: number) => served.call(member, kvMethods.Range, read)],
  [
    'a serializable transaction',
    (member: number) =>
      served.call(member, kvMethods.Txn, { success: [{ request: { $case: 'requestRange', requestRange: read } }] }),
  ],
  ['the status', (member: number) => served.call(member, maintenanceMethods.Status, {})],
])('%s of a follower reflects the last write', async (_name, request) => {
  const revision = await burst();
  for (const member of [1, 2]) {
    const { header } = await served.run<{ readonly header?: { readonly revision: bigint } | undefined }>(
      request(member),
    );
    expect(header?.revision).toBe(revision);
  }
});

test('a watch that starts after a burst gets none of its events', async () => {
  await burst();
  const events: string[] = [];
  for (const member of [1, 2]) await served.watch(member, 'key', (event) => events.push(event));
  await served.clock.advance(200);
  expect(events).toEqual([]);
});

test('watchers get each write of a burst immediately, even after a long idle period', async () => {
  let events = 0;
  await served.watch(1, 'key', () => (events += 1));
  await served.clock.advance(5_000);
  await burst();
  expect(events).toBe(100);
});

test('watchers immediately get a write that follows a burst of no-op writes', async () => {
  let events = 0;
  for (const member of [1, 2]) await served.watch(member, 'key', () => (events += 1));
  await served.clock.advance(5_000);
  for (let at = 0; at < 100; at += 1) {
    await served.clock.advance(1);
    await served.run(served.delete(0, 'absent'));
  }
  await served.run(served.put(0, 'key', 'value'));
  await served.clock.settle();
  expect(events).toBe(2);
});
