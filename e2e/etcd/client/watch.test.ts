import { getEventListeners } from 'node:events';
import type { EtcdClient, Watch } from '@tikv-client/etcd-client';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import type { EtcdUnderTest } from './etcd-under-test.js';
import { startEtcd } from './start-etcd.js';

let etcd: EtcdUnderTest;
let client: EtcdClient;
beforeEach(async () => {
  etcd = await startEtcd(3);
  client = etcd.client();
});
afterEach(() => etcd.close());
const run = <T>(work: Promise<T>): Promise<T> => etcd.run(work);

/** Reads until `count` events have arrived, and returns each as `key=value`. */
async function read(watch: Watch, count: number): Promise<string[]> {
  const seen: string[] = [];
  while (seen.length < count) {
    const { done, value } = await watch.next();
    if (done === true) break;
    for (const { type, kv } of value.events) seen.push(type === 'put' ? `${kv.keyText}=${kv.text}` : `-${kv.keyText}`);
  }
  return seen;
}

describe('a watch', () => {
  test('delivers the writes after it is established, with their previous values on request', async () => {
    await run(client.put('w/a', '0'));
    const watch = await run(client.watch({ prefix: 'w/' }, { previous: true }));
    await run(client.put('w/a', '1'));
    const { value } = await run(watch.next());
    expect(value?.events.map(({ kv, previous }) => [kv.text, previous?.text])).toEqual([['1', '0']]);
    expect(watch.position).toBe(value!.revision + 1n);
    watch.close();
    expect(await run(watch.next())).toEqual({ done: true, value: undefined });
  });

  test('loses no event while members are killed one after the other', async () => {
    const writer = etcd.client();
    const watch = await run(client.watch({ prefix: 'w/' }));
    const expected = Array.from({ length: 60 }, (_, i) => `w/${i}=${i}`);
    const reading = read(watch, expected.length);
    for (const [i, { name }] of etcd.cluster.members.entries()) {
      await run(etcd.cluster.killMember(name));
      for (let n = i * 20; n < i * 20 + 20; n++) {
        // A write without a response may have been applied, so read to find out.
        await run(writer.put(`w/${n}`, String(n)).catch(() => undefined));
        while ((await run(writer.get(`w/${n}`)))?.text !== String(n)) await run(writer.put(`w/${n}`, String(n)));
      }
      await run(etcd.cluster.startMember(name));
    }
    const seen = await run(reading);
    expect([...new Set(seen)]).toEqual(expected);
  });

  test('misses nothing when its connection breaks before the first event (shubhamranjan/dotnet-etcd#310)', async () => {
    const watch = await run(etcd.client({}, 'far').watch({ prefix: 'p/' }));
    etcd.cutOff({ host: 'far' });
    etcd.breakConnections('far');
    await run(client.put('p/1', '1'));
    etcd.heal();
    await run(client.put('p/2', '2'));
    expect(await run(read(watch, 2))).toEqual(['p/1=1', 'p/2=2']);
  });

  test('resumes after the last delivered revision, not after the current revision of the member (shubhamranjan/dotnet-etcd#310)', async () => {
    const { revision } = await run(client.put('start', ''));
    const value = 'x'.repeat(400_000);
    for (let i = 0; i < 12; i++) await run(client.put(`p/${i}`, value));
    const watch = await run(etcd.client({}, 'far').watch({ prefix: 'p/' }, { from: revision + 1n }));
    const seen = (await run(watch.next())).value!.events.map(({ kv }) => kv.keyText);
    expect(seen.length).toBeLessThan(12);
    etcd.breakConnections('far');
    while (seen.length < 12) for (const { kv } of (await run(watch.next())).value!.events) seen.push(kv.keyText);
    expect(seen).toEqual(Array.from({ length: 12 }, (_, i) => `p/${i}`));
  });

  test('and a list together miss no change of several writers (k3s-io/kine#676, xline-kv/Xline#848)', async () => {
    const revisions: bigint[] = [];
    const writers = Array.from({ length: 6 }, async (_, writer) => {
      for (let i = 0; i < 8; i++) revisions.push((await client.put(`w/${writer}/${i}`, '')).revision);
    });
    const reader = etcd.client();
    const known = new Set<string>();
    const listed = await run(reader.range({ prefix: 'w/' }));
    let from = listed.revision + 1n;
    for (const kv of listed.kvs) known.add(kv.keyText);
    const missed: string[] = [];
    while (known.size < 48) {
      const watch = await run(reader.watch({ prefix: 'w/' }, { from }));
      for (const { kv } of (await run(watch.next())).value!.events) known.add(kv.keyText);
      watch.close();
      const { kvs, revision } = await run(reader.range({ prefix: 'w/' }));
      // A change that is in neither the list nor an event so far would be lost to a cache.
      const between = await run(reader.range({ prefix: 'w/' }, { revision: watch.position - 1n }));
      missed.push(...between.kvs.map(({ keyText }) => keyText).filter((key) => !known.has(key)));
      for (const kv of kvs) known.add(kv.keyText);
      from = revision + 1n;
    }
    await run(Promise.all(writers));
    expect(missed).toEqual([]);
    expect(new Set(revisions).size).toBe(48);
  });

  test('whose reader is slow misses nothing, even if the unread events exceed watchBufferBytes', async () => {
    const slow = etcd.client({ watchBufferBytes: 1_000 });
    const watch = await run(slow.watch('big'));
    for (let i = 0; i < 40; i++) await run(client.put('big', `${i}`.padEnd(200, ' ')));
    const seen = await run(read(watch, 40));
    expect(seen.map((text) => Number(text.slice('big='.length)))).toEqual(Array.from({ length: 40 }, (_, i) => i));
  });

  test('from a compacted revision fails with an error that names the oldest available revision', async () => {
    for (let i = 0; i < 5; i++) await run(client.put('a', String(i)));
    const { revision } = await run(client.put('a', 'last'));
    await run(client.compact(revision));
    const gone = await run(client.watch('a', { from: 2n }));
    await expect(run(gone.next())).rejects.toMatchObject({ kind: 'compacted', compactRevision: revision });
    expect(await run(gone.next())).toEqual({ done: true, value: undefined });
    const history = await run(client.watch('a', { from: revision }));
    expect(await run(read(history, 1))).toEqual(['a=last']);
  });

  test('fails when its signal aborts, and other watches on the same stream continue', async () => {
    const ended = new AbortController();
    const first = await run(client.watch('a', { signal: ended.signal }));
    const second = await run(client.watch('a'));
    const waiting = first.next();
    ended.abort(new Error('enough'));
    await expect(waiting).rejects.toThrow('enough');
    await run(client.put('a', '1'));
    expect(await run(read(second, 1))).toEqual(['a=1']);
  });

  test('leaves no listener on its signal, however it ends', async () => {
    const { signal } = new AbortController();
    await run(client.put('a', '1'));
    const { revision } = await run(client.put('a', '2'));
    await run(client.compact(revision));
    const gone = await run(client.watch('a', { from: 1n, signal }));
    await expect(run(gone.next())).rejects.toMatchObject({ kind: 'compacted' });
    const closed = await run(client.watch('a', { signal }));
    closed.close();
    expect(getEventListeners(signal, 'abort')).toEqual([]);
  });

  test('with an invalid start revision is rejected with an error that names the option', async () => {
    await expect(client.watch('a', { from: 5 as never })).rejects.toMatchObject({ field: 'from' });
  });
});
