import { compare, json, operation, text, tuple } from '@tikv-client/etcd-client';
import type { EtcdClient, EtcdNamespace, KeyValue } from '@tikv-client/etcd-client';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { EtcdUnderTest } from './etcd-under-test.js';
import { startEtcd } from './start-etcd.js';

let etcd: EtcdUnderTest;
let client: EtcdClient;
beforeAll(async () => {
  etcd = await startEtcd();
  client = etcd.client();
});
afterAll(() => etcd.close());

/** A test whose whole body runs on the cluster's clock. */
const inTime = (body: () => Promise<void>) => () => etcd.run(body());
const names = (kvs: readonly KeyValue[]): string[] => kvs.map(({ keyText }) => keyText);

async function scanned(keys: EtcdNamespace, descending = false): Promise<string[]> {
  const found: string[] = [];
  for await (const { keyText } of keys.scan({ prefix: '' }, { descending })) found.push(keyText);
  return found;
}

describe('a namespace', () => {
  test(
    'reads and deletes only its own keys, also with open ranges',
    inTime(async () => {
      const app = client.namespace('a').namespace('/');
      for (const key of ['a.', 'a/1', 'a/2', 'a/3', 'a0']) await client.put(key, key);
      expect((await app.put('1', 'new', { previous: true })).previous?.keyText).toBe('1');
      expect((await client.get('a/1'))?.text).toBe('new');
      expect(names((await app.range({ start: '2' })).kvs)).toEqual(['2', '3']);
      expect(names((await app.range({ start: '', end: '3' })).kvs)).toEqual(['1', '2']);
      expect(await scanned(app, true)).toEqual(['3', '2', '1']);
      expect(names((await app.delete({ prefix: '' }, { previous: true })).previous)).toEqual(['1', '2', '3']);
      expect(names((await client.range({ prefix: 'a' })).kvs)).toEqual(['a.', 'a0']);
    }),
  );

  test(
    'works at the end of the key space',
    inTime(async () => {
      const last = client.namespace(Uint8Array.of(0xff));
      await last.put('k', '');
      expect(await scanned(last)).toEqual(['k']);
    }),
  );

  test(
    'applies to conditions, nested transactions and watches',
    inTime(async () => {
      const app = client.namespace('b/');
      await app.put('k', 'old');
      const watch = await app.watch({ prefix: '' }, { previous: true });
      await client.put('b0', 'outside');
      const inner = operation.txn({
        compare: [compare.absent('k')],
        failure: [operation.put('k', 'new', { previous: true }), operation.range({ prefix: '' })],
      });
      const response = await app.txn({ compare: [compare.value('k', '=', 'old')], success: [inner] });
      expect(response).toMatchObject({
        succeeded: true,
        results: [{ succeeded: false, results: [{ previous: { keyText: 'k' } }, { kvs: [{ keyText: 'k' }] }] }],
      });
      expect((await watch.next()).value?.events).toMatchObject([
        { kv: { keyText: 'k', text: 'new' }, previous: { keyText: 'k', text: 'old' } },
      ]);
      watch.close();
    }),
  );

  test(
    'has its own locks and elections, and the condition lock.held works in any namespace',
    inTime(async () => {
      const [one, other] = [client.namespace('c/'), client.namespace('d/')];
      const [lock, unrelated] = [await one.lock('job'), await other.lock('job')];
      expect(await client.tryLock('c/job')).toBeUndefined();
      const holds = (): Promise<boolean[]> =>
        Promise.all([client, one, other].map(async (keys) => (await keys.txn({ compare: [lock.held] })).succeeded));
      expect(await holds()).toEqual([true, true, true]);
      await Promise.all([lock.unlock(), unrelated.unlock()]);
      expect(await holds()).toEqual([false, false, false]);

      const leadership = await one.campaign('boss', 'first');
      await leadership.proclaim('second');
      expect((await client.leader('c/boss'))?.text).toBe('second');
      expect(await other.leader('boss')).toBeUndefined();
      await leadership.resign();
    }),
  );

  test(
    'scans a range that is long enough to be streamed',
    inTime(async () => {
      const app = client.namespace('e/');
      const keys = Array.from({ length: 1_200 }, (_, i) => String(i).padStart(4, '0'));
      for (let at = 0; at < keys.length; at += 100) {
        await app.txn({ success: keys.slice(at, at + 100).map((key) => operation.put(key, '')) });
      }
      const found: string[] = [];
      for await (const { keyText } of app.scan({ prefix: '' })) {
        if (found.push(keyText) === 1) await app.delete({ prefix: '1' });
      }
      expect(found).toEqual(keys);
    }),
  );
});

describe('text', () => {
  test(
    'from keyText addresses the same key, or is rejected if the key is not valid UTF-8',
    inTime(async () => {
      const app = client.namespace('f/');
      for (const key of ['id', '\uFEFFid', '\uFFFD', Uint8Array.of(0xff)]) await app.put(key, '\uFEFFvalue');
      const [, marked, , binary] = (await app.range({ prefix: '' })).kvs;
      expect(marked?.text).toBe('\uFEFFvalue');
      await app.delete(marked!.keyText);
      await expect(app.delete(binary!.keyText)).rejects.toMatchObject({ code: 'INVALID_ARGUMENT' });
      expect(await scanned(app)).toEqual(['id', '\uFFFD', '\uDCFF']);
    }),
  );
});

describe('a typed view', () => {
  test(
    'writes and reads values with a codec',
    inTime(async () => {
      const users = client.namespace('g/').prefix('users/', json<{ age: number }>());
      await users.put('ada', { age: 36 });
      await users.put('grace', { age: 85 });
      expect((await client.get('g/users/ada'))?.text).toBe('{"age":36}');
      expect(await users.scan({ reverse: true, limit: 1 })).toEqual([{ key: 'grace', value: { age: 85 } }]);
      expect(await users.count()).toBe(2);
      await users.delete('grace');
      const values = await users.batchGet([...Array.from({ length: 130 }, () => 'grace'), 'ada']);
      expect(values.slice(129)).toEqual([undefined, { age: 36 }]);
      await client.put('g/users/ada', '{');
      await expect(users.get('ada')).rejects.toMatchObject({ name: 'DecodeError', key: 'ada' });
    }),
  );

  test(
    'orders tuple keys by their elements',
    inTime(async () => {
      const orders = client.prefix('h/', { key: tuple('string', 'integer'), value: text() });
      for (const number of [10, 9]) await orders.put(['ada', number], `order ${number}`);
      expect((await orders.scan()).map(({ value }) => value)).toEqual(['order 9', 'order 10']);
    }),
  );
});
