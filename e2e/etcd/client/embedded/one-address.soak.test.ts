import type { EtcdClient, EtcdClientOptions } from '@tikv-client/etcd-client';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { Balancer } from '../../../simulation/etcd/balancer.js';
import { EmbeddedEtcd } from '../embedded-etcd.js';

let etcd: EmbeddedEtcd;
/** A client that connects directly to the leader. */
let direct: EtcdClient;
/** The follower that gets the first connection through the balancer. */
let first: { readonly name: string; readonly endpoint: string };
beforeEach(async () => {
  etcd = await EmbeddedEtcd.start({ members: 3, withUsers: false });
  first = etcd.cluster.members.find(({ isLeader }) => !isLeader)!;
  direct = etcd.client({ endpoints: etcd.cluster.leader!.endpoint }, 'direct');
  await run(direct.put('a', '1'));
});
afterEach(() => etcd.close());
const run = <T>(work: Promise<T>): Promise<T> => etcd.run(work);
const sleep = (ms: number): Promise<void> => run(etcd.clock.sleep(ms));

/** Connects a client through a balancer, whose first `repeats` connections go to `first`. */
async function connect(options: Partial<EtcdClientOptions> = {}, repeats = 1) {
  const others = etcd.cluster.endpoints.filter((endpoint) => endpoint !== first.endpoint);
  const backends = [...Array.from({ length: repeats }, () => first.endpoint), ...others];
  const balancer = new Balancer(etcd.network.from('client'), backends);
  const client = etcd.client({ endpoints: balancer.address, ...options }, 'client', () => balancer);
  await run(client.get('a'));
  return { client, balancer };
}

/** Makes `first` keep its leader, whose heartbeats still arrive, while its reads and writes hang. */
const stall = (): void => etcd.cluster.partitionMember(first.name, { direction: 'outbound' });

describe.each<[string, () => void]>([
  ['is cut off from the others', () => etcd.cluster.partitionMember(first.name)],
  ['has a leader but makes no progress', stall],
  ['hangs', () => etcd.cutOff({ host: 'client', members: [first.endpoint] })],
])('behind one address, when the member %s', (_, fail) => {
  test('a read in flight moves, and the old connection is closed', async () => {
    const { client, balancer } = await connect();
    fail();
    expect((await run(client.get('a', { timeoutMs: 4_000 })))?.text).toBe('1');
    expect(balancer.connected).toHaveLength(1);
    expect(balancer.opened).toBe(2);
  });

  test('a lock is kept and a watch continues, although a second connection reaches the same member', async () => {
    const { client } = await connect({}, 2);
    const lock = await run(client.lock('job'));
    const watch = await run(client.watch('a'));
    fail();
    await run(direct.put('a', '2'));
    await sleep(30_000);
    await run(direct.put('a', '3'));
    const seen: string[] = [];
    while (seen.length < 2) seen.push(...(await run(watch.next())).value!.events.map(({ kv }) => kv.text));
    expect(seen).toEqual(['2', '3']);
    expect(lock.lost.aborted).toBe(false);
  });

  test.each<[string, (client: EtcdClient) => Promise<unknown>]>([
    ['time out', (client) => client.get('a', { timeoutMs: 100 })],
    [
      'are aborted',
      (client) => {
        const abort = new AbortController();
        etcd.clock.setTimer(300, () => abort.abort());
        return client.get('a', { signal: abort.signal });
      },
    ],
  ])('calls that %s early make the client move too', async (__, call) => {
    const { client } = await connect();
    fail();
    await expect(run(call(client))).rejects.toThrow(/./);
    await sleep(1_500);
    await expect(run(call(client))).resolves.toMatchObject({ text: '1' });
  });
});

test('a client that only watches leaves a member without a leader', async () => {
  const { client } = await connect();
  const watch = await run(client.watch('a'));
  etcd.cluster.partitionMember(first.name);
  await run(direct.put('a', '2'));
  expect((await run(watch.next())).value!.events.map(({ kv }) => kv.text)).toEqual(['2']);
});

test('watches and leases that move do not cost the new connection', async () => {
  const { client, balancer } = await connect();
  await run(client.lock('job'));
  const watch = await run(client.watch('a'));
  await sleep(4_000);
  stall();
  await run(client.get('a'));
  await run(direct.put('a', '2'));
  await run(watch.next());
  await sleep(10_000);
  expect(balancer.opened).toBe(2);
});

test('a write in flight stays on the old connection, and gets its response there', async () => {
  const { client, balancer } = await connect();
  etcd.link = (from, to) => (from === first.endpoint && to === 'client' ? 'stall' : { delayMs: 1 });
  const writing = client.put('b', '1');
  await sleep(3_500);
  expect((await run(client.get('b', { timeoutMs: 100 })))?.text).toBe('1');
  expect(balancer.connected).toHaveLength(2);
  etcd.heal();
  await run(writing);
  expect((await run(direct.get('b')))?.version).toBe(1n);
  expect(balancer.connected).toHaveLength(1);
});

