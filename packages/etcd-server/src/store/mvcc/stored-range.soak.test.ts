import { etcdserverpb as rpc, mvccpb } from '@tikv-client/etcd-proto';
import { beforeAll, expect, test, vi } from 'vitest';
import { anonymous, StoreDriver } from '../../../test/store-driver.js';
import type { Command } from '../command.js';
import { KeyHistory } from './key-history.js';

const { RangeRequest_SortOrder: Order, RangeRequest_SortTarget: Target } = rpc;
/** More keys than one event-loop iteration handles. */
const count = 12_000;
let driver: StoreDriver;

interface Pair {
  readonly key: string;
  readonly value: string;
  readonly created: number;
  readonly modified: number;
  readonly version: number;
}
/** What the store holds, by key. */
const pairs = new Map<string, Pair>();

beforeAll(async () => {
  driver = await StoreDriver.open();
  let revision = 1;
  const put = (place: number, number: number): Command => {
    const [key, value] = [`k${place}`, `v${number}`];
    const { created = revision + 1, version = 0 } = pairs.get(key) ?? {};
    revision += 1;
    pairs.set(key, { key, value, created, modified: revision, version: version + 1 });
    const request = rpc.PutRequest.fromPartial({ key: Buffer.from(key), value: Buffer.from(value) });
    return { kind: 'put', request, caller: anonymous };
  };
  const puts = Array.from({ length: count }, (_, place) => put(place, (place * 7919) % 1_000));
  const again = Array.from({ length: count / 3 }, (_, place) => put(place * 3, place % 10));
  await driver.applyAll([...puts, ...again]);
});

const fields = {
  [Target.KEY]: 'key',
  [Target.VALUE]: 'value',
  [Target.VERSION]: 'version',
  [Target.CREATE]: 'created',
  [Target.MOD]: 'modified',
} as const;
const orders = [Target.KEY, Target.VALUE, Target.VERSION, Target.CREATE, Target.MOD].flatMap((sortTarget) =>
  [Order.NONE, Order.ASCEND, Order.DESCEND].map((sortOrder) => ({ sortTarget, sortOrder })),
);

test.each([
  ...orders,
  ...orders.map((order) => ({ ...order, limit: 7n, keysOnly: true })),
  { limit: 11_000n },
  { countOnly: true },
  { minModRevision: 5_000n, maxModRevision: 13_000n, limit: 3_000n },
  { minCreateRevision: 100n, maxCreateRevision: 9_000n },
])('a large range is read in chunks: %o', async (partial) => {
  const request = rpc.RangeRequest.fromPartial({ key: Buffer.from('k'), rangeEnd: Buffer.from('l'), ...partial });
  let turns = 0;
  const found = await driver.store.rangeRecords(request, async () => void (turns += 1));
  // A count, or a few keys in the order of the index, is too little work to yield for.
  const isIndexOrder = request.sortTarget === Target.KEY || request.sortOrder === Order.NONE;
  expect(turns > 0).toBe(!request.countOnly && !(request.limit === 7n && isIndexOrder));

  const by = fields[request.sortTarget as keyof typeof fields];
  const sign = request.sortOrder === Order.DESCEND ? -1 : 1;
  const min = (bound: bigint): number => Number(bound);
  const max = (bound: bigint): number => (bound === 0n ? Infinity : Number(bound));
  const passing = [...pairs.values()]
    .filter(({ created }) => created >= min(request.minCreateRevision) && created <= max(request.maxCreateRevision))
    .filter(({ modified }) => modified >= min(request.minModRevision) && modified <= max(request.maxModRevision))
    .toSorted((a, b) => (a.key < b.key ? -1 : 1))
    // Without a sort order, the scan stops one key after the limit.
    .slice(0, request.sortOrder === Order.NONE ? max(request.limit) + 1 : Infinity)
    .toSorted((a, b) => sign * (a[by] < b[by] ? -1 : a[by] > b[by] ? 1 : 0));
  const wanted = request.countOnly ? [] : passing.slice(0, max(request.limit));
  expect([found.more, found.count]).toEqual([!request.countOnly && wanted.length < passing.length, count]);
  expect(found.records.map(pairOf)).toEqual(wanted.map((pair) => (request.keysOnly ? { ...pair, value: '' } : pair)));
});

test('a page of a descending scan examines only its own keys and the ends of the range', async () => {
  const at = vi.spyOn(KeyHistory.prototype, 'at');
  const request = { key: Buffer.from('k'), rangeEnd: Buffer.from('k9'), sortOrder: Order.DESCEND, limit: 100n };
  const { kvs, count: total } = await driver.store.range(rpc.RangeRequest.fromPartial(request));
  const examined = at.mock.calls.length;
  at.mockRestore();
  const wanted = [...pairs.keys()].filter((key) => key < 'k9').toSorted();
  expect(kvs.map(({ key }) => Buffer.from(key).toString())).toEqual(wanted.slice(-100).toReversed());
  expect(total).toBe(BigInt(wanted.length));
  expect(examined).toBeLessThan(700);
});

test('a count at an old revision yields to the event loop', async () => {
  const request = { key: Buffer.from('k'), rangeEnd: Buffer.from('l'), countOnly: true, revision: 5_001n };
  let turns = 0;
  const found = await driver.store.rangeRecords(rpc.RangeRequest.fromPartial(request), async () => void (turns += 1));
  expect([found.count, turns]).toEqual([5_000, 1]);
});

function pairOf(record: Uint8Array): Pair {
  const { key, value, createRevision, modRevision, version } = mvccpb.KeyValue.decode(record);
  return {
    key: Buffer.from(key).toString(),
    value: Buffer.from(value).toString(),
    created: Number(createRevision),
    modified: Number(modRevision),
    version: Number(version),
  };
}
