import { encodeBytes } from '@tikv-client/codec';
import { SeededRandom } from '@tikv-client/runtime';
import { KeyExistsError, tuple } from 'tikv-client';
import type { PdKeyRange, RawClient, RegionInfo, Snapshot, TikvClient, Transaction } from 'tikv-client';
import { describe, expect, test } from 'vitest';
import { nextChanges } from '../change-feed/follower.js';
import { Simulated } from '../hostile/simulated.js';

const rounds = 60;
/** Longer than any threshold above which an implementation might skip a copy. */
const long = 70_000;
/** Limits on memory that one response's keys and values may share: the size of each, and their total, in bytes. */
const shared = { longest: 512, together: 2048 };

/**
 * A hostile caller. It overwrites its arguments as soon as a call has started, and reads, overwrites and transfers
 * every result.
 */
class Vandal {
  readonly random: SeededRandom;
  /** The prefix of its keys, because several callers run concurrently. */
  readonly #prefix: string;
  #given: Uint8Array[] = [];

  constructor(seed: number) {
    this.random = new SeededRandom(seed);
    this.#prefix = `${seed}/`;
  }

  key(): string {
    return `${this.#prefix}${'abc'.charAt(this.random.below(3))}${this.random.below(6)}`;
  }

  value(): string {
    const text = `value ${this.random.below(1_000_000)}`;
    const kind = this.random.below(10);
    // Some values are short enough to share memory with others in their response.
    return kind === 0 ? text.padEnd(long, '.') : kind < 4 ? text.padEnd(100 * kind, '.') : text;
  }

  range(): { readonly start: string; readonly end: string } {
    const [start = '', end = ''] = [this.key(), this.key()].sort();
    return { start, end };
  }

  /** Creates an argument for `spoil` to overwrite, either in Node's buffer pool or in a separate array. */
  give(text: string): Uint8Array {
    const bytes = this.random.below(2) === 0 ? Buffer.from(text) : new TextEncoder().encode(text);
    this.#given.push(bytes);
    return bytes;
  }

  giveRange({ start, end }: { readonly start: string; readonly end: string }): { start: Uint8Array; end: Uint8Array } {
    return { start: this.give(start), end: this.give(end) };
  }

