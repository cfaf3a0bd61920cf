// A Keyv cache on `@keyv/etcd`.
import assert from 'node:assert/strict';
import { KeyvEtcd } from '@keyv/etcd';
import { Keyv } from 'keyv';

export async function start(endpoints) {
  // The store takes one address. The last member is never the one that is killed for good.
  const url = `etcd://${endpoints.at(-1)}`;
  const open = (namespace, options) => new Keyv({ store: new KeyvEtcd(url, options), namespace, throwOnErrors: true });
  const [lasting, cleared] = [open('lasting'), open('cleared')];
  // With a TTL, the store attaches every key to one lease, which it never renews.
  const leased = open('leased', { ttl: 3_600_000 });
  return {
    async open() {
      await lasting.set('kept', { since: 'the start' });
    },
    async use({ round }) {
      assert.deepEqual(await lasting.get('kept'), { since: 'the start' });
      await leased.set('round', round);
      assert.equal(await leased.get('round'), round);

      for (const key of ['a', 'b', 'c']) await cleared.set(key, [key, round]);
      assert.deepEqual([await cleared.delete('c'), await cleared.delete('c')], [true, false]);
      assert.deepEqual([await cleared.has('a'), await cleared.has('c')], [true, false]);
      assert.deepEqual(await cleared.get(['a', 'c']), [['a', round], undefined]);
      const values = [];
      for await (const [, value] of cleared.iterator()) values.push(...value);
      assert.deepEqual(values, ['a', round, 'b', round]);
      await cleared.clear();
      assert.equal(await cleared.get('a'), undefined);
    },
    async close() {
      await Promise.all([lasting, cleared, leased].map((cache) => cache.disconnect()));
    },
  };
}
