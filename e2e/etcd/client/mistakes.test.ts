import {
  InvalidArgumentError,
  NestedTransactionError,
  UndeterminedError,
  json,
  operation,
} from '@tikv-client/etcd-client';
import type { EtcdClient, EtcdNamespace, KeyOrRange, SoftwareTransaction } from '@tikv-client/etcd-client';
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import type { EtcdUnderTest } from './etcd-under-test.js';
import { startEtcd } from './start-etcd.js';
import { until } from './until.js';

let etcd: EtcdUnderTest;
let client: EtcdClient;
let other: EtcdClient;
const run = <T>(work: Promise<T>): Promise<T> => etcd.run(work);
beforeAll(async () => {
  etcd = await startEtcd();
  [client, other] = [etcd.client(), etcd.client({}, 'other')];
});
beforeEach(async () => void (await run(other.delete({ prefix: '' }))));
afterAll(() => etcd.close());

async function contents(): Promise<Record<string, string>> {
  return Object.fromEntries((await run(other.range({ prefix: '' }))).kvs.map((kv) => [kv.keyText, kv.text]));
}

async function add(txn: SoftwareTransaction, key: string): Promise<void> {
  txn.put(key, String(Number((await txn.get(key))?.text ?? 0) + 1));
}

describe('a callback that returns with calls in flight', () => {
  test.each<[string, (txn: SoftwareTransaction) => Promise<unknown>]>([
    ['a put follows a read', (txn) => add(txn, 'credit')],
    ['a put follows two reads', (txn) => txn.get('rate').then(() => add(txn, 'credit'))],
    [
      'a deletion follows a read of a view',
      (txn) =>
        txn
          .prefix('a', json())
          .batchGet(['1', '2'])
          .then(() => txn.delete('b')),
    ],
    [
      'puts follow reads of buffered keys',
      async (txn) => {
        for (let count = 0; count < 20; count += 1) await add(txn, 'debit');
      },
    ],
  ])('commits nothing if %s', async (_name, forgotten) => {
    const running = client.runTransaction((txn) => {
      txn.put('debit', '1');
      void forgotten(txn);
    });
    await expect(run(running)).rejects.toThrow('missing await');
    expect(await contents()).toEqual({});
  });

  test('commits if they only read, and does not conflict on their keys', async () => {
    const racing = async (txn: SoftwareTransaction): Promise<void> => {
      await add(txn, 'debit');
      await other.put('loser', 'changed');
      await Promise.race([txn.get('loser'), Promise.resolve('cached')]);
    };
    await run(client.runTransaction(racing, { maxRetries: 0 }));
    expect(await contents()).toEqual({ debit: '1', loser: 'changed' });
  });
});

