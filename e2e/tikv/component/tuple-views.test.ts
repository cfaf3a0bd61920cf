import { DecodeError, InvalidArgumentError, encodeTuple, json, text, tuple } from 'tikv-client';
import type { OwnedBytes, TxnReader } from 'tikv-client';
import { describe, expect, expectTypeOf, test } from 'vitest';
import { Simulated } from '../hostile/simulated.js';

const layout = { key: tuple('string', 'integer'), value: json<{ total: number }>() };
// The bytes of 'ada\0x' begin with the bytes of 'ada'.
const keys = [
  ['ada', -1],
  ['ada', 2],
  ['ada', 10],
  ['ada\0x', 0],
  ['adam', 1],
] as const;
const keysOf = <K>(entries: readonly { readonly key: K }[]): K[] => entries.map(({ key }) => key);

describe('a view with tuple keys', () => {
  test('of raw data scans in order, nests, and deletes only its own keys', async () => {
    const simulated = await Simulated.start({ stores: 1 });
    const { raw } = await simulated.client({ raw: { atomic: true } });
    const scenario = async (): Promise<void> => {
      const orders = raw.prefix(['order'], layout);
      for (const key of keys.toReversed()) await orders.put(key, { total: key[1] });
      await raw.put(encodeTuple(['order\0other', 1n]), 'not ours');
      expect(keysOf(await orders.scan())).toEqual(keys);
      expect(await raw.get(encodeTuple(['order', 'ada', 10n]))).toBeDefined();
      expect(keysOf(await orders.scan({ start: ['ada', 2], end: ['adam'] }))).toEqual(keys.slice(1, 4));
      expect(await orders.scan({ start: ['b'], end: ['a'] })).toEqual([]);

      const ofAda = orders.prefix(['ada']);
      expectTypeOf(await ofAda.scan()).items.toEqualTypeOf<{
        readonly key: readonly [number];
        readonly value: { total: number };
      }>();
      expect(keysOf(await ofAda.scan({ reverse: true, start: [0] }))).toEqual([[10], [2]]);
      expect(await ofAda.update([2], (order) => ({ total: (order?.total ?? 0) + 1 }))).toEqual({ total: 3 });
      expect(await orders.prefix(['ada'], text()).get([2])).toBe('{"total":3}');
      await ofAda.deleteAll();
      expect(keysOf(await orders.scan())).toEqual(keys.slice(3));
    };
    await simulated.run(scenario());
  });

  test('of a transaction sees its own writes, and a snapshot reads the same keys', async () => {
    const simulated = await Simulated.start({ stores: 1 });
    const client = await simulated.client();
    const numbersOf = async (reader: TxnReader): Promise<number[]> => {
      const entries = await reader
        .prefix('shop/')
        .prefix('order/', layout)
        .prefix(['ada'])
        .scan({ end: [10] });
      return entries.map(({ key: [number] }) => number);
    };
    const scenario = async (): Promise<void> => {
      await client.runTransaction(async (txn) => {
        const orders = txn.prefix('shop/order/', layout);
        for (const key of keys) orders.insert(key, { total: 1 });
        expect(await numbersOf(txn)).toEqual([-1, 2]);
      });
      await client.runTransaction(
        async (txn) => {
          const orders = txn.prefix('shop/order/', layout);
          expect(await orders.getForUpdate(['ada', 2])).toEqual({ total: 1 });
          orders.delete(['ada', 2]);
        },
        { mode: 'pessimistic' },
      );
      const snapshot = await client.snapshot();
      expect(await numbersOf(snapshot)).toEqual([-1]);
      const bytes = await snapshot.prefix('shop/order/', { key: layout.key }).batchGet([
        ['adam', 1],
        ['adam', 2],
      ]);
      expectTypeOf(bytes).toEqualTypeOf<(OwnedBytes | undefined)[]>();
      expect(bytes.map((value) => value?.length)).toEqual([11, undefined]);
    };
    await simulated.run(scenario());
  });

  test('rejects bad arguments by name, and stores nothing', async () => {
    const simulated = await Simulated.start({ stores: 1 });
    const { raw } = await simulated.client();
    const orders = raw.prefix('order/', layout);
    const calls: [field: string, call: () => unknown][] = [
      // @ts-expect-error a text key
      ['key', () => orders.get('ada')],
      // @ts-expect-error an incomplete key
      ['key', () => orders.put(['ada'], { total: 1 })],
      // @ts-expect-error the wrong element type
      ['key[1]', () => orders.delete(['ada', '1'])],
      ['key[1]', () => orders.put(['ada', 1.5], { total: 1 })],
      ['key[0]', () => orders.put(['\ud800', 1], { total: 1 })],
      // @ts-expect-error a bigint
      ['value', () => orders.put(['ada', 1], { total: 1n })],
      // @ts-expect-error the wrong element type
      ['options.start[0]', () => orders.scan({ start: [1] })],
      // @ts-expect-error an empty bound
      ['options.end', () => orders.count({ end: [] })],
      // @ts-expect-error an incomplete key
      ['options.after', () => orders.scan({ after: ['ada'] })],
      // @ts-expect-error a text prefix
      ['prefix', () => orders.prefix('ada')],
      // @ts-expect-error a whole key
      ['prefix', () => orders.prefix(['ada', 1])],
      // @ts-expect-error a tuple prefix in a view with text keys
      ['prefix', () => raw.prefix('a').prefix(['ada'])],
      // @ts-expect-error a tuple prefix without tuple keys
      ['prefix', () => raw.prefix(['order'], text())],
      // @ts-expect-error a number without a declared type
      ['prefix[1]', () => raw.prefix(['order', 1], layout)],
      // @ts-expect-error not a tuple codec
      ['codec.key', () => raw.prefix('a', { key: text() })],
      // @ts-expect-error a misspelt name
      ['codec', () => raw.prefix('a', { key: layout.key, values: text() })],
    ];
    for (const [field, call] of calls) {
      const { error } = await simulated.timed(async () => call());
      expect(error).toBeInstanceOf(InvalidArgumentError);
      expect(error).toMatchObject({ field });
    }
    expect(await simulated.run(raw.scan({}))).toEqual([]);
  });

  test('names the key of a bad value, even if the caller has since changed its array', async () => {
    const simulated = await Simulated.start({ stores: 1 });
    const { raw } = await simulated.client();
    await simulated.run(raw.prefix('p', { key: layout.key, value: text() }).put(['ada', 1], '{'));
    const key: [string, number] = ['ada', 1];
    const read = simulated.outcome(() => raw.prefix('p', layout).get(key));
    key[1] = 2;
    expect((await simulated.run(read)).error).toMatchObject({ code: 'DECODE', tupleKey: ['ada', 1] });
    await expect(simulated.run(raw.prefix('p', { key: tuple('string') }).scan())).rejects.toThrow(DecodeError);
  });

  test("a view's range is a copy", async () => {
    const { raw } = await (await Simulated.start({ stores: 1 })).client();
    const view = raw.prefix('p');
    view.range.start.fill(0);
    expect([...view.range.start]).toEqual([0x70]);
  });
});

