import { execFile } from 'node:child_process';
import { once } from 'node:events';
import type { EventEmitter } from 'node:events';
import { fileURLToPath } from 'node:url';
import { inspect, promisify } from 'node:util';
import * as ours from '@tikv-client/etcd3';
import { createEtcdCluster } from '@tikv-client/etcd-raft';
import type { EtcdCluster } from '@tikv-client/etcd-raft';
import { systemClock } from '@tikv-client/runtime';
import * as original from 'etcd3';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { until } from '../etcd/client/until.js';

const theirs = original as unknown as typeof ours;
let cluster: EtcdCluster;
let clients: ours.Etcd3[];
beforeEach(async () => {
  cluster = await createEtcdCluster({ members: 1, services: { bcryptCost: 4 } });
  clients = [];
});
afterEach(() => {
  for (const client of clients) client.close();
  return cluster.close();
});

function connect(api: typeof ours, options: Partial<ours.IOptions> = {}): ours.Etcd3 {
  // grpc-js would send loopback traffic to a proxy that the environment names.
  const grpcOptions = { 'grpc.enable_http_proxy': 0 };
  clients.push(new api.Etcd3({ hosts: [...cluster.endpoints], grpcOptions, ...options }));
  return clients.at(-1) as ours.Etcd3;
}

/** Replaces each decimal string, because revisions and IDs differ between two runs. */
function shapeOf(value: unknown): unknown {
  if (typeof value === 'string') return /^-?\d{1,20}$/.test(value) ? 'decimal' : value;
  if (Array.isArray(value)) return value.map(shapeOf);
  if (typeof value !== 'object' || value === null || Buffer.isBuffer(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([name, field]) => [name, shapeOf(field)]));
}

const failure = (call: PromiseLike<unknown>) =>
  call.then(undefined, (error: Error) => [error.constructor.name, error.message]);