describe('a nested transaction', () => {
  test.each<[string, () => Promise<unknown>]>([
    ['runTransaction', () => client.runTransaction((txn) => add(txn, 'app/fees'))],
    ['a namespace', () => client.namespace('app/').runTransaction((txn) => add(txn, 'fees'))],
    ['update', () => client.prefix('app/', json<number>()).update('fees', (fees = 0) => fees + 1)],
  ])('through %s that always conflicts stops the outer one after three runs', async (_name, nested) => {
    const running = client.namespace('a').runTransaction(async (txn) => {
      await add(txn, 'pp/fees');
      await nested();
    });
    const error = await run(running.catch((caught: unknown) => caught));
    const { revision } = await run(other.range('app/fees'));
    expect(error).toBeInstanceOf(NestedTransactionError);
    expect(error).toMatchObject({ runs: 3, committedAt: [revision - 1n, revision] });
    expect(await contents()).toEqual({ 'app/fees': '3' });
  });

  test('is also found if it deletes a key that was read, or writes one that a snapshot overwrites', async () => {
    for (const nested of [
      (txn: SoftwareTransaction) => txn.delete({ prefix: 're' }),
      (txn: SoftwareTransaction) => txn.put('written', ''),
    ]) {
      const outer = async (txn: SoftwareTransaction): Promise<void> => {
        await other.put('read', '');
        await txn.get('read');
        txn.put('written', '');
        await client.runTransaction(nested);
      };
      await expect(run(client.runTransaction(outer, { isolation: 'serializableSnapshot' }))).rejects.toThrow(
        NestedTransactionError,
      );
    }
  });

  test('that is independent, precedes the read or conflicts once is not blamed for the conflicts of others', async () => {
    let runs = 0;
    const outer = async (txn: SoftwareTransaction): Promise<void> => {
      runs += 1;
      await client.runTransaction((inner) => add(inner, 'before'));
      const [created] = await Promise.all(['created', 'before', 'absent'].map((key) => txn.get(key)));
      if (runs > 1 && created === undefined) await client.runTransaction((inner) => add(inner, 'created'));
      await client.runTransaction((inner) => (inner.delete('absent'), add(inner, 'log')));
      await add(txn, 'hot');
      if (runs < 5) await other.put('hot', '0');
    };
    await run(client.runTransaction(outer));
    expect(await contents()).toEqual({ before: '5', created: '1', hot: '1', log: '5' });
  });

  test('is not confused with concurrent transactions of the same client', async () => {
    const increment = (index: number) =>
      client.runTransaction((txn) => add(txn, 'hot').then(() => etcd.clock.sleep(index)), { timeoutMs: 50_000 });
    await run(Promise.all(Array.from({ length: 15 }, (_, index) => increment(index))));
    expect(await contents()).toEqual({ hot: '15' });
  });
});

test('an aborted commit is undetermined, and a marker key makes it safe to run again', async () => {
  const controller = new AbortController();
  const pay = async (txn: SoftwareTransaction): Promise<void> => {
    if (await txn.get('done')) return;
    txn.put('done', '');
    await add(txn, 'paid');
    etcd.cutOff({ host: 'client', oneWay: 'answers' });
  };
  const running = client.runTransaction(pay, { signal: controller.signal }).catch((error: unknown) => error);
  await run(until(etcd.clock, async () => (await other.get('done')) !== undefined));
  controller.abort('too slow');
  expect(await run(running)).toBeInstanceOf(UndeterminedError);
  expect(await running).toMatchObject({ cause: 'too slow' });
  etcd.heal();
  await run(client.runTransaction(pay));
  expect(await contents()).toEqual({ done: '', paid: '1' });
});

describe.each<[string, (keys: EtcdNamespace, range: KeyOrRange) => Promise<unknown>]>([
  ['delete', (keys, range) => keys.delete(range)],
  ['txn', (keys, range) => keys.txn({ success: [operation.delete(range)] })],
  ['a nested txn', (keys, range) => keys.txn({ success: [operation.txn({ success: [operation.delete(range)] })] })],
  ['runTransaction', (keys, range) => keys.runTransaction((txn) => txn.delete(range))],
])('an undefined end in %s', (_name, remove) => {
  const range = { start: 'log/', end: undefined };
  beforeEach(async () => void (await run(other.put('app/users', 'kept'))));

  test('deletes without a bound, and warns once', async () => {
    const emitWarning = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
    onTestFinished(() => emitWarning.mockRestore());
    const lenient = etcd.client();
    for (const prefix of ['app/', 'other/']) await run(remove(lenient.namespace(prefix), range));
    expect(emitWarning.mock.calls).toMatchObject([[expect.any(String), { code: 'ETCD_UNDEFINED_BOUND' }]]);
    expect(await contents()).toEqual({});
  });

  test('is rejected with strictDeleteBounds, unlike an omitted end or a read', async () => {
    const strict = etcd.client({ strictDeleteBounds: true }).namespace('app/');
    await expect(run(remove(strict, range))).rejects.toThrow(InvalidArgumentError);
    expect((await run(strict.range(range))).count).toBe(1n);
    await run(remove(strict, { start: 'log/' }));
    expect(await contents()).toEqual({});
  });
});
