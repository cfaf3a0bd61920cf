import { etcdserverpb as rpc } from '@tikv-client/etcd-proto';
import type { mvccpb } from '@tikv-client/etcd-proto';
import { systemClock } from '@tikv-client/runtime';
import fc from 'fast-check';
import { afterAll, expect, test } from 'vitest';
import { AsyncEngine } from '../../test/async-engine.js';
import { needEngine, TestEngines } from '../../test/engines.js';
import { NaiveStore } from '../../test/naive-store.js';
import type { NaivePair } from '../../test/naive-store.js';
import { newEngine, anonymous, StoreDriver } from '../../test/store-driver.js';
import type { Command } from './command.js';
import { Refusal } from './etcd-errors.js';

const key = fc.constantFrom('a', 'b', 'b\0', 'c', '\u00ff');
const value = fc.string({ maxLength: 3, unit: 'grapheme-ascii' });
const onDisk = new TestEngines('rocksdb');
afterAll(() => onDisk.remove());
const everything = { key: bytes('\0'), rangeEnd: bytes('\0') };

type Step =
  | { readonly kind: 'put'; readonly key: string; readonly value: string }
  | { readonly kind: 'delete'; readonly start: string; readonly end: string }
  | {
      readonly kind: 'txn';
      readonly puts: readonly (readonly [string, string])[];
      readonly start: string;
      readonly end: string;
    }
  | { readonly kind: 'compact'; readonly back: number };

const step: fc.Arbitrary<Step> = fc.oneof(
  { weight: 5, arbitrary: fc.record({ kind: fc.constant('put' as const), key, value }) },
  { weight: 2, arbitrary: fc.record({ kind: fc.constant('delete' as const), start: key, end: key }) },
  {
    weight: 2,
    arbitrary: fc.record({
      kind: fc.constant('txn' as const),
      puts: fc.uniqueArray(fc.tuple(key, value), { selector: ([name]) => name, maxLength: 3 }),
      start: key,
      end: key,
    }),
  },
  { weight: 1, arbitrary: fc.record({ kind: fc.constant('compact' as const), back: fc.nat(6) }) },
);

test.for([
  { kind: 'memory', name: 'in memory', open: async () => newEngine() },
  { kind: 'memory', name: 'that is asynchronous', open: async () => new AsyncEngine(newEngine()) },
  { kind: 'rocksdb', name: 'on disk', open: (run: string) => onDisk.open(run) },
] as const)('a store on an engine $name matches the naive store at every revision', async (engine, context) => {
  needEngine(engine.kind, context);
  let runs = 0;
  await fc.assert(
    fc.asyncProperty(fc.array(fc.array(step, { maxLength: 6 }), { maxLength: 12 }), async (rounds) => {
      const driver = await StoreDriver.open(await engine.open(String((runs += 1))));
      const naive = new NaiveStore();
      let compacted = -1;
      for (const round of rounds) {
        const commands: Command[] = [];
        for (const one of round) {
          if (one.kind === 'compact') {
            const revision = naive.revision - one.back;
            if (revision > compacted) compacted = revision;
            commands.push({
              kind: 'compact',
              request: { revision: BigInt(revision), physical: false },
              caller: anonymous,
            });
          } else {
            commands.push(commandOf(one));
            if (one.kind === 'put') naive.write([[one.key, one.value]], []);
            else if (one.kind === 'delete') naive.write([], [[one.start, one.end]]);
            else naive.write(outside(one), [[one.start, one.end]]);
          }
        }
        await driver.applyAll(commands);
        await expectEqual(driver, naive, compacted, naive.revision);
      }
      await expectEqual(driver, naive, compacted);
      await driver.store.compacted();
      await expectEqual(driver, naive, compacted);
      await expectRestorable(driver);
      await driver.store.close();
    }),
    { numRuns: 50 },
  );
});

test('after a restart, the applied index never goes back, however early the log replay starts', async (context) => {
  needEngine('rocksdb', context);
  const driver = await StoreDriver.open(await onDisk.open('restarted'));
  await driver.applyAll(['a', 'b', 'c'].map((name) => commandOf({ kind: 'put', key: name, value: '' })));
  await driver.store.persist!(2n);
  expect(driver.store.appliedIndex).toBe(3n);
  await driver.store.close();
  const again = await StoreDriver.open(await onDisk.open('restarted'));
  expect([again.store.appliedIndex, again.store.state.keys.revision]).toEqual([3n, 4]);
  await again.store.persist!(7n);
  await again.store.close();
  const last = await StoreDriver.open(await onDisk.open('restarted'));
  expect(last.store.appliedIndex).toBe(7n);
  await last.store.close();
});

/** Checks that a store restored from a snapshot has the same contents and hash. */
async function expectRestorable({ store }: StoreDriver): Promise<void> {
  const other = await StoreDriver.open();
  const { index, chunks } = store.snapshot();
  await other.store.restore(index, chunks);
  expect(other.store.appliedIndex).toBe(store.appliedIndex);
  expect(await other.store.range(request(everything))).toEqual(await store.range(request(everything)));
  await other.store.compacted();
  expect(await other.store.hashKeys(0n)).toEqual(await store.hashKeys(0n));
  expect(other.store.bytesInUse).toBe(store.bytesInUse);
}

