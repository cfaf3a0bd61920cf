import { readFile } from 'node:fs/promises';
import { gunzipSync } from 'node:zlib';
import { SeededRandom, systemClock } from '@tikv-client/runtime';
import { expect, test } from 'vitest';
import { EtcdStore } from '../store/etcd-store.js';
import { EtcdDatabase } from './etcd-database.js';

test('a corrupt database is either restored and hashed, or rejected with a descriptive error', async () => {
  const packed = new URL('../../test/snapshots/etcd-3.7.1.db.gz', import.meta.url);
  const database = gunzipSync(await readFile(packed));
  const random = new SeededRandom(5);
  const errors = new Set<string>();
  for (let run = 0; run < 200; run += 1) {
    const damaged = Buffer.from(database);
    // Skip the meta pages, which have checksums.
    for (let place = 0; place < 60; place += 1) {
      damaged[8_192 + random.below(damaged.length - 8_192)] = random.below(256);
    }
    const store = await EtcdStore.open({ clock: systemClock });
    try {
      const file = await EtcdDatabase.open((at, length) => Promise.resolve(damaged.subarray(at, at + length)));
      await store.restore(1n, file.chunks());
      await store.hashKeys(0n);
    } catch (error) {
      errors.add(String(error).replaceAll(/\d+/g, 'N'));
    }
    await store.close();
  }
  expect(errors).toContain('BboltError: a key-value pair in the database extends beyond its page');
  expect([...errors].filter((message) => !/^(?:Bbolt|Wire)?Error: /.test(message))).toEqual([]);
});
