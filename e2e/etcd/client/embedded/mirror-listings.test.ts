// A mirror on a scripted member, whose listings the test decides.
import { inspect } from 'node:util';
import { createEtcdClient, json } from '@tikv-client/etcd-client';
import { kvMethods, watchMethods } from '@tikv-client/etcd-proto';
import type { DeepPartial, etcdserverpb } from '@tikv-client/etcd-proto';
import { SeededRandom, SimulatedClock } from '@tikv-client/runtime';
import { MemoryNetwork, StatusCode, StatusError } from '@tikv-client/transport';
import { expect, onTestFinished, test } from 'vitest';

const { Range } = kvMethods;
const { Watch } = watchMethods;
type Listing = () => DeepPartial<etcdserverpb.RangeResponse>;

const header = { clusterId: 1n, revision: 5n };
const kvOf = (key: string, value: string, modRevision = 5n) => ({
  key: Buffer.from(`m/${key}`),
  value: Buffer.from(value),
  modRevision,
});
const empty: Listing = () => ({ header });
const otherCluster: Listing = () => ({ header: { ...header, clusterId: 2n } });
const olderRevision: Listing = () => ({ header: { ...header, revision: 4n } });
const denied: Listing = () => {
  throw new StatusError(StatusCode.PERMISSION_DENIED, 'etcdserver: permission denied');
};

/** The member responds with `listings` in order, and then repeats the last one. */
async function setUp(...listings: Listing[]) {
  const clock = new SimulatedClock();
  const network = new MemoryNetwork({ clock });
  const run = <T>(work: Promise<T>) => clock.runUntil(work, { limitMs: 600_000 }) as Promise<T>;
  const listedAt: number[] = [];
  let send: (fields: DeepPartial<etcdserverpb.WatchResponse>) => unknown;
  await run(
    network.listen(
      {
        unary: {
          [Range.path]: async (bytes) => {
            const isListing = !Range.request.decode(bytes).countOnly;
            const listing = isListing ? (listings[listedAt.push(clock.monotonic()) - 1] ?? listings.at(-1)!) : empty;
            return Range.response.encode(Range.response.fromPartial(listing()));
          },
        },
        stream: {
          [Watch.path]: (stream) => ({
            onMessage(bytes) {
              const { requestUnion: request } = Watch.request.decode(bytes);
              if (request?.$case !== 'createRequest') return;
              const { watchId } = request.createRequest;
              send = (fields) => stream.send(Watch.response.encode(Watch.response.fromPartial({ watchId, ...fields })));
              send({ created: true, header });
            },
          }),
        },
      },
      { address: 'member:2379' },
    ),
  );
  const deps = { clock, transport: network.from('client'), random: new SeededRandom(1) };
  const client = createEtcdClient({ endpoints: 'member:2379' }, deps);
  onTestFinished(() => client.close());
  return {
    open: (maxBytes?: number) => run(client.mirror('m/', json(), { maxBytes })),
    sendEvents: (...kvs: ReturnType<typeof kvOf>[]) => send({ events: kvs.map((kv) => ({ kv })) }),
    listedAt,
    network,
    wait: (ms: number) => run(clock.sleep(ms)),
  };
}

test.each([
  ['one listing of another cluster', [otherCluster, empty], 'current', 2],
  ['a listing without a cluster ID', [() => ({ header: { ...header, clusterId: 0n } })], 'current', 1],
  ['only listings of another cluster', [otherCluster], 'clusterChanged', 3],
  ['only listings from before its watch', [olderRevision], 'clusterChanged', 3],
  ['a denied listing', [denied], 'permissionDenied', 1],
])('the first load of a mirror meets %s', async (_name, listings, outcome, attempts) => {
  const { open, listedAt } = await setUp(...listings);
  const found = await open().then(
    ({ isCurrent }) => isCurrent && 'current',
    ({ kind }) => kind,
  );
  expect([found, listedAt.length]).toEqual([outcome, attempts]);
});

test.each([
  ['an interruption', 2_000, otherCluster],
  ['a rejection', 30_000, denied],
])('after %s, the pauses between listings grow to at most %i ms', async (_name, maxMs, failure) => {
  const { open, listedAt, network, wait } = await setUp(empty, failure);
  await open();
  network.breakConnections('client', 'member:2379');
  await wait(10 * maxMs);
  const pauses = listedAt.slice(2).map((time, at) => time - listedAt[at + 1]!);
  expect(pauses[0]).toBeLessThan(500);
  expect(Math.min(...pauses.slice(-5))).toBeGreaterThanOrEqual(maxMs / 2);
  // A pause includes the round trips of its attempt.
  expect(Math.max(...pauses)).toBeLessThan(maxMs + 50);
});

test('a logged mirror shows its invalid keys and its error', async () => {
  const { open } = await setUp(() => ({ header, kvs: [kvOf('bad', '{')] }));
  const mirror = await open();
  mirror.close();
  expect(inspect(mirror)).toMatch(/error: '.*closed',\s+invalid: \[ 'bad' \]/);
});

test('of one batch of events, a mirror reports only those after its listing', async () => {
  const [listed, later] = [kvOf('a', '1', 6n), kvOf('b', '2', 7n)];
  const { open, sendEvents, wait } = await setUp(() => ({ header: { ...header, revision: 6n }, kvs: [listed] }));
  const mirror = await open();
  const changed: string[] = [];
  mirror.onChange((changes) => changed.push(...changes.map(({ key }) => key)));
  sendEvents(listed, later);
  await wait(100);
  const visited: unknown[] = [];
  mirror.forEach((value, key) => visited.push(key, value));
  expect([changed, [...mirror.keys()], visited]).toEqual([['b'], ['a', 'b'], ['a', 1, 'b', 2]]);
});

test('a listing stops at the page whose keys exceed the size limit', async () => {
  const { open, listedAt } = await setUp(() => ({ header, kvs: [kvOf('k'.repeat(2_000), '1')], more: true }), empty);
  await expect(open(0)).rejects.toMatchObject({ field: 'maxBytes' });
  await expect(open(2_000)).rejects.toMatchObject({ kind: 'mirrorTooLarge' });
  expect(listedAt).toHaveLength(1);
});
