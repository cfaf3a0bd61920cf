import { etcdserverpb as rpc, mvccpb } from '@tikv-client/etcd-proto';
import { systemClock } from '@tikv-client/runtime';
import fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import { anonymous, StoreDriver } from '../../../test/store-driver.js';
import type { Command } from '../command.js';
import type { StoredResponse, StoredTxn } from './stored-response.js';

/** More keys than one event-loop iteration handles. */
const count = 12_000;
const all = { key: bytes('k'), rangeEnd: bytes('l') };
const nextTurn = (): Promise<void> => new Promise((resolve) => systemClock.nextTurn(resolve));

type Operation =
  | { readonly kind: 'range'; readonly start: string; readonly end: string }
  | { readonly kind: 'put'; readonly key: string }
  | { readonly kind: 'delete'; readonly start: string; readonly end: string };

// Both close and distant bounds, so that some ranges yield to the event loop and others do not.
const name = fc.constantFrom('k', 'k00010', 'k00012', 'k05000', 'k10500', 'l');
const bounds = { start: name, end: name };
const operation: fc.Arbitrary<Operation> = fc.oneof(
  { weight: 3, arbitrary: fc.record({ kind: fc.constant('range' as const), ...bounds }) },
  { weight: 2, arbitrary: fc.record({ kind: fc.constant('put' as const), key: name }) },
  { weight: 1, arbitrary: fc.record({ kind: fc.constant('delete' as const), ...bounds }) },
);

test('operations of a transaction see the earlier ones, even across event-loop iterations', async () => {
  const branch = fc.array(operation, { maxLength: 4 }).map((operations) =>
    // The services reject a transaction that puts a key twice, or also deletes it.
    operations.filter(
      (one, at) =>
        one.kind !== 'put' ||
        !operations.some((other, place) =>
          other.kind === 'put'
            ? place < at && other.key === one.key
            : other.kind === 'delete' && one.key >= other.start && one.key < other.end,
        ),
    ),
  );
  await fc.assert(
    fc.asyncProperty(fc.array(branch, { minLength: 1, maxLength: 3 }), async (branches) => {
      const [leader, follower] = [await filled(), await filled()];
      const values = new Map(Array.from({ length: count }, (_, place) => [keyOf(place), '0']));
      for (const [round, operations] of branches.entries()) {
        const expected = operations.map((one) => expectedOf(values, one, String(round)));
        // Every second round is nested in another transaction.
        const success = operations.map((one) => requestOf(one, String(round)));
        const requestTxn = rpc.TxnRequest.fromPartial({ success });
        const nested = { request: { $case: 'requestTxn', requestTxn } } as const;
        const request = round % 2 === 0 ? requestTxn : rpc.TxnRequest.fromPartial({ success: [nested] });
        const command: Command = { kind: 'txn', request, caller: anonymous };
        const [result] = (await leader.applyAll([command])) as readonly StoredTxn[];
        await follower.applyAll([command], false);
        const inner = result!.responses[0];
        const responses = round % 2 === 1 && inner?.kind === 'txn' ? inner.response.responses : result!.responses;
        expect(responses.map(pairsIn)).toEqual(expected);
      }
      // The follower skips the reads, but makes the same writes.
      expect(await follower.store.hashKeys(0n)).toEqual(await leader.store.hashKeys(0n));
    }),
    { seed: 20261224, numRuns: process.env['TEST_SOAK'] === '1' ? 15 : 4 },
  );
});

