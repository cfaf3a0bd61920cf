import { compare, EtcdError, operation } from '@tikv-client/etcd-client';
import type { EtcdClient } from '@tikv-client/etcd-client';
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
const run = <T>(work: Promise<T>): Promise<T> => etcd.run(work);
async function texts(range: Parameters<EtcdClient['scan']>[0], options?: Parameters<EtcdClient['scan']>[1]) {
  const found: string[] = [];
  for await (const kv of client.scan(range, options)) found.push(kv.keyText);
  return found;
}

describe('keys', () => {
  test('and values keep a leading U+FEFF, and cannot have a lone surrogate', async () => {
    await run(client.put('\uFEFFmarked', '\uFEFFport=80'));
    const kv = (await run(client.get('\uFEFFmarked')))!;
    expect([kv.keyText, kv.text]).toEqual(['\uFEFFmarked', '\uFEFFport=80']);
    await run(client.delete(kv.keyText));
    await expect(async () => run(client.put('cut\uD83D', 'v'))).rejects.toThrow('key must be well-formed Unicode');
  });

  test('are written, read with their revisions, and deleted', async () => {
    const { revision, previous } = await run(client.put('a', 'one'));
    expect(previous).toBeUndefined();
    const kv = (await run(client.get('a')))!;
    expect([kv.keyText, kv.text, kv.createRevision, kv.modRevision, kv.version]).toEqual([
      'a',
      'one',
      revision,
      revision,
      1n,
    ]);
    const again = await run(client.put('a', 'two', { previous: true }));
    expect(again.previous?.text).toBe('one');
    expect((await run(client.get('a', { revision })))?.text).toBe('one');
    const gone = await run(client.delete('a', { previous: true }));
    expect([gone.deleted, gone.previous[0]?.text]).toEqual([1n, 'two']);
    expect(await run(client.get('a'))).toBeUndefined();
  });

  test('results survive JSON.stringify', async () => {
    const written = await run(client.put('json', 'a'));
    const found = await run(client.range('json'));
    const both = await run(client.txn({ success: [operation.range('json'), operation.delete('json')] }));
    const { revision } = written;
    expect(JSON.parse(JSON.stringify({ written, found, both }))).toMatchObject({
      written: { revision: String(revision) },
      found: { kvs: [{ key: 'json', value: 'a', modRevision: String(revision) }], count: '1' },
      both: { results: [{ count: '1' }, { deleted: '1', revision: String(revision + 1n) }] },
    });
  });

  test('a descending scan of many pages returns every key once', async () => {
    const names = Array.from({ length: 190 }, (_, i) => `long/${String(i).padStart(3, '0')}`);
    const value = new Uint8Array(100_000);
    for (const name of names) await run(client.put(name, value));
    expect(await run(texts({ prefix: 'long/' }, { descending: true }))).toEqual(names.toReversed());
  });

  test('a scan pages over any number of keys at one revision, in both directions', async () => {
    const names = Array.from({ length: 250 }, (_, i) => `scan/${String(i).padStart(3, '0')}`);
    for (const name of names) await run(client.put(name, 'x'));
    const reading = client.scan({ prefix: 'scan/' });
    const first = (await run(reading.next())).value;
    await run(client.delete({ prefix: 'scan/2' }));
    const rest: string[] = [first!.keyText];
    for (;;) {
      const { done, value } = await run(reading.next());
      if (done === true) break;
      rest.push(value.keyText);
    }
    expect(rest).toEqual(names);
    expect(await run(texts({ prefix: 'scan/' }, { descending: true }))).toEqual(names.slice(0, 200).reverse());
    expect(await run(texts({ start: 'scan/005', end: 'scan/008' }))).toEqual(['scan/005', 'scan/006', 'scan/007']);
  });

  test('a transaction executes one branch, with results typed by its operations', async () => {
    const create = (value: string) =>
      client.txn({
        compare: [compare.absent('t')],
        success: [operation.put('t', value), operation.range('t')],
        failure: [operation.range('t')],
      });
    const first = await run(create('one'));
    expect(first.succeeded && first.results[1].kvs[0]?.text).toBe('one');
    const second = await run(create('two'));
    expect(second.succeeded ? undefined : second.results[0].kvs[0]?.text).toBe('one');
    const nested = await run(
      client.txn({
        success: [operation.txn({ compare: [compare.value('t', '=', 'one')], success: [operation.delete('t')] })],
      }),
    );
    expect(nested.succeeded && nested.results[0].succeeded && nested.results[0].results[0].deleted).toBe(1n);
  });

  test('a rejection by etcd is an EtcdError with its kind and message', async () => {
    const { revision } = await run(client.put('c', '1'));
    await run(client.put('c', '2'));
    await run(client.compact(revision + 1n));
    const error = await run(client.get('c', { revision: 1n }).catch((reason: unknown) => reason));
    expect(error).toBeInstanceOf(EtcdError);
    expect(error).toMatchObject({ kind: 'compacted', text: 'etcdserver: mvcc: required revision has been compacted' });
    const twice = { success: [operation.put('c', '1'), operation.put('c', '2')] };
    await expect(run(client.txn(twice))).rejects.toMatchObject({ kind: 'duplicateKey' });
  });

  test('invalid arguments are rejected before anything is sent, with an error that names the field', async () => {
    await expect(client.put('', 'x')).rejects.toMatchObject({ code: 'INVALID_ARGUMENT', field: 'key' });
    await expect(client.get('a', { revison: 1n } as never)).rejects.toMatchObject({ field: 'options.revison' });
    await expect(client.txn({ compare: ['a'] as never })).rejects.toMatchObject({ field: 'txn.compare[0]' });
    await expect(client.range({ prefix: 'a', end: 'b' } as never)).rejects.toMatchObject({ field: 'range' });
  });
});
