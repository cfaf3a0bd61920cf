import { ClientClosedError, EtcdError, GRPCUnavailableError } from '@tikv-client/etcd3';
import type { IKeyValue, IWatchResponse } from '@tikv-client/etcd3';
import { expect, test } from 'vitest';
import { collect, useSimulatedCluster } from './simulated.js';

const { etcd, connect, run, pass, until, warnings } = useSimulatedCluster();
const values = (kvs: IKeyValue[]): string[] => kvs.map(({ value }) => value.toString());

test('a watcher delivers the changes made during an outage once and in order', async () => {
  const [client, other] = [connect(), connect('other')];
  const watcher = await run(client.namespace('a/').watch().prefix('').create());
  const [puts, outages, connections] = [
    collect<IKeyValue>(watcher, 'put'),
    collect(watcher, 'disconnected'),
    collect(watcher, 'connected'),
  ];
  await run(other.put('a/k').value(1));
  await until(() => puts.length === 1);
  etcd().cutOff({ host: 'client' });
  await until(() => outages.length === 1);
  expect(outages[0]).toBeInstanceOf(GRPCUnavailableError);
  expect(watcher.id).toBeNull();
  await run(other.put('a/k').value(2));
  const { header } = await run(other.put('a/k').value(3));
  etcd().heal();
  await until(() => puts.length === 3);
  expect(values(puts)).toEqual(['1', '2', '3']);
  expect(puts[0]?.key).toEqual(Buffer.from('k'));
  expect(connections).toHaveLength(1);
  expect(watcher.lastRevision()).toBe(String(Number(header.revision) + 1));
});

test('a watcher emits an error if changes that it has missed were compacted', async () => {
  const other = connect('other');
  const watcher = await run(connect().watch().key('k').create());
  const [puts, errors, outages] = [
    collect(watcher, 'put'),
    collect(watcher, 'error'),
    collect(watcher, 'disconnected'),
  ];
  etcd().cutOff({ host: 'client' });
  await until(() => outages.length === 1);
  await run(other.put('k').value(1));
  await run(other.kv.compact({ revision: (await run(other.put('k').value(2))).header.revision }));
  etcd().heal();
  await until(() => errors.length === 1);
  expect(errors[0]).toBeInstanceOf(EtcdError);
  expect((errors[0] as Error).message).toContain('compacted');
  expect(puts).toEqual([]);
  expect(warnings('no more events')).toEqual([]);
});

test('an observer that fails without an error listener gives a warning', async () => {
  const client = connect();
  await run(client.election('e').observe());
  await run(client.put('election/e/without-lease'));
  await until(() => warnings('"election/e/" delivers no more events').length === 1);
});

test('a progress notification advances the revision without a data event', async () => {
  const client = connect();
  const watcher = await run(client.watch().key('k').create());
  const batches = collect(watcher, 'data');
  const { header } = await run(client.put('unwatched'));
  await until(() => Number(watcher.lastRevision()) > Number(header.revision));
  expect(batches).toEqual([]);
});

test('create leaves no error listener that would hide a later failure', async () => {
  expect((await run(connect().watch().key('k').create())).listenerCount('error')).toBe(0);
});

test("a batch's header has the revision of its last event, also while the watcher catches up", async () => {
  const client = connect();
  const { header } = await run(client.put('k').value(1));
  await run(client.put('unwatched').value(2));
  const batches = collect<IWatchResponse>(client.watch().key('k').startRevision(header.revision).watcher(), 'data');
  await until(() => batches.length > 0);
  expect(batches[0]?.header.revision).toBe(header.revision);
});

test.each([
  [['put'], ['Put']],
  [['delete'], ['Delete']],
  [
    ['put', 'delete'],
    ['Put', 'Delete'],
  ],
] as const)('only(%j) delivers %j', async (only, types) => {
  const client = connect();
  const batches = collect<IWatchResponse>(
    await run(
      client
        .watch()
        .key('k')
        .only(...only)
        .create(),
    ),
    'data',
  );
  await run(client.put('k'));
  await run(client.delete().key('k'));
  await pass(1_000);
  expect(batches.flatMap(({ events }) => events.map(({ type }) => type))).toEqual(types);
});

test('a watcher that starts during an outage reports it, and connects afterwards', async () => {
  etcd().cutOff({});
  const watcher = connect().watch().key('k').watcher();
  const [outages, connections] = [collect(watcher, 'disconnected'), collect(watcher, 'connected')];
  await until(() => outages.length === 2);
  etcd().heal();
  await until(() => connections.length === 1);
});

test('cancel stops a batch that is being delivered, and ends the watcher once', async () => {
  const client = connect();
  const watcher = await run(client.watch().prefix('k').create());
  const [puts, ends] = [collect(watcher, 'put'), collect(watcher, 'end')];
  watcher.on('put', () => void watcher.cancel());
  await run(client.if('k', 'Version', '==', 0).then(client.put('k1'), client.put('k2')).commit());
  await pass(1_000);
  await watcher.cancel();
  expect([puts.length, ends.length]).toEqual([1, 1]);
});

test('closing the client ends its watchers without an error, also one that is being created', async () => {
  const client = connect();
  const ends = collect(await run(client.watch().key('k').create()), 'end');
  const pending = client.watch().key('k').create();
  client.close();
  expect((await run(pending)).id).toBeNull();
  await expect(client.watch().key('k').create()).rejects.toBeInstanceOf(ClientClosedError);
  await until(() => ends.length === 1);
});