test('a condition on very many keys holds only if it holds for each', async () => {
  const driver = await filled();
  const value = (text: string) =>
    ({ target: rpc.Compare_CompareTarget.VALUE, targetUnion: { $case: 'value', value: bytes(text) } }) as const;
  const version = {
    target: rpc.Compare_CompareTarget.VERSION,
    targetUnion: { $case: 'version', version: 1n },
  } as const;
  const holds = async (...compares: readonly Partial<rpc.Compare>[]): Promise<boolean> => {
    const compare = compares.map((one) => ({ ...all, ...one }));
    return (await driver.store.readTxn(rpc.TxnRequest.fromPartial({ compare }), nextTurn)).succeeded;
  };
  expect([await holds(value('0')), await holds(value('1')), await holds(value('0'), version)]).toEqual([
    true,
    false,
    true,
  ]);
  await driver.apply('put', rpc.PutRequest.fromPartial({ key: bytes(keyOf(count - 1)), value: bytes('0') }));
  expect([await holds(value('0')), await holds(version), await holds(value('0'), version)]).toEqual([
    true,
    false,
    false,
  ]);
});

test('a transaction that takes many event-loop iterations is never partly visible', async () => {
  const driver = await filled();
  for (const ID of [7n, 8n]) await driver.apply('leaseGrant', { ID, TTL: 60n });
  await driver.apply('put', rpc.PutRequest.fromPartial({ key: bytes('moved'), lease: 7n }));
  const success = [
    { request: { $case: 'requestPut', requestPut: { key: bytes('moved'), lease: 8n } } },
    { request: { $case: 'requestRange', requestRange: all } },
    { request: { $case: 'requestDeleteRange', requestDeleteRange: { ...all, prevKv: true } } },
  ] as const;
  let isOver = false;
  const writing = driver.apply('txn', rpc.TxnRequest.fromPartial({ success })).finally(() => (isOver = true));
  const seen: string[] = [];
  const observe = async (): Promise<void> => {
    const { keys, leases } = driver.store.state;
    const attached = [leases.keysOf(7n).length, leases.keysOf(8n).length];
    const { revision } = keys;
    const { count: found } = await driver.store.range(rpc.RangeRequest.fromPartial({ ...all, countOnly: true }));
    seen.push([revision, found, ...attached].join());
  };
  while (!isOver) {
    await observe();
    await nextTurn();
  }
  await writing;
  await observe();
  expect(new Set(seen)).toEqual(new Set([`${count + 2},${count},1,0`, `${count + 3},0,0,1`]));
  expect(seen.length).toBeGreaterThan(5);
});

test('a snapshot has all of a large write, or nothing', async () => {
  const driver = await filled();
  const size = async (): Promise<number> => {
    const snapshot = await driver.store.takeSnapshot();
    let bytes = 0;
    for await (const chunk of snapshot.chunks()) bytes += chunk.length;
    snapshot.close();
    return bytes;
  };
  const before = await size();
  let isOver = false;
  const writing = driver.apply('deleteRange', rpc.DeleteRangeRequest.fromPartial(all)).finally(() => (isOver = true));
  const sizes: Promise<number>[] = [];
  while (!isOver) {
    sizes.push(size());
    await nextTurn();
  }
  await writing;
  expect(new Set(await Promise.all(sizes))).toEqual(new Set([before, await size()]));
});

test('a read-only transaction reads one revision, despite concurrent writes and compaction', async () => {
  const driver = await filled();
  let turns = 0;
  const busyTurn = async (): Promise<void> => {
    turns += 1;
    if (turns !== 2) return;
    await driver.apply('deleteRange', rpc.DeleteRangeRequest.fromPartial(all));
    await driver.apply('compact', { revision: BigInt(count + 2), physical: true });
    await driver.store.compacted();
  };
  const read = { request: { $case: 'requestRange', requestRange: all } } as const;
  const request = rpc.TxnRequest.fromPartial({ success: [read, read] });
  const { header, responses } = await driver.store.readTxn(request, busyTurn);
  expect(turns).toBeGreaterThan(1);
  expect([header.revision, ...responses.map(pairsIn)]).toEqual([BigInt(count + 2), [], []]);
});