describe('the package and etcd3', () => {
  test('export the same names', () => {
    const names = (api: object) =>
      Object.keys(api).filter((name) => !['default', '__esModule', 'module.exports'].includes(name));
    // `Isolation` is a `const enum` in etcd3.
    expect(names(ours).sort()).toEqual([...new Set([...names(theirs), 'Isolation'])].sort());
    const tables = Object.entries(theirs).filter(([name, value]) => typeof value === 'object' && name !== 'Services');
    expect({ ...ours }).toMatchObject(Object.fromEntries(tables.filter(([name]) => names(ours).includes(name))));
  });

  test('send the same reads and writes of a software transaction to a mock', async () => {
    const record = async (api: typeof ours) => {
      const client = connect(api);
      const calls: unknown[] = [];
      const exec = async <T>(_service: string, method: string, { key, compare, success }: Record<string, unknown>) => {
        calls.push([method, key, compare, success]);
        const kvs = [{ value: Buffer.from('4'), mod_revision: '7' }];
        return { kvs, header: { revision: '9' }, succeeded: calls.length > 2 } as T;
      };
      client.mock({ exec });
      const result = await client.stm({ isolation: ours.Isolation.Serializable }).transact(async (tx) => {
        await tx.put('a').value(Number(await tx.get('a')) + 1);
        await tx.delete().prefix('b');
        return [await tx.get('a'), await tx.get('b1')];
      });
      return { result, calls };
    };
    expect(await record(ours)).toEqual({ ...(await record(theirs)), result: ['5', null] });
  });

  test('return the same responses to reads of the same data', async () => {
    const writer = connect(ours);
    const lease = writer.lease(600, { autoKeepAlive: false });
    await lease.put('n/a').value('{"x":1}');
    for (const value of [7, 8]) await writer.put('n/b').value(value);
    await writer.put('n/c').value(Buffer.of(0xff));
    await (await writer.role('r').create()).grant({ permission: 'Readwrite', range: writer.range({ prefix: 'n/' }) });
    const read = (client: ours.Etcd3) => {
      const n = client.namespace('n/');
      return Promise.all([
        n.get('a').exec(),
        n.get('a').json(),
        n.get('b').revision(3).number(),
        n.get('c').string('hex'),
        n.get('none').exec(),
        n.get('none').json(),
        n.get('none').exists(),
        n.getAll().exec(),
        n.getAll().count(),
        n.getAll().buffers(),
        n.getAll().sort('Mod', 'Descend').limit(2).exec(),
        n.getAll().inRange({ start: 'b', end: 'c' }).numbers(),
        n.getAll().minModRevision(3).maxCreateRevision('3').keys(),
        n.if('b', 'Value', '==', 8).and('b', 'Version', '>', '1').then(n.get('a'), n.getAll()).commit(),
        n
          .if('a', 'Lease', '==', 0)
          .else({ request_txn: { success: [{ request_range: { key: Buffer.from('n/b') } }] } })
          .commit(),
        client.leaseClient.leaseLeases(),
        client.cluster.memberList({}),
        client.maintenance.alarm({ action: 'Get' }),
        client.auth.roleGet({ role: 'r' }),
        client.auth.authStatus(),
        failure(n.get('a').revision(999)),
        failure(n.put('a').lease(5)),
        failure(client.put('')),
        failure(client.role('r').create()),
        failure(client.user('none').delete()),
      ]);
    };
    expect(await read(connect(ours))).toStrictEqual(await read(connect(theirs)));
  });

  test('return responses and events of the same shape for writes', async () => {
    const write = async (client: ours.Etcd3) => {
      const n = client.namespace('n/');
      const watcher = await n.watch().key('k').withPreviousKV().create();
      const batches: ours.IWatchResponse[] = [];
      watcher.on('data', (batch) => batches.push(batch));
      const lease = n.lease(600, { autoKeepAlive: false });
      const results = [
        await n.put('k').value('a').getPrevious(),
        await lease.put('k').value('b').getPrevious(),
        await n.put('k').ignoreLease().touch(),
        await lease.keepaliveOnce(),
        await client.leaseClient.leaseTimeToLive({ ID: await lease.grant(), keys: true }),
        await n.if('k', 'Create', '>', 0).then(n.put('j').value('c'), n.delete().key('k')).commit(),
        await n.delete().all().getPrevious(),
        await n.delete().key('k'),
      ];
      await until(systemClock, () => batches.flatMap(({ events }) => events).length === 4);
      await watcher.cancel();
      return shapeOf([results, batches.flatMap(({ events }) => events), { ...batches[0], events: [] }]);
    };
    expect(await write(connect(ours))).toStrictEqual(await write(connect(theirs)));
  });

  const orders = [
    ['etcd3', theirs, ours],
    ['the package', ours, theirs],
  ] as const;

  test.each(orders)('exclude each other from a lock that %s holds', async (_name, first, second) => {
    const lockOf = (api: typeof ours) => connect(api).namespace('n/').lock('l');
    const held = await lockOf(first).acquire();
    await expect(lockOf(second).acquire()).rejects.toBeInstanceOf(second.EtcdLockFailedError);
    await held.release();
    expect(await lockOf(second).do(() => 'done')).toBe('done');
  });

  test.each(orders)('share an election that %s leads first', async (_name, first, second) => {
    const electionOf = (api: typeof ours) => connect(api).namespace('n/').election('e');
    const leader = await electionOf(first).campaign('first').wait();
    const election = electionOf(second);
    const next = election.campaign('second');
    const elected = next.wait().then(() => election.leader());
    const [key, reader] = [await next.getCampaignKey(), connect(ours)];
    expect(key).toMatch(/^n\/election\/e\/\d+$/);
    await until(systemClock, () => reader.get(key).exists());
    expect(await election.leader()).toBe('first');
    await leader.resign();
    expect(await elected).toBe('second');
    await next.resign();
  });
});

