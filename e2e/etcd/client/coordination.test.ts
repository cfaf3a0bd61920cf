import type { EtcdClient } from '@tikv-client/etcd-client';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { EtcdUnderTest } from './etcd-under-test.js';
import { startEtcd } from './start-etcd.js';
import { until } from './until.js';

let etcd: EtcdUnderTest;
let client: EtcdClient;
let other: EtcdClient;
beforeAll(async () => {
  etcd = await startEtcd();
  [client, other] = [etcd.client(), etcd.client({}, 'other')];
});
afterAll(() => etcd.close());

/** A test whose whole body runs on the cluster's clock. */
const inTime = (body: () => Promise<void>) => () => etcd.run(body());
const etcd3Compatible = true;

describe('tryLock', () => {
  test(
    'has exactly one winner among simultaneous callers, and leaves no key of the others',
    inTime(async () => {
      const tries = await Promise.all([client, other, client, other].map((one) => one.tryLock('race')));
      const winners = tries.filter((lock) => lock !== undefined);
      expect(winners).toHaveLength(1);
      expect((await client.range({ prefix: 'race/' })).count).toBe(1n);
      const waiting = other.lock('race');
      await until(etcd.clock, async () => (await client.range({ prefix: 'race/' })).count === 2n);
      await winners[0]!.unlock();
      expect(await client.tryLock('race')).toBeUndefined();
      const next = await waiting;
      expect(next.token).toBeGreaterThan(winners[0]!.token);
      await next.unlock();
    }),
  );

  test(
    'reports an outage as an error, not as a held lock',
    inTime(async () => {
      etcd.cutOff({ host: 'other' });
      const failure = await other.tryLock('free', { timeoutMs: 300 }).catch((error: unknown) => error);
      etcd.heal();
      expect(failure).toMatchObject({ name: 'DeadlineExceededError' });
    }),
  );

  test(
    'fails with keyWithoutLease if a key without a lease would block it forever',
    inTime(async () => {
      await client.put('data/1', '');
      await expect(client.tryLock('data')).rejects.toMatchObject({ kind: 'keyWithoutLease' });
      for (const acquire of ['lock', 'tryLock'] as const) {
        await expect(client[acquire]('data/1', { etcd3Compatible })).rejects.toMatchObject({ kind: 'keyWithoutLease' });
      }
    }),
  );
});

describe('the lease of a lock or leadership', () => {
  test(
    'takes further keys, which are deleted on release',
    inTime(async () => {
      const lock = await client.lock('owner');
      const leadership = await client.campaign('chair', 'me');
      expect((await other.get(leadership.key))?.lease).toBe(leadership.lease);
      await client.put('owner-address', 'here', { lease: lock.lease });
      await lock.unlock();
      expect(await other.get('owner-address')).toBeUndefined();
      await leadership.resign();
    }),
  );
});

describe('an etcd3-compatible lock', () => {
  test(
    'counts any leased key under its name as a holder',
    inTime(async () => {
      const lease = await other.leases.grant(30);
      await other.put('svc/1', 'address', { lease: lease.id });
      expect(await client.tryLock('svc', { etcd3Compatible })).toBeUndefined();
      await lease.revoke();
    }),
  );

  test(
    'names the key that an etcd3 client holds when it times out, and campaign() suggests election/NAME',
    inTime(async () => {
      const old = await other.leases.grantExpiring(60);
      await other.put('busy', '', { lease: old.id });
      const options = { etcd3Compatible: true, timeoutMs: 3_000 };
      await expect(client.lock('busy', options)).rejects.toThrow('an etcd3 client holds the key busy');
      await expect(client.campaign('busy', 'me', options)).rejects.toThrow("'election/NAME'");
    }),
  );

  test(
    'waits until an etcd3 client releases its key, then holds both that key and a key in the queue',
    inTime(async () => {
      const old = await other.leases.grant(30);
      await other.put('deploy', '', { lease: old.id });
      expect(await client.tryLock('deploy', { etcd3Compatible })).toBeUndefined();
      await expect(client.lock('deploy', { etcd3Compatible, timeoutMs: 500 })).rejects.toMatchObject({
        name: 'DeadlineExceededError',
      });
      const waiting = client.lock('deploy', { etcd3Compatible });
      await old.revoke();
      const lock = await waiting;
      expect((await other.get('deploy'))?.lease).toBe((await other.get(lock.key))?.lease);
      expect(await other.tryLock('deploy')).toBeUndefined();
      await lock.unlock();
      expect((await other.range({ prefix: 'deploy' })).count).toBe(0n);

      const tried = await client.tryLock('deploy', { etcd3Compatible });
      expect(await other.get('deploy')).toBeDefined();
      await tried?.unlock();
    }),
  );
});

