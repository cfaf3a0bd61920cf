import assert from 'node:assert/strict';
import { simulateEtcd } from '@tikv-client/app-simulator';
import { operation } from '@tikv-client/etcd-client';
import type { EtcdClient } from '@tikv-client/etcd-client';
import type { Application } from './application.js';

async function read(client: EtcdClient, key: string): Promise<number> {
  return Number((await client.get(key))?.text ?? 0);
}

export const etcdApplications = {
  // The corrected version is the lock recipe of the manual.
  'lock-without-fencing': (isFixed, search) =>
    simulateEtcd({
      ...search,
      setup: () => ({ increments: 0 }),
      async run({ client, state }) {
        const lock = await client.lock('locks/count', { ttlSeconds: 5 });
        try {
          const put = operation.put('count', String((await read(client, 'count')) + 1));
          const { succeeded } = await client.txn({ compare: isFixed ? [lock.held] : [], success: [put] });
          if (succeeded) state.increments += 1;
        } finally {
          await lock.unlock();
        }
      },
      async check({ client, state }) {
        const count = await read(client, 'count');
        assert.ok(count >= state.increments, `the count is ${count} after ${state.increments} increments`);
      },
    }),

  'registration-without-a-lease': (isFixed, search) =>
    simulateEtcd({
      ...search,
      async run({ client, clock, id }) {
        const lease = isFixed ? await client.leases.grant(5) : undefined;
        await client.put(`services/${id}`, 'up', { lease: lease?.id });
        await clock.sleep(100);
        await client.delete(`services/${id}`);
      },
      async check({ client, clock }) {
        await clock.sleep(8_000);
        const { kvs } = await client.range({ prefix: 'services/' });
        assert.equal(kvs.length, 0, 'a dead service is still registered');
      },
    }),

  'watch-without-a-revision': (isFixed, search) =>
    simulateEtcd({
      ...search,
      run: {
        async writer({ client, clock, signal }) {
          while (!signal.aborted) {
            await clock.sleep(3_000);
            await client.put('config', String(clock.now()));
          }
        },
        async cache({ client, signal }) {
          const { kvs, revision } = await client.range('config');
          let version = kvs[0]?.version ?? 0n;
          const watch = await client.watch('config', { from: isFixed ? revision + 1n : undefined, signal });
          for await (const { events } of watch) {
            for (const { kv } of events) assert.equal(kv.version, (version += 1n), 'the cache has missed a change');
          }
        },
      },
    }),

  'lost-lease-ignored': (isFixed, search) =>
    simulateEtcd({
      ...search,
      async run({ client, clock, id, signal }) {
        const register = async (): Promise<AbortSignal> => {
          const lease = await client.leases.grant(5);
          await client.put(`services/${id}`, 'up', { lease: lease.id });
          return lease.lost;
        };
        let lost = await register();
        while (!signal.aborted) {
          const isListed = (await client.get(`services/${id}`)) !== undefined;
          await clock.sleep(2_000);
          if (isFixed && lost.aborted) lost = await register();
          else assert.ok(isListed, 'a running service is not registered');
        }
      },
    }),
} satisfies Record<string, Application>;