test('a short range read after long-running compares reads the same revision, despite concurrent writes and compaction', async () => {
  const driver = await filled();
  const key = bytes('x');
  const write = (): Promise<unknown> => driver.apply('put', rpc.PutRequest.fromPartial({ key }));
  await write();
  const versions = {
    target: rpc.Compare_CompareTarget.VERSION,
    targetUnion: { $case: 'version', version: 1n },
  } as const;
  const read = async (revision: bigint, busyTurn: (turn: number) => Promise<void>): Promise<StoredTxn> => {
    const requestRange = { key, revision };
    const success = [{ request: { $case: 'requestRange', requestRange } }] as const;
    let turn = 0;
    const request = rpc.TxnRequest.fromPartial({ compare: [{ ...all, ...versions }], success });
    return driver.store.readTxn(request, () => busyTurn((turn += 1)));
  };
  let turns = 0;
  await read(0n, async (turn) => void (turns = turn));
  expect(turns).toBeGreaterThan(2);
  for (let busy = 1; busy <= turns; busy += 1) {
    const { header, responses } = await read(0n, async (turn) => {
      if (turn !== busy) return;
      await write();
      await driver.apply('compact', { revision: BigInt(driver.store.state.keys.revision), physical: true });
      await driver.store.compacted();
    });
    // Only this key is written, so its mod revision is the store's revision.
    expect(responses.map(revisionsIn)).toEqual([[header.revision]]);
  }
  const next = BigInt(driver.store.state.keys.revision + 1);
  await expect(read(next, async (turn) => void (turn === 1 && (await write())))).rejects.toThrow('future revision');
});

test('a nested transaction may hold as many puts as fit in a request', async () => {
  // Far above `maxTxnOps`. A request can exceed that limit many times over by nesting transactions.
  const many = 130_000;
  const driver = await StoreDriver.open();
  const put = requestOf({ kind: 'put', key: 'k' }, '1');
  await driver.apply('txn', rpc.TxnRequest.fromPartial({ success: [put] }));
  const success = Array.from({ length: many }, () => put);
  const nested = { request: { $case: 'requestTxn', requestTxn: { success } } } as const;
  const result = (await driver.apply('txn', rpc.TxnRequest.fromPartial({ success: [nested] }))) as StoredTxn;
  const [inner] = result.responses;
  expect(inner?.kind === 'txn' && inner.response.responses.length).toBe(many);
});

test('a transaction with one condition and one put has the same effect as with that condition twice', async () => {
  const key = fc.constantFrom('a', 'b').map(bytes);
  const number = fc.bigInt(0n, 4n);
  const { MOD, CREATE, VERSION, VALUE, LEASE } = rpc.Compare_CompareTarget;
  const { EQUAL, NOT_EQUAL, GREATER, LESS } = rpc.Compare_CompareResult;
  const rarely = fc.nat(5).map((one) => one === 0);
  const condition = fc.record({
    key,
    rangeEnd: fc.constantFrom('', '', 'c').map(bytes),
    result: fc.constantFrom(EQUAL, NOT_EQUAL, GREATER, LESS),
    target: fc.constantFrom(MOD, CREATE, VERSION, VALUE, LEASE),
    targetUnion: fc.oneof(
      number.map((modRevision) => ({ $case: 'modRevision', modRevision }) as const),
      number.map((createRevision) => ({ $case: 'createRevision', createRevision }) as const),
      number.map((version) => ({ $case: 'version', version }) as const),
      key.map((value) => ({ $case: 'value', value }) as const),
    ),
  });
  // Lease 8 does not exist.
  const lease = fc.constantFrom(0n, 7n, 8n);
  const put = fc.record({ key, value: key, lease, prevKv: rarely, ignoreValue: rarely, ignoreLease: rarely });
  await fc.assert(
    fc.asyncProperty(fc.array(fc.tuple(condition, put), { minLength: 12, maxLength: 12 }), async (txns) => {
      const [short, long] = [await StoreDriver.open(), await StoreDriver.open()];
      for (const driver of [short, long]) await driver.apply('leaseGrant', { ID: 7n, TTL: 60n });
      for (const [compare, requestPut] of txns) {
        const success = [{ request: { $case: 'requestPut', requestPut } } as const];
        const failure = [requestOf({ kind: 'delete', start: 'b', end: 'c' }, '')];
        expect(await short.apply('txn', { compare: [compare], success, failure })).toEqual(
          await long.apply('txn', { compare: [compare, compare], success, failure }),
        );
      }
      expect(await short.store.hashKeys(0n)).toEqual(await long.store.hashKeys(0n));
      expect(short.store.leaseKeys(7n)).toEqual(long.store.leaseKeys(7n));
    }),
    { seed: 20261228, numRuns: 60 },
  );
});