  /** Overwrites the arguments created by `give`, and returns `begun`. Use it right after a call has started. */
  spoil<T>(begun: T): T {
    for (const bytes of this.#given.splice(0)) bytes.fill(0xee);
    return begun;
  }

  /** Reads a result and then destroys it. */
  take(bytes: Uint8Array | undefined): string | undefined {
    if (bytes === undefined) return undefined;
    const text = Buffer.from(bytes).toString();
    if (bytes.buffer.byteLength !== bytes.byteLength) throw new Error(`${text}: not in memory of its own`);
    bytes.fill(0xdd);
    structuredClone(bytes, { transfer: [bytes.buffer as ArrayBuffer] });
    return text;
  }

  /** Like `take`, for one of a response's many keys or values. It may share memory, so others must stay intact. */
  takeOneOfMany(bytes: Uint8Array | undefined): string | undefined {
    if (bytes === undefined || bytes.buffer.byteLength === bytes.byteLength) return this.take(bytes);
    const text = Buffer.from(bytes).toString();
    if (bytes.length > shared.longest || bytes.buffer.byteLength > shared.together) {
      throw new Error(`${text}: keeps ${bytes.buffer.byteLength} bytes alive`);
    }
    bytes.fill(0xdd);
    try {
      structuredClone(bytes, { transfer: [bytes.buffer as ArrayBuffer] });
    } catch (error) {
      // The transfer is rejected, as for small Buffers. Node 20 copies instead.
      if (!(error instanceof DOMException) || error.name !== 'DataCloneError') throw error;
    }
    return text;
  }

  takePairs(pairs: readonly { readonly key: Uint8Array; readonly value: Uint8Array }[]): unknown[] {
    return pairs.map(({ key, value }) => [this.takeOneOfMany(key), this.takeOneOfMany(value)]);
  }

  /** Calls `seen` for each key. The callback may write during the iteration. */
  async takeAll(
    pairs: AsyncIterable<{ readonly key: Uint8Array; readonly value: Uint8Array }>,
    seen: (key: string) => void,
  ): Promise<unknown[]> {
    const all: unknown[] = [];
    for await (const { key, value } of pairs) {
      const name = this.takeOneOfMany(key) ?? '';
      all.push([name, this.takeOneOfMany(value)]);
      seen(name);
    }
    return all;
  }
}

type Model = Map<string, string>;

function inside(model: Model, { start, end }: { readonly start: string; readonly end: string }): [string, string][] {
  return [...model].filter(([key]) => key >= start && key < end).sort(([a], [b]) => (a < b ? -1 : 1));
}

interface Reads extends Pick<
  Snapshot & RawClient,
  'get' | 'batchGet' | 'scan' | 'reverseScan' | 'scanIterator' | 'reverseScanIterator'
> {}

/** One random read that raw clients, snapshots and transactions all support, compared with the model. */
async function readSomething(
  from: Reads,
  vandal: Vandal,
  model: Model,
  seen: (key: string) => void = () => undefined,
): Promise<void> {
  const range = vandal.range();
  const pairs = inside(model, range);
  const keyOnly = vandal.random.below(4) === 0;
  const shown = keyOnly ? pairs.map(([key]) => [key, '']) : pairs;
  switch (vandal.random.below(6)) {
    case 0: {
      const key = vandal.key();
      expect(vandal.take(await vandal.spoil(from.get(vandal.give(key))))).toBe(model.get(key));
      break;
    }
    case 1: {
      const keys = [vandal.key(), vandal.key(), vandal.key(), vandal.key()];
      const requested = [...keys, ...keys.slice(1)];
      const values = await vandal.spoil(from.batchGet(requested.map((key) => vandal.give(key))));
      expect(values.map((value) => vandal.takeOneOfMany(value))).toEqual(requested.map((key) => model.get(key)));
      break;
    }
    case 2:
      expect(vandal.takePairs(await vandal.spoil(from.scan(vandal.giveRange(range), { keyOnly })))).toEqual(shown);
      break;
    case 3: {
      const found = await vandal.spoil(from.reverseScan(vandal.giveRange(range), { keyOnly }));
      expect(vandal.takePairs(found)).toEqual(shown.toReversed());
      break;
    }
    case 4: {
      const found = vandal.spoil(from.scanIterator(vandal.giveRange(range), { keyOnly }));
      expect(await vandal.takeAll(found, seen)).toEqual(shown);
      break;
    }
    default: {
      const found = vandal.spoil(from.reverseScanIterator(vandal.giveRange(range), { keyOnly }));
      expect(await vandal.takeAll(found, seen)).toEqual(shown.toReversed());
    }
  }
}

async function rawStep(raw: RawClient, vandal: Vandal, model: Model): Promise<void> {
  const [key, value] = [vandal.key(), vandal.value()];
  switch (vandal.random.below(9)) {
    case 0:
      await vandal.spoil(raw.put(vandal.give(key), vandal.give(value)));
      model.set(key, value);
      break;
    case 1: {
      const pairs = Array.from({ length: 4 }, () => [vandal.key(), vandal.value()] as const);
      await vandal.spoil(raw.batchPut(pairs.map(([k, v]) => ({ key: vandal.give(k), value: vandal.give(v) }))));
      for (const [k, v] of pairs) model.set(k, v);
      break;
    }
    case 2: {
      const keys = [key, vandal.key()];
      await vandal.spoil(raw.batchDelete(keys.map((one) => vandal.give(one))));
      for (const one of keys) model.delete(one);
      break;
    }
    case 3: {
      const previous = vandal.random.below(2) === 0 ? model.get(key) : value;
      const swap = { previous: previous === undefined ? undefined : vandal.give(previous), value: vandal.give(value) };
      const result = await vandal.spoil(raw.compareAndSwap(vandal.give(key), swap));
      expect([result.swapped, vandal.take(result.previous)]).toEqual([model.get(key) === previous, model.get(key)]);
      if (result.swapped) model.set(key, value);
      break;
    }
    case 4: {
      const range = vandal.range();
      const { totalKvs } = await vandal.spoil(raw.checksum(vandal.giveRange(range)));
      expect(totalKvs).toBe(BigInt(inside(model, range).length));
      await vandal.spoil(raw.delete(vandal.give(key)));
      model.delete(key);
      break;
    }
    case 5: {
      const range = { start: key, end: `${key}~` };
      await vandal.spoil(raw.deleteRange(vandal.giveRange(range)));
      for (const [gone] of inside(model, range)) model.delete(gone);
      break;
    }
    default:
      await readSomething(raw, vandal, model);
  }
}

function write(txn: Transaction, vandal: Vandal, model: Model): void {
  const [key, value] = [vandal.key(), vandal.value()];
  if (vandal.random.below(3) === 0) {
    vandal.spoil(txn.delete(vandal.give(key)));
    model.delete(key);
  } else {
    vandal.spoil(txn.put(vandal.give(key), vandal.give(value)));
    model.set(key, value);
  }
}

async function transactionStep(client: TikvClient, vandal: Vandal, model: Model): Promise<void> {
  const txn = await client.begin({ mode: vandal.random.below(2) === 0 ? 'optimistic' : 'pessimistic' });
  const seen = new Map(model);
  for (let i = 0; i < 4; i += 1) {
    write(txn, vandal, seen);
    // Rewrite the same value, so that the rest of a scan has to find its position again.
    await readSomething(txn, vandal, seen, (key) => txn.put(key, seen.get(key) ?? ''));
  }
  const held = vandal.key();
  const [locked] = await vandal.spoil(txn.lockKeys([vandal.give(held)], { returnValues: true }));
  expect(vandal.take(locked?.key)).toBe(held);
  vandal.take(locked?.value);
  expect(vandal.take(await vandal.spoil(txn.getForUpdate(vandal.give(held))))).toBe(seen.get(held));
  vandal.take(txn.primaryKey);
  const [there] = seen.keys();
  if (there !== undefined && txn.mode === 'optimistic') {
    txn.put(there, seen.get(there) ?? '');
    const rejected = thrownBy(() => txn.insert(vandal.give(there), 'again'));
    expect(rejected).toBeInstanceOf(KeyExistsError);
    vandal.take((rejected as KeyExistsError).key);
  }
  await txn.commit();
  model.clear();
  for (const [key, value] of seen) model.set(key, value);
}

function thrownBy(call: () => void): unknown {
  try {
    call();
    return undefined;
  } catch (error) {
    return error;
  }
}

describe('memory has one owner: arguments are overwritten at once, results overwritten and transferred', () => {
  test('property: raw calls match a model', async () => {
    const sim = await Simulated.start();
    const { raw } = await sim.client({ raw: { atomic: true, scanPagePairs: 2, batchKeys: 2, batchPairs: 2 } });
    const work = async (seed: number): Promise<void> => {
      const vandal = new Vandal(seed);
      const model: Model = new Map();
      for (let i = 0; i < rounds; i += 1) {
        if (i === 10 * seed) await sim.cluster.splitRegion(Buffer.from(`${seed}/b3`));
        await rawStep(raw, vandal, model);
      }
      expect(model.size).toBeGreaterThan(0);
    };
    await sim.run(Promise.all([work(1), work(2), work(3), work(4)]));
  });

  test('property: snapshots and transactions match a model', async () => {
    const sim = await Simulated.start();
    const client = await sim.client({ txn: { scanPagePairs: 2, batchGetKeys: 2 } });
    const work = async (seed: number): Promise<void> => {
      const vandal = new Vandal(seed);
      const model: Model = new Map();
      for (let i = 0; i < rounds / 10; i += 1) {
        if (i === seed) await sim.cluster.splitRegion(encodeBytes(Buffer.from(`${seed}/b3`)));
        await transactionStep(client, vandal, model);
        const snapshot = await client.snapshot();
        // More reads than keys, so that the snapshot's cache is used.
        for (let read = 0; read < 12; read += 1) await readSomething(snapshot, vandal, model);
        const [key] = model.keys();
        const entry = key === undefined ? undefined : await snapshot.getWithCommitTs(key);
        expect(vandal.takeOneOfMany(entry?.value)).toBe(key === undefined ? undefined : model.get(key));
      }
      expect(model.size).toBeGreaterThan(0);
    };
    await sim.run(Promise.all([work(1), work(2), work(3), work(4)]));
  });

  test('regions returned by PD, and the keys passed to it', async () => {
    const sim = await Simulated.start();
    const { pd, raw } = await sim.client();
    for (const boundary of ['b', 'd', 'f']) await sim.cluster.splitRegion(Buffer.from(boundary));
    const vandal = new Vandal(1);
    const boundariesOf = (region: RegionInfo | undefined): (string | undefined)[] => {
      for (const boundary of region?.buckets?.keys ?? []) vandal.take(boundary);
      return [vandal.take(region?.meta.startKey), vandal.take(region?.meta.endKey)];
    };
    await sim.run(
      (async () => {
        const requested = (start: string, end: string): PdKeyRange => ({
          startKey: vandal.give(start),
          endKey: vandal.give(end),
        });
        for (let round = 0; round < 2; round += 1) {
          const one = await vandal.spoil(pd.getRegion(vandal.give('c'), { needBuckets: true }));
          expect(boundariesOf(one)).toEqual(['b', 'd']);
          expect(boundariesOf(await vandal.spoil(pd.getPrevRegion(vandal.give('e'))))).toEqual(['b', 'd']);
          expect(boundariesOf(await pd.getRegionById(one?.meta.id ?? 0n))).toEqual(['b', 'd']);
          const some = await vandal.spoil(pd.scanRegions(vandal.give('c'), vandal.give('e'), 9));
          expect(some.map(boundariesOf)).toEqual([
            ['b', 'd'],
            ['d', 'f'],
          ]);
          const many = await vandal.spoil(pd.batchScanRegions([requested('b', 'c'), requested('d', 'e')], 9));
          expect(many.map(boundariesOf)).toEqual([
            ['b', 'd'],
            ['d', 'f'],
          ]);
          await raw.put('c', 'v');
        }
      })(),
    );
  });

  test('tuple keys, prefixes and bounds', async () => {
    const sim = await Simulated.start({ stores: 1 });
    const client = await sim.client();
    const vandal = new Vandal(1);
    const layout = { key: tuple('bytes', 'bytes') };
    await sim.run(
      (async () => {
        const txn = await client.begin();
        const raw = vandal.spoil(client.raw.prefix([vandal.give('raw')], layout));
        const own = vandal.spoil(txn.prefix(vandal.give('txn'), layout));
        await vandal.spoil(raw.put([vandal.give('a'), vandal.give('b')], vandal.give('v')));
        vandal.spoil(own.put([vandal.give('a'), vandal.give('b')], vandal.give('v')));
        for (const view of [raw, own, raw, own]) {
          expect(vandal.take(await vandal.spoil(view.get([vandal.give('a'), vandal.give('b')])))).toBe('v');
          const entries = await vandal.spoil(view.scan({ start: [vandal.give('a')], end: [vandal.give('b')] }));
          expect(entries.map(({ key }) => key.map((part) => vandal.take(part)))).toEqual([['a', 'b']]);
          const iterator = vandal.spoil(view.scanIterator({ start: [vandal.give('a')] }));
          expect((await iterator.next()).done).toBe(false);
          await iterator.return();
        }
        expect(await vandal.spoil(raw.prefix([vandal.give('a')])).count()).toBe(1);
        await txn.rollback();
      })(),
    );
  });

  test('store-wide ranges and lock waits', async () => {
    const sim = await Simulated.start();
    const client = await sim.client();
    const vandal = new Vandal(1);
    await sim.run(
      (async () => {
        await client.runTransaction(async (txn) => Promise.resolve(txn.put('a', '1')));
        await client.runTransaction(async (txn) => Promise.resolve(txn.put('b', '1')));
        await sim.clock.sleep(1000);
        await vandal.spoil(client.admin.unsafeDestroyRange(vandal.giveRange({ start: 'b', end: 'c' })));
        await vandal.spoil(client.admin.compact(vandal.giveRange({ start: 'b', end: 'c' })));
        const pairs = await (await client.snapshot()).scan({});
        expect(vandal.takePairs(pairs)).toEqual([['a', '1']]);
        const holder = await client.begin({ mode: 'pessimistic' });
        await holder.lockKeys(['k']);
        const waiter = await client.begin({ mode: 'pessimistic', resourceGroupTag: Buffer.from('tag') });
        const waiting = waiter.lockKeys(['k']);
        for (let round = 0; round < 2; round += 1) {
          await sim.clock.sleep(100);
          const [wait] = await client.admin.lockWaits();
          expect([vandal.take(wait?.key), vandal.take(wait?.resourceGroupTag)]).toEqual(['k', 'tag']);
        }
        await holder.rollback();
        await waiting;
        await waiter.rollback();
      })(),
    );
  });
});

test('a change feed copies its range, and each key and value that it delivers has its own memory', async () => {
  const sim = await Simulated.start({ stores: 1, apiVersion: 'v2' });
  const client = await sim.client({ apiVersion: 'v2' });
  const vandal = new Vandal(1);
  const range = { start: 'a', end: 'c' };
  const written = ['short', 'x'.repeat(100), 'y'.repeat(long)];
  await sim.run(
    (async () => {
      const txnFeed = await vandal.spoil(client.txn.watch(vandal.giveRange(range)));
      const rawFeed = await vandal.spoil(client.raw.watch(vandal.giveRange(range)));
      for (const value of written) {
        await client.runTransaction(async (txn) => txn.put('b', value));
        await client.raw.put('b', value);
      }
      for (const feed of [txnFeed, rawFeed]) {
        const changes = await nextChanges(feed, written.length);
        expect(
          changes.map(({ key, value, previous }) => [key, value, previous].map((bytes) => vandal.take(bytes))),
        ).toEqual(written.map((value, i) => ['b', value, feed === txnFeed ? written[i - 1] : undefined]));
      }
    })(),
  );
});

test('follow copies its range, and each key and value of its copy has its own memory', async () => {
  const sim = await Simulated.start({ stores: 1 });
  const client = await sim.client();
  const vandal = new Vandal(1);
  await sim.run(client.runTransaction(async (txn) => ['a', 'b', 'c'].forEach((key) => txn.put(key, `${key}!`))));
  const copied: unknown[] = [];
  const synced = new Error('synced');
  const following = client.txn.follow(vandal.giveRange({ start: 'a', end: 'c' }), {
    clear: () => undefined,
    apply: ({ changes }) => copied.push(...changes.flatMap(({ key, value }) => [vandal.take(key), vandal.take(value)])),
    onSynced: () => Promise.reject(synced),
  });
  await expect(sim.run(vandal.spoil(following))).rejects.toBe(synced);
  expect(copied).toEqual(['a', 'a!', 'b', 'b!']);
});