async function expectEqual({ store }: StoreDriver, naive: NaiveStore, compacted: number, from = 1): Promise<void> {
  expect(store.state.keys.revision).toBe(naive.revision);
  expect(store.state.keys.compactRevision).toBe(compacted);
  for (let revision = from; revision <= naive.revision; revision += 1) {
    const read = async (): Promise<rpc.RangeResponse> =>
      store.range(request({ ...everything, revision: BigInt(revision) }));
    if (revision < store.state.keys.compactRevision) {
      await expect(read()).rejects.toThrow(Refusal);
      continue;
    }
    const { kvs, count } = await read();
    const wanted = naive.range('', '\u0100', revision);
    expect(kvs.map(plain)).toEqual(wanted);
    expect(count).toBe(BigInt(wanted.length));
  }
}

function commandOf(one: Exclude<Step, { kind: 'compact' }>): Command {
  switch (one.kind) {
    case 'put':
      return {
        kind: 'put',
        request: rpc.PutRequest.fromPartial({ key: bytes(one.key), value: bytes(one.value) }),
        caller: anonymous,
      };
    case 'delete':
      return { kind: 'deleteRange', request: deletion(one), caller: anonymous };
    case 'txn': {
      const success = [
        { request: { $case: 'requestDeleteRange', requestDeleteRange: deletion(one) } } as const,
        ...outside(one).map(([name, text]) => {
          const requestPut = { key: bytes(name), value: bytes(text) };
          return { request: { $case: 'requestPut', requestPut } } as const;
        }),
      ];
      return { kind: 'txn', request: rpc.TxnRequest.fromPartial({ success }), caller: anonymous };
    }
  }
}

/** Omits the puts inside the deleted range, because the services reject those. */
function outside({ puts, start, end }: Extract<Step, { kind: 'txn' }>): (readonly [string, string])[] {
  return puts.filter(([name]) => name < start || name >= end);
}

function deletion({ start, end }: { start: string; end: string }): rpc.DeleteRangeRequest {
  return rpc.DeleteRangeRequest.fromPartial({ key: bytes(start), rangeEnd: bytes(end) });
}

function request(partial: Partial<rpc.RangeRequest>): rpc.RangeRequest {
  return rpc.RangeRequest.fromPartial(partial);
}

function plain(kv: mvccpb.KeyValue): NaivePair {
  return {
    key: Buffer.from(kv.key).toString('latin1'),
    value: Buffer.from(kv.value).toString('latin1'),
    created: Number(kv.createRevision),
    modified: Number(kv.modRevision),
    version: Number(kv.version),
  };
}

function bytes(text: string): Uint8Array {
  return Buffer.from(text, 'latin1');
}

test.each(['leaseRevoke', 'deleteRange'] as const)(
  '%s of very many keys yields to readers, which see all of the keys or none (kubernetes/kubernetes#96836)',
  async (kind) => {
    const driver = await StoreDriver.open();
    // Few enough keys to count in one event-loop iteration.
    const count = 9_000;
    await driver.apply('leaseGrant', { ID: 7n, TTL: 60n });
    const puts = Array.from({ length: count }, (_, place) =>
      rpc.PutRequest.fromPartial({ key: bytes(`k${place}`), value: bytes('v'), lease: 7n }),
    );
    await driver.applyAll(puts.map((request): Command => ({ kind: 'put', request, caller: anonymous })));
    const range = { key: bytes('k'), rangeEnd: bytes('l') };
    const left = async (): Promise<number> =>
      Number((await driver.store.range(rpc.RangeRequest.fromPartial({ ...range, countOnly: true }))).count);
    const deleting =
      kind === 'leaseRevoke'
        ? driver.apply(kind, { ID: 7n })
        : driver.apply(kind, rpc.DeleteRangeRequest.fromPartial(range));
    let isOver = false;
    void deleting.then(() => (isOver = true));
    const seen: number[] = [];
    const attached: number[] = [];
    while (!isOver) {
      seen.push(await left());
      attached.push(driver.store.state.leases.keysOf(7n).length);
      await new Promise<void>((resolve) => systemClock.nextTurn(resolve));
    }
    // The deletion yielded several times before it became visible.
    expect(seen.filter((found) => found === count).length).toBeGreaterThanOrEqual(4);
    expect(new Set([...seen, await left()])).toEqual(new Set([count, 0]));
    attached.push(driver.store.state.leases.keysOf(7n).length);
    expect(new Set(attached)).toEqual(new Set([count, 0]));
  },
);

test.each([
  { keysOnly: false, reads: 2 },
  // A keys-only read has finished with the index before the compaction, and needs no retry.
  { keysOnly: true, reads: 1 },
])(
  'a range of very many keys yields, and survives a concurrent compaction (etcd-io/etcd#8114, keysOnly: $keysOnly)',
  async ({ keysOnly, reads }) => {
    const driver = await StoreDriver.open();
    const count = 12_000;
    const put = (key: string): Command => ({
      kind: 'put',
      request: rpc.PutRequest.fromPartial({ key: bytes(key), value: bytes('v') }),
      caller: anonymous,
    });
    await driver.applyAll(Array.from({ length: count }, (_, place) => put(`k${place}`)));
    let turns = 0;
    const nextTurn = async (): Promise<void> => {
      turns += 1;
      if (turns !== 2) return;
      await driver.applyAll([put('k9999')]);
      await driver.apply('compact', { revision: BigInt(count + 2), physical: true });
      await driver.store.compacted();
    };
    const range = rpc.RangeRequest.fromPartial({ key: bytes('k'), rangeEnd: bytes('l'), keysOnly });
    const { records, header } = await driver.store.rangeRecords(range, nextTurn);
    // Each read yields once to find the keys, and three times for their records.
    expect({ turns, revision: Number(header.revision), count: records.length }).toEqual({
      turns: 4 * reads,
      revision: count + reads,
      count,
    });
  },
);
