import { bigint, json, text } from 'tikv-client';
import type { PrefixEntry, TxnReader } from 'tikv-client';
import { describe, expect, test } from 'vitest';
import { Simulated } from '../hostile/simulated.js';

interface User {
  readonly name: string;
  readonly age: number;
}

const users: readonly [string, User][] = ['ada', 'bob', 'cyd', 'dan', 'eve'].map((name, age) => [name, { name, age }]);
const keysOf = (entries: readonly PrefixEntry<unknown>[]): string[] => entries.map(({ key }) => key);

describe('a view of what is stored under a prefix', () => {
  test('raw data: typed values, pages after a cursor, both directions, counts, nested prefixes', async () => {
    const simulated = await Simulated.start({ stores: 1 });
    const { raw } = await simulated.client();
    const run = <T>(promise: Promise<T>): Promise<T> => simulated.run(promise);
    await run(raw.batchPut(['user', 'user.', 'user0', 'vser/x'].map((key) => ({ key, value: 'not ours' }))));
    await run(simulated.cluster.splitRegion('user/c').then(() => undefined));

    const view = raw.prefix('user/', json<User>());
    for (const [key, user] of users) await run(view.put(key, user));
    expect(await run(view.get('bob'))).toEqual({ name: 'bob', age: 1 });
    expect(await run(view.get('nobody'))).toBeUndefined();
    expect(await run(view.batchGet(['eve', 'nobody']))).toEqual([{ name: 'eve', age: 4 }, undefined]);
    expect(await run(view.count())).toBe(5);
    expect(await run(view.scan())).toEqual(users.map(([key, value]) => ({ key, value })));

    const first = await run(view.scan({ limit: 2 }));
    expect(keysOf(first)).toEqual(['ada', 'bob']);
    expect(keysOf(await run(view.scan({ limit: 2, after: first.at(-1)?.key })))).toEqual(['cyd', 'dan']);
    expect(keysOf(await run(view.scan({ after: 'carl', limit: 1 })))).toEqual(['cyd']);
    expect(keysOf(await run(view.scan({ after: 'eve' })))).toEqual([]);
    expect(keysOf(await run(view.scan({ reverse: true, limit: 2 })))).toEqual(['eve', 'dan']);
    expect(keysOf(await run(view.scan({ reverse: true, after: 'bob' })))).toEqual(['ada']);
    expect(await run(view.count({ after: 'bob' }))).toBe(3);

    const nested = view.prefix('ada/', bigint());
    await run(nested.put('visits', 2n ** 70n));
    expect(await run(nested.get('visits'))).toBe(2n ** 70n);
    expect(Buffer.from((await run(raw.get('user/ada/visits'))) ?? []).toString()).toBe(String(2n ** 70n));
    await run(nested.deleteAll());
    await run(view.delete('ada'));
    expect(await run(view.count())).toBe(4);
    await run(view.deleteAll());
    expect(await run(view.count())).toBe(0);
    expect(await run(raw.scan({}))).toHaveLength(4);
  });

  test('a function that takes a TxnReader reads from both a transaction and a snapshot', async () => {
    const simulated = await Simulated.start({ stores: 1 });
    const client = await simulated.client();
    const agesOf = async (reader: TxnReader): Promise<(number | undefined)[]> => {
      const view = reader.prefix('user/', json<User>());
      const visits = await view.prefix('ada/', bigint()).get('visits');
      return [(await view.get('eve'))?.age, visits === undefined ? undefined : Number(visits)];
    };
    const read = async (): Promise<unknown> => {
      const txn = await client.begin();
      txn.prefix('user/', json<User>()).put('eve', { name: 'eve', age: 4 });
      txn.prefix('user/ada/', bigint()).put('visits', 7n);
      const own = await agesOf(txn);
      const before = await agesOf(await client.snapshot());
      await txn.commit();
      return [own, before, await agesOf(await client.snapshot())];
    };
    expect(await simulated.run(read())).toEqual([
      [4, 7],
      [undefined, undefined],
      [4, 7],
    ]);
  });

  test('raw data: typed updates, each counted once', async () => {
    const simulated = await Simulated.start({ stores: 1 });
    const { raw } = await simulated.client({ raw: { atomic: true } });
    const run = <T>(promise: Promise<T>): Promise<T> => simulated.run(promise);
    const view = raw.prefix('user/', json<User>());
    const older = (user: User = { name: 'ada', age: 0 }): User => ({ ...user, age: user.age + 1 });
    await run(Promise.all(Array.from({ length: 20 }, async () => view.update('ada', older))));
    expect(await run(view.update('ada', older))).toEqual({ name: 'ada', age: 21 });
    expect(await run(view.update('ada', () => undefined))).toEqual({ name: 'ada', age: 21 });
    expect(await run(view.update('bob', (user) => user))).toBeUndefined();
    const late = view.update('ada', (async () => older()) as never);
    await expect(run(late)).rejects.toThrow('change must be a synchronous function');
    await expect(view.update('ada', 5 as never)).rejects.toThrow('change must be a function');
    expect(await run(view.get('ada'))).toEqual({ name: 'ada', age: 21 });
    expect(await run(raw.prefix('n/', bigint()).update('visits', (visits = 0n) => visits + 1n))).toBe(1n);
    expect(await run(raw.increment('n/visits'))).toBe(2n);
  });

  test('transactions see their own writes in it, and snapshots see committed data', async () => {
    const simulated = await Simulated.start({ stores: 1 });
    const client = await simulated.client();
    const run = <T>(promise: Promise<T>): Promise<T> => simulated.run(promise);
    const seen = await run(
      client.runTransaction(async (txn) => {
        const view = txn.prefix('note/', text());
        view.put('a', 'one');
        view.insert('b', 'two');
        view.prefix('deep/').put('c', 'three');
        view.delete('a');
        return view.scan();
      }),
    );
    expect(seen).toEqual([
      { key: 'b', value: 'two' },
      { key: 'deep/c', value: 'three' },
    ]);
    const notes = (await run(client.snapshot())).prefix('note/', text());
    expect(await run(notes.scan())).toEqual(seen);
    expect(await run(notes.prefix('deep/').get('c'))).toBe('three');
    await run(
      client.runTransaction(
        async (txn) => {
          const view = txn.prefix('note/', text());
          expect(await view.getForUpdate('b')).toBe('two');
          await view.deleteAll();
          expect(await view.count()).toBe(0);
        },
        { mode: 'pessimistic' },
      ),
    );
    expect(await run(notes.count())).toBe(2);
    expect(await run((await run(client.snapshot())).prefix('note/').count())).toBe(0);
  });

  test('a lone surrogate is rejected wherever a string becomes bytes, and a leading U+FEFF is kept', async () => {
    const simulated = await Simulated.start({ stores: 1 });
    const client = await simulated.client();
    const txn = await simulated.run(client.begin());
    const view = txn.prefix('name/', text());
    const cut = 'ada😀'.slice(0, 4);
    const calls: readonly (() => unknown)[] = [
      () => view.put(cut, 'v'),
      () => view.put('k', cut),
      () => view.get(cut),
      () => view.scan({ after: cut }),
      () => view.prefix(cut),
      () => txn.prefix(cut),
      () => txn.delete(cut),
      () => txn.put('k', cut),
      () => txn.batchGet([cut]),
      () => txn.scan({ prefix: cut }),
      () => client.raw.put(cut, 'v'),
      () => client.raw.batchPut([{ key: 'k', value: cut }]),
      () => client.raw.deleteRange({ start: 'a', end: cut }),
      () => client.admin.splitRegions([cut]),
    ];
    for (const call of calls) {
      await expect(simulated.run(Promise.resolve().then(call))).rejects.toMatchObject({
        code: 'INVALID_ARGUMENT',
        message: expect.stringContaining('well-formed Unicode') as string,
      });
    }
    view.put('\uFEFF😀', '\uFEFFv');
    expect(await simulated.run(view.scan())).toEqual([{ key: '\uFEFF😀', value: '\uFEFFv' }]);
    await simulated.run(txn.rollback());
  });

  test('invalid arguments are rejected by name, and data of another type gives a clear error', async () => {
    const simulated = await Simulated.start({ stores: 1 });
    const { raw } = await simulated.client();
    const view = raw.prefix('x/', json());
    expect(() => raw.prefix('')).toThrow('prefix must be at least 1 byte long, got an empty string');
    expect(() => raw.prefix('x', 5 as never)).toThrow(
      'codec must be an object with encode and decode, as json() makes',
    );
    expect(() => view.prefix('')).toThrow('prefix must be');
    await expect(view.get(5 as never)).rejects.toThrow('key must be a string, got a number');
    await expect(view.scan({ limit: -1 })).rejects.toThrow('limit must be');
    await expect(view.scan({ nonsense: 1 } as never)).rejects.toMatchObject({ code: 'INVALID_ARGUMENT' });
    await simulated.run(raw.put('x/bad', 'no json'));
    await expect(simulated.run(view.get('bad'))).rejects.toThrow('the value is not JSON');
    await expect(simulated.run(raw.prefix('x/', bigint()).get('bad'))).rejects.toThrow('not an integer');
    await simulated.run(raw.put(Uint8Array.of(0x79, 0xff), 'v'));
    await expect(simulated.run(raw.prefix('y').scan())).rejects.toThrow('not valid UTF-8');
  });
});