test('a compare-and-put looks up its key once, and fetches nothing', async () => {
  const driver = await StoreDriver.open();
  const { index, records } = driver.store.state.keys;
  const spies = [vi.spyOn(index, 'at'), vi.spyOn(records, 'prefetch'), vi.spyOn(records, 'readBytes')];
  const request = rpc.TxnRequest.fromPartial({
    compare: [{ key: bytes('a'), target: rpc.Compare_CompareTarget.MOD }],
    success: [{ request: { $case: 'requestPut', requestPut: { key: bytes('a') } } }],
  });
  expect(await driver.apply('txn', request)).toMatchObject({ succeeded: true, header: { revision: 2n } });
  expect(spies.map(({ mock }) => mock.calls.length)).toEqual([1, 0, 0]);
});

async function filled(): Promise<StoreDriver> {
  const driver = await StoreDriver.open();
  const puts = Array.from({ length: count }, (_, place): Command => {
    const request = rpc.PutRequest.fromPartial({ key: bytes(keyOf(place)), value: bytes('0') });
    return { kind: 'put', request, caller: anonymous };
  });
  await driver.applyAll(puts);
  return driver;
}

function requestOf(one: Operation, value: string): rpc.RequestOp {
  switch (one.kind) {
    case 'put': {
      const requestPut = rpc.PutRequest.fromPartial({ key: bytes(one.key), value: bytes(value), prevKv: true });
      return { request: { $case: 'requestPut', requestPut } };
    }
    case 'range': {
      const requestRange = rpc.RangeRequest.fromPartial({ key: bytes(one.start), rangeEnd: bytes(one.end) });
      return { request: { $case: 'requestRange', requestRange } };
    }
    case 'delete': {
      const range = { key: bytes(one.start), rangeEnd: bytes(one.end), prevKv: true };
      return { request: { $case: 'requestDeleteRange', requestDeleteRange: range } };
    }
  }
}

/** Applies an operation to the model, and returns the keys and values that its response should have. */
function expectedOf(values: Map<string, string>, one: Operation, value: string): string[] {
  if (one.kind === 'put') {
    const before = values.get(one.key);
    values.set(one.key, value);
    return before === undefined ? [] : [`${one.key}=${before}`];
  }
  const found = [...values]
    .filter(([key]) => key >= one.start && key < one.end)
    .toSorted(([a], [b]) => (a < b ? -1 : 1));
  if (one.kind === 'delete') for (const [key] of found) values.delete(key);
  return found.map(([key, text]) => `${key}=${text}`);
}

function pairsIn({ kind, response }: StoredResponse): string[] {
  if (kind === 'txn') throw new Error('not expected here');
  if (kind === 'put') return response.prevKv === undefined ? [] : [formatPair(response.prevKv)];
  return response.records.map((record) => formatPair(mvccpb.KeyValue.decode(record)));
}

function revisionsIn({ kind, response }: StoredResponse): bigint[] {
  if (kind !== 'range') throw new Error('not expected here');
  return response.records.map((record) => mvccpb.KeyValue.decode(record).modRevision);
}

function formatPair({ key, value }: mvccpb.KeyValue): string {
  return `${Buffer.from(key).toString()}=${Buffer.from(value).toString()}`;
}

function keyOf(place: number): string {
  return `k${String(place).padStart(5, '0')}`;
}

function bytes(text: string): Uint8Array {
  return Buffer.from(text);
}
