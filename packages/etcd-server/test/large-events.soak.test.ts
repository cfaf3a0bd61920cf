import { kvMethods, watchMethods } from '@tikv-client/etcd-proto';
import { expect, test } from 'vitest';
import { everyEngine, needEngine } from './engines.js';
import { ServedStore } from './served-store.js';

const count = 12_000;
const all = { key: Buffer.from('k'), rangeEnd: Buffer.from('l') };

test.for(everyEngine)(
  'the deletion of very many keys is one watch response, and other calls are served meanwhile (%s)',
  async (engine, context) => {
    needEngine(engine, context);
    const served = await ServedStore.start({ maxTxnOps: count, maxRequestBytes: 8_000_000 }, engine);
    const puts = Array.from({ length: count }, (_, place) => ({
      request: {
        $case: 'requestPut',
        requestPut: { key: Buffer.from(`k${place}`), value: Buffer.from(`${place}`) },
      } as const,
    }));
    await served.call(kvMethods.Txn, { success: puts });
    const watches = [true, false].map((fragment) => {
      const watch = served.open(watchMethods.Watch);
      watch.send({ requestUnion: { $case: 'createRequest', createRequest: { ...all, prevKv: true, fragment } } });
      return watch;
    });
    for (const watch of watches) expect((await watch.next()).created).toBe(true);
    await served.call(kvMethods.DeleteRange, all);
    await served.call(kvMethods.Put, { key: Buffer.from('k'), value: Buffer.from('after') });
    expect(watches.map(({ waiting }) => waiting)).toEqual([0, 0]);
    for (const watch of watches) {
      const deleted = await watch.next();
      expect(deleted.events).toHaveLength(count);
      for (const { kv, prevKv } of deleted.events) {
        expect(`k${Buffer.from(prevKv!.value).toString()}`).toBe(Buffer.from(kv!.key).toString());
      }
      const [after] = (await watch.next()).events;
      expect(Buffer.from(after!.kv!.value).toString()).toBe('after');
    }
    await served.close();
  },
);
