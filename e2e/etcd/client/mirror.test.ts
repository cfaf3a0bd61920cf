import { ClosedError, json, operation, text } from '@tikv-client/etcd-client';
import type { EtcdClient, MirrorChange } from '@tikv-client/etcd-client';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { EtcdUnderTest } from './etcd-under-test.js';
import { startEtcd } from './start-etcd.js';
import { until } from './until.js';

let etcd: EtcdUnderTest;
let reader: EtcdClient;
let writer: EtcdClient;
beforeAll(async () => {
  etcd = await startEtcd();
  [reader, writer] = [etcd.client({}, 'reader'), etcd.client()];
});
afterAll(() => etcd.close());

/** A test whose whole body runs on the cluster's clock. */
const inTime = (body: () => Promise<void>) => () => etcd.run(body());

test(
  'a mirror applies a transaction as one update, and sets aside what its codec rejects',
  inTime(async () => {
    await writer.put('app/a/x', '1');
    await writer.put('app/a/y', '2');
    const mirror = await reader.namespace('app/').mirror('a/', json<number>());
    expect([Object.fromEntries(mirror), mirror.isCurrent]).toEqual([{ x: 1, y: 2 }, true]);
    const updates: (readonly MirrorChange<number>[])[] = [];
    mirror.onChange((changes) => updates.push(changes));
    const success = [operation.delete('app/a/x'), operation.put('app/a/y', '{'), operation.put('app/a/z', '3')];
    const { revision } = await writer.txn({ success });
    await until(etcd.clock, () => mirror.revision >= revision);
    expect(updates).toMatchObject([
      [
        { type: 'delete', key: 'x', previous: 1 },
        { type: 'invalid', key: 'y', previous: 2, error: { name: 'DecodeError' } },
        { type: 'put', key: 'z', value: 3, previous: undefined },
      ],
    ]);
    expect([[...mirror], [...mirror.invalid.keys()]]).toEqual([[['z', 3]], ['y']]);
    await writer.put('app/a/y', '4');
    await until(etcd.clock, () => mirror.get('y') === 4);
    expect(mirror.invalid.size).toBe(0);
    mirror.close();
    expect(mirror).toMatchObject({ size: 2, isCurrent: false, error: { name: 'ClosedError' } });
  }),
);

test(
  'after an outage and a compaction, a mirror reports exactly the differences',
  inTime(async () => {
    for (const key of ['b/same', 'b/changed', 'b/deleted']) await writer.put(key, 'old');
    const mirror = await reader.mirror('b/', text());
    const changes: string[] = [];
    const statuses: boolean[] = [];
    mirror.onChange((update) => changes.push(...update.map(({ type, key }) => `${type} ${key}`)));
    mirror.onStatusChange((isCurrent) => statuses.push(isCurrent));
    etcd.cutOff({ host: 'reader' });
    etcd.breakConnections('reader');
    await until(etcd.clock, () => !mirror.isCurrent);
    await writer.delete('b/deleted');
    await writer.compact((await writer.put('b/changed', 'new')).revision);
    expect(mirror).toMatchObject({ size: 3, isCurrent: false, error: { kind: 'unavailable' } });
    etcd.heal();
    await until(etcd.clock, () => mirror.isCurrent);
    expect(Object.fromEntries(mirror)).toEqual({ same: 'old', changed: 'new' });
    expect(changes).toEqual(['delete deleted', 'put changed']);
    expect([statuses[0], statuses.at(-1)]).toEqual([false, true]);
    mirror.close();
  }),
);

test(
  'a mirror over its size limit keeps its last revision, and recovers when the keys fit again',
  inTime(async () => {
    const maxBytes = 5_000;
    await writer.put('c/small', 'v');
    const mirror = await reader.mirror('c/', text(), { maxBytes });
    await writer.txn({ success: [operation.put('c/small', 'w'), operation.put('c/large', 'v'.repeat(maxBytes))] });
    await until(etcd.clock, () => !mirror.isCurrent);
    expect([mirror.error, [...mirror]]).toMatchObject([{ kind: 'mirrorTooLarge' }, [['small', 'v']]]);
    await expect(reader.mirror('c/', text(), { maxBytes })).rejects.toMatchObject({ kind: 'mirrorTooLarge' });
    await writer.delete('c/large');
    await until(etcd.clock, () => mirror.isCurrent);
    expect([mirror.error, [...mirror]]).toEqual([undefined, [['small', 'w']]]);
    mirror.close();
  }),
);

test(
  'a mirror stops when its signal aborts or its client is closed',
  inTime(async () => {
    const client = etcd.client();
    const controller = new AbortController();
    const [aborted, closed] = [
      await client.mirror('d/', text(), { signal: controller.signal }),
      await client.mirror('d/', text()),
    ];
    controller.abort('no longer needed');
    expect([aborted.isCurrent, aborted.error, closed.isCurrent]).toEqual([false, 'no longer needed', true]);
    client.close();
    expect(closed).toMatchObject({ isCurrent: false, error: { name: 'ClosedError' } });
  }),
);

test(
  'when a status listener closes the mirror, that is the last status that the other listeners receive',
  inTime(async () => {
    const mirror = await reader.mirror('e/', text());
    const statuses: boolean[] = [];
    mirror.onStatusChange((isCurrent) => isCurrent && mirror.close());
    mirror.onStatusChange((isCurrent) => statuses.push(isCurrent));
    etcd.breakConnections('reader');
    await until(etcd.clock, () => mirror.error instanceof ClosedError);
    expect(statuses.at(-1)).toBe(false);
  }),
);

test(
  'a write during the listing is reported once',
  inTime(async () => {
    let beforeRange: (() => Promise<unknown>) | undefined;
    const client = etcd.client({}, 'lister', (inner) => ({
      open(address, options) {
        const channel = inner.open(address, options);
        const unary = channel.unary.bind(channel);
        channel.unary = (...args) => {
          if (beforeRange === undefined) return unary(...args);
          void beforeRange().then(() => unary(...args));
          beforeRange = undefined;
          return () => {};
        };
        return channel;
      },
    }));
    const mirror = await client.mirror('f/', text());
    const seen: unknown[] = [];
    mirror.onChange((changes) => seen.push(...changes.map(({ key }) => mirror.get(key))));
    beforeRange = () => writer.put('f/k', 'first').then(() => writer.put('f/k', 'second'));
    etcd.breakConnections('lister');
    await until(etcd.clock, () => seen.length > 0);
    await writer.put('f/k', 'third');
    await until(etcd.clock, () => mirror.get('k') === 'third');
    expect(seen).toEqual(['second', 'third']);
    client.close();
  }),
);

test(
  'overwritten values do not count against the size limit of a mirror',
  inTime(async () => {
    const mirror = await reader.mirror('g/', text(), { maxBytes: 2_000 });
    const errors: unknown[] = [];
    mirror.onStatusChange((_, error) => errors.push(error));
    for (const value of ['1', '2', '3']) await writer.put('g/k', value);
    await until(etcd.clock, () => mirror.get('k') === '3');
    expect(errors).toEqual([]);
    mirror.close();
  }),
);
