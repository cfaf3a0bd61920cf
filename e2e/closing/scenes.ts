import { encodeBytes } from '@tikv-client/codec';
import { createEmbeddedCluster } from '@tikv-client/embedded-tikv';
import { createEtcdClient } from '@tikv-client/etcd-client';
import type { EtcdClient } from '@tikv-client/etcd-client';
import { createEtcdCluster } from '@tikv-client/etcd-raft';
import { createEtcdFrontEnd } from '@tikv-client/etcd-tikv';
import type { Clock, Random } from '@tikv-client/runtime';
import type { MemoryNetwork } from '@tikv-client/transport';
import { createTikvClient } from 'tikv-client';
import type { TikvClient } from 'tikv-client';

export interface Surroundings {
  readonly network: MemoryNetwork;
  readonly random: Random;
  /** Returns the clock of the named part. */
  readonly clockOf: (part: string) => Clock;
}

/** Servers and a client. */
export interface Scene {
  /** The function that closes each part, clients first. */
  readonly parts: Readonly<Record<string, () => unknown>>;
  /** Starts concurrent calls and streams. They all succeed if nothing is closed. */
  readonly work: () => Promise<unknown>[];
}

async function drain(items: AsyncIterable<unknown>): Promise<void> {
  for await (const _item of items);
}

async function first(items: AsyncIterable<unknown>): Promise<void> {
  for await (const _item of items) break;
}

function tikvWork(client: TikvClient): Promise<unknown>[] {
  const increment = (): Promise<void> =>
    client.runTransaction(
      async (txn) => {
        await txn.getForUpdate('counter');
        txn.put('counter', '1');
        txn.put('zebra', '1');
      },
      { mode: 'pessimistic' },
    );
  const watch = async (): Promise<void> => {
    const feed = await client.txn.watch({ prefix: 'jobs/' }, { protect: { id: 'sweep' } });
    await client.runTransaction(async (txn) => txn.put('jobs/1', 'done'));
    await first(feed);
  };
  const collect = async (): Promise<void> => {
    await client.startGarbageCollector();
  };
  return [
    increment(),
    increment(),
    watch(),
    collect(),
    client.snapshot().then((snapshot) => drain(snapshot.scanIterator({}))),
    client.pd.getAllStores(),
    client.health(),
  ];
}

function etcdWork(client: EtcdClient): Promise<unknown>[] {
  const watch = async (): Promise<void> => {
    const changes = await client.watch({ prefix: 'jobs/' });
    const lease = await client.leases.grant(5);
    await client.put('jobs/1', 'done', { lease: lease.id });
    await first(changes);
  };
  const lock = async (): Promise<void> => (await client.lock('lock')).unlock();
  const compact = async (): Promise<void> => {
    await client.put('key', '1');
    await client.compact((await client.put('key', '2')).revision, { physical: true });
  };
  return [
    watch(),
    lock(),
    lock(),
    client.put('other', '1').then(() => drain(client.scan({ prefix: 'other' }))),
    client.mirror('jobs/', { decode: (value) => value }),
    client
      .campaign('election', 'me')
      .then(() => first(client.observeLeader('election')))
      .then(compact),
    client.members.list(),
  ];
}

function etcdClient(endpoints: string[], { network, random, clockOf }: Surroundings): EtcdClient {
  const deps = { clock: clockOf('client'), random, transport: network.from('client') };
  return createEtcdClient({ endpoints }, deps);
}

export async function tikvScene({ network, random, clockOf }: Surroundings): Promise<Scene> {
  const cluster = await createEmbeddedCluster({}, { clock: clockOf('cluster'), random, listener: network });
  const deps = { clock: clockOf('client'), random, transport: network.from('client') };
  const client = await createTikvClient({ pd: cluster.pdEndpoints }, deps);
  return {
    parts: { client: () => client.close(), cluster: () => cluster.close() },
    work: () => [...tikvWork(client), cluster.splitRegion(encodeBytes(Buffer.from('m')))],
  };
}

export async function etcdRaftScene(surroundings: Surroundings): Promise<Scene> {
  const { network, random, clockOf } = surroundings;
  const cluster = await createEtcdCluster({ members: 3 }, { clock: clockOf('cluster'), random, transport: network });
  const client = etcdClient(cluster.endpoints, surroundings);
  return {
    parts: {
      client: () => client.close(),
      cluster: () => cluster.close(),
      // Unlike `cluster.close`, this hands over leadership and waits for calls.
      members: () =>
        Promise.all(cluster.members.filter(({ isRunning }) => isRunning).map(({ name }) => cluster.stopMember(name))),
    },
    work: () => etcdWork(client),
  };
}

export async function etcdTikvScene(surroundings: Surroundings): Promise<Scene> {
  const { network, random, clockOf } = surroundings;
  const cluster = await createEmbeddedCluster({}, { clock: clockOf('cluster'), random, listener: network });
  const start = async (name: string) => {
    const transport = network.from(name);
    const frontEnd = await createEtcdFrontEnd(
      { tikv: { pd: cluster.pdEndpoints }, name, clientAddresses: [`${name}:2379`], peerAddresses: [`${name}:2380`] },
      { clock: clockOf(name), random, clients: network, peers: { transport, listener: network }, tikv: { transport } },
    );
    await frontEnd.ready();
    return frontEnd;
  };
  const [sequencer, follower] = [await start('sequencer'), await start('follower')];
  const client = etcdClient(['follower:2379', 'sequencer:2379'], surroundings);
  return {
    parts: {
      client: () => client.close(),
      follower: () => follower.close(),
      sequencer: () => sequencer.close(),
      cluster: () => cluster.close(),
    },
    work: () => etcdWork(client),
  };
}