test('a view with only a value codec has text keys, even if the codec is untyped or its values are arrays', async () => {
  const simulated = await Simulated.start({ stores: 1 });
  const client = await simulated.client();
  const [snapshot, txn] = await simulated.run(Promise.all([client.snapshot(), client.begin()]));
  const reader: TxnReader = txn;
  const untyped = Object.create(text()) as ReturnType<typeof JSON.parse>;
  const views = [
    client.raw.prefix<string[]>('a', json()).prefix<number[]>('b', json()),
    snapshot.prefix<string[]>('a', json()).prefix<number[]>('b', json()),
    txn.prefix<string[]>('a', json()).prefix<number[]>('b', json()),
    reader.prefix<string[]>('a', json()).prefix<number[]>('b', json()),
    txn.prefix('a', untyped).prefix('b', untyped),
  ] as const;
  for (const view of views) {
    expectTypeOf<Parameters<typeof view.get>[0]>().toEqualTypeOf<string>();
    expect(Buffer.from(view.range.start).toString()).toBe('ab');
  }
  const inline = txn.prefix('a', {
    key: tuple('string'),
    value: { encode: (n: number) => `${n}`, decode: (bytes) => bytes.length },
  });
  expectTypeOf(await simulated.run(inline.get(['k']))).toEqualTypeOf<number | undefined>();
});