describe('observeLeader', () => {
  test(
    'yields each leader and value, and undefined while there is none',
    inTime(async () => {
      const leaders = client.observeLeader('boss');
      const next = async (): Promise<string | undefined> => (await leaders.next()).value?.text;
      expect(await next()).toBeUndefined();
      const first = await other.campaign('boss', 'first');
      expect(await next()).toBe('first');
      const campaign = other.campaign('boss', 'second');
      await until(etcd.clock, async () => (await client.range({ prefix: 'boss/' })).count === 2n);
      await first.proclaim('still first');
      expect(await next()).toBe('still first');
      etcd.breakConnections('client');
      await first.resign();
      expect(await next()).toBe('second');
      await (await campaign).resign();
      expect(await next()).toBeUndefined();
      const pending = leaders.next();
      await leaders.return?.();
      expect((await pending).done).toBe(true);
    }),
  );

  test(
    'reports the beginning and the end of an outage once each, and not its own end',
    inTime(async () => {
      const changes: unknown[] = [];
      const leaders = etcd.client({ timeoutMs: 500 }, 'observer').observeLeader('mayor', {
        onConnectionChange: (connected, cause) => changes.push([connected, cause?.name]),
      });
      await leaders.next();
      etcd.cutOff({ host: 'observer' });
      etcd.breakConnections('observer');
      await until(etcd.clock, () => changes.length > 0);
      const leadership = await other.campaign('mayor', 'new');
      // Several attempts to reconnect fail in this time.
      await etcd.clock.sleep(2_000);
      etcd.heal();
      expect((await leaders.next()).value?.text).toBe('new');
      await leaders.return?.();
      expect(changes).toEqual([
        [false, 'EtcdError'],
        [true, undefined],
      ]);
      await leadership.resign();
      expect(() => client.observeLeader('mayor', { onConnectionChange: 1 as never })).toThrow('a function');
    }),
  );

  test(
    'fails when its client is closed',
    inTime(async () => {
      const closing = etcd.client();
      const leaders = closing.observeLeader('nobody');
      await leaders.next();
      const pending = leaders.next();
      closing.close();
      await expect(pending).rejects.toMatchObject({ name: 'ClosedError' });
    }),
  );
});

describe('a lease', () => {
  test(
    'outlives its TTL when it is released by one client and adopted by another',
    inTime(async () => {
      const granted = await client.leases.grant(5);
      await client.put('handed-over', '', { lease: granted.id });
      granted.release();
      await granted[Symbol.asyncDispose]();
      expect(granted.lost.aborted).toBe(true);
      const adopted = await other.leases.adopt(granted.id);
      expect(await other.leases.adopt(granted.id)).toBe(adopted);

      const abandoned = await client.leases.grant(5);
      await client.put('abandoned', '', { lease: abandoned.id });
      abandoned.release();
      expect(await client.get('abandoned')).toBeDefined();
      await until(etcd.clock, async () => (await client.get('abandoned')) === undefined);
      expect([(await client.get('handed-over'))?.lease, adopted.lost.aborted]).toEqual([granted.id, false]);
      await adopted.revoke();
      expect(await client.get('handed-over')).toBeUndefined();
    }),
  );

  test(
    'can still be revoked after its release',
    inTime(async () => {
      const lease = await client.leases.grant(60);
      await client.put('released', '', { lease: lease.id });
      lease.release();
      await lease.revoke();
      expect(await client.get('released')).toBeUndefined();
    }),
  );

  test(
    'can be renewed once by its ID, until it is gone',
    inTime(async () => {
      const { id } = await client.leases.grantExpiring(60);
      const remaining = async (): Promise<number> => (await client.leases.timeToLive(id)).remainingSeconds;
      await until(etcd.clock, async () => (await remaining()) <= 56);
      expect(await other.leases.renew(id)).toEqual({ id, ttlSeconds: 60 });
      expect(await remaining()).toBeGreaterThan(56);
      await client.leases.revoke(id);
      await expect(other.leases.renew(id)).rejects.toMatchObject({ kind: 'leaseNotFound' });
      await expect(other.leases.adopt(id)).rejects.toMatchObject({ kind: 'leaseNotFound' });
    }),
  );
});

test(
  'a watch reports an outage and its recovery, and misses nothing',
  inTime(async () => {
    const notices: unknown[] = [];
    const watch = await client.watch('watched', {
      onConnectionChange: (connected, cause) => notices.push([connected, watch.connected, cause?.kind]),
    });
    expect([watch.connected, notices]).toEqual([true, []]);
    etcd.breakConnections('client');
    await other.put('watched', 'meanwhile');
    expect((await watch.next()).value?.events[0]?.kv.text).toBe('meanwhile');
    watch.close();
    expect(watch.connected).toBe(false);
    expect(notices).toEqual([
      [false, false, 'unavailable'],
      [true, true, undefined],
    ]);
  }),
);
