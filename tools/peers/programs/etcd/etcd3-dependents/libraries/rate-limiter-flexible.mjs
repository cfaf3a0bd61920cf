// Two rate limiters on separate clients that share their counters.
import assert from 'node:assert/strict';
import { Etcd3 } from 'etcd3';
import limiters from 'rate-limiter-flexible';

const { RateLimiterEtcd, RateLimiterRes } = limiters;
const points = 4;

export async function start(hosts) {
  const clients = [new Etcd3({ hosts }), new Etcd3({ hosts })];
  const [first, second] = clients.map((storeClient) => new RateLimiterEtcd({ storeClient, points, duration: 3600 }));
  return {
    async open() {
      await first.consume('kept', 3);
    },
    async use({ round }) {
      assert.equal((await second.get('kept')).consumedPoints, 3);
      const user = `user ${round}`;
      // The limiters race, and a transaction makes the loser try again.
      for (let used = 0; used < points; used += 2) await Promise.all([first.consume(user), second.consume(user)]);
      assert.equal((await first.get(user)).consumedPoints, points);
      await assert.rejects(first.consume(user), RateLimiterRes);
      assert.equal(await second.delete(user), true);
      assert.equal(await first.get(user), null);
    },
    async close() {
      for (const client of clients) client.close();
    },
  };
}