test('a user authenticates, and is limited to its permissions', async () => {
  const admin = connect(ours);
  await (await admin.user('root').create('secret')).addRole('root');
  const role = await (await admin.role('r').create()).grant({ permission: 'Readwrite', key: 'mine' });
  await role.addUser(await admin.user('ada').create('hunter2'));
  await admin.auth.authEnable();
  const ada = connect(ours, { auth: { username: 'ada', password: 'hunter2' } });
  await ada.put('mine');
  await expect(ada.put('other').exec()).rejects.toBeInstanceOf(ours.EtcdPermissionDeniedError);
  await expect(ada.watch().key('other').create()).rejects.toBeInstanceOf(ours.EtcdPermissionDeniedError);
  expect(inspect(ada, { depth: null })).not.toContain('hunter2');
  const wrong = connect(ours, { auth: { username: 'ada', password: 'wrong' } });
  await expect(wrong.get('mine').exec()).rejects.toBeInstanceOf(ours.EtcdAuthenticationFailedError);
  const late = connect(ours, {
    auth: { username: 'ada', password: 'hunter2', callOptions: { deadline: new Date(0) } },
  });
  await expect(late.get('mine').exec()).rejects.toBeInstanceOf(ours.GRPCDeadlineExceededError);
  const root = connect(ours, { auth: { username: 'root', password: 'secret' } });
  await root.user('ada').removeRole('r');
  await expect(ada.get('mine').exec()).rejects.toBeInstanceOf(ours.EtcdPermissionDeniedError);
});

// Over a socket, the confirmation of a watch and its first events can arrive in one read.
test('replayed events reach a listener that is added some promise jobs after create', async () => {
  const client = connect(ours);
  const { header } = await client.put('k').value('first');
  const watcher = await client.watch().key('k').startRevision(header.revision).create();
  for (let job = 0; job < 100; job += 1) await Promise.resolve();
  const [[first]] = await Promise.all([once(watcher, 'put'), client.put('k').value('second')]);
  expect(first).toMatchObject({ value: Buffer.from('first') });
});

test('the raw streams deliver a snapshot and renewals', async () => {
  const client = connect(ours);
  const chunks: ours.ISnapshotResponse[] = [];
  const snapshot = (await client.maintenance.snapshot()).on('data', (chunk) => chunks.push(chunk));
  await once(snapshot as unknown as EventEmitter, 'end');
  expect(chunks.findIndex(({ remaining_bytes }) => remaining_bytes === '0')).toBe(chunks.length - 1);
  expect(Buffer.concat(chunks.map(({ blob }) => blob)).length % 512).toBe(32);

  const { ID } = await client.leaseClient.leaseGrant({ TTL: 600 });
  const ttls: string[] = [];
  const renewals = (await client.leaseClient.leaseKeepAlive()).on('data', ({ TTL }) => ttls.push(TTL));
  for (const id of [ID, 5]) renewals.write({ ID: id });
  renewals.end();
  await once(renewals as unknown as EventEmitter, 'end');
  expect(ttls).toEqual(['600', '0']);
});

test('a subclass can use the names of private members of etcd3', async () => {
  class Store extends ours.Etcd3 {
    override readonly options = { hosts: 'unused' };
    readonly watchManager = 'mine';
  }
  const store = new Store({ hosts: [...cluster.endpoints] });
  clients.push(store);
  expect(await store.get('k')).toBeNull();
});

test('require and import of the built package return the same classes', async () => {
  const program = `import('@tikv-client/etcd3').then((imported) => {
    const required = Object.entries(require('@tikv-client/etcd3'));
    console.log(required.length > 0 && required.every(([name, value]) => imported[name] === value));
  });`;
  const cwd = fileURLToPath(new URL('.', import.meta.url));
  expect((await promisify(execFile)(process.execPath, ['-e', program], { cwd })).stdout.trim()).toBe('true');
});