test('a write without a response is undetermined, and is not repeated on the new connection', async () => {
  const { client } = await connect();
  etcd.cutOff({ host: 'client', members: [first.endpoint], oneWay: 'answers' });
  await expect(run(client.put('b', '1'))).rejects.toMatchObject({ code: 'UNDETERMINED' });
  expect((await run(client.get('b')))?.version).toBe(1n);
});

test('while no member has a leader, many failing calls open few connections, and none replaces the first', async () => {
  const { client, balancer } = await connect();
  await run(client.watch('a'));
  for (const { name } of etcd.cluster.members) etcd.cluster.partitionMember(name);
  const reads = Array.from({ length: 20 }, () => client.get('a', { timeoutMs: 120_000 }));
  await sleep(60_000);
  expect(balancer.opened).toBeLessThanOrEqual(18);
  expect(balancer.connected[0]).toBe(first.endpoint);
  // The search is still running, so it finds the members that recover.
  for (const { name } of etcd.cluster.members) if (name !== first.name) etcd.cluster.healMember(name);
  await run(Promise.all(reads));
});

test('a client moves when both of its addresses lead to the same failed member', async () => {
  const backends = [first.endpoint, etcd.cluster.leader!.endpoint];
  const both = [0, 1].map(() => new Balancer(etcd.network.from('client'), backends));
  const client = etcd.client({ endpoints: ['a:2379', 'b:2379'] }, 'client', () => ({
    open: (address, options) => both[address === 'a:2379' ? 0 : 1]!.open('balancer:2379', options),
  }));
  etcd.cluster.partitionMember(first.name);
  expect((await run(client.get('a')))?.text).toBe('1');
});

test('with an address for each member, a watch leaves a member that makes no progress', async () => {
  const client = etcd.client({ endpoints: [first.endpoint, etcd.cluster.leader!.endpoint] });
  const watch = await run(client.watch('a'));
  stall();
  await run(client.get('a'));
  await sleep(10_000);
  // The watch no longer depends on the stalled member.
  etcd.cutOff({ host: 'client', members: [first.endpoint] });
  await run(direct.put('a', '2'));
  const next = await run(Promise.race([watch.next(), etcd.clock.sleep(1_000)]));
  expect(next?.value!.events.map(({ kv }) => kv.text)).toEqual(['2']);
});

test('a long response on a slow link is not taken for a stall', async () => {
  const { client, balancer } = await connect();
  await run(client.watch('long'));
  // The watch's events fill the link, so the responses to the read and to the health check wait behind them.
  etcd.link = (from, to) =>
    from === first.endpoint && to === 'client' ? { delayMs: 1, bytesPerSecond: 50_000 } : { delayMs: 1 };
  for (let count = 0; count < 60; count += 1) await run(direct.put('long', 'x'.repeat(5_000)));
  await run(client.get('a'));
  expect(balancer.opened).toBe(1);
});

test('the search stops when no call needs it', async () => {
  const { client, balancer } = await connect();
  for (const { name } of etcd.cluster.members) etcd.cluster.partitionMember(name);
  await expect(run(client.get('a'))).rejects.toMatchObject({ code: 'DEADLINE_EXCEEDED' });
  await sleep(20_000);
  const { opened } = balancer;
  await sleep(60_000);
  expect(balancer.opened).toBe(opened);
});

test('when all members are slow, the client stays', async () => {
  const { client, balancer } = await connect();
  for (const { name } of etcd.cluster.members) etcd.cluster.slowMember(name, 100);
  for (let count = 0; count < 50; count += 1) await run(client.get('a', { timeoutMs: 200 }).catch(() => {}));
  await sleep(10_000);
  expect(balancer.opened).toBeGreaterThan(1);
  expect(balancer.connected).toEqual([first.endpoint]);
});

test('a call that times out at a healthy member opens no connection', async () => {
  const { client, balancer } = await connect();
  await expect(run(client.get('a', { timeoutMs: 1 }))).rejects.toMatchObject({ code: 'DEADLINE_EXCEEDED' });
  await sleep(10_000);
  expect(balancer.opened).toBe(1);
});

test.each([2_100, 2_600, 3_600])('close() %i ms into a stall leaves no connection', async (ms) => {
  const { client, balancer } = await connect({}, 2);
  stall();
  const writing = client.put('b', '1').catch(() => {});
  await sleep(ms);
  client.close();
  await run(writing);
  const { opened } = balancer;
  await sleep(20_000);
  expect([balancer.opened, balancer.connected]).toEqual([opened, []]);
});
