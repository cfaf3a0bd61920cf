import type { EtcdClient } from '@tikv-client/etcd-client';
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

describe('a lease', () => {
  test('from grantExpiring deletes its keys while the client is still running', async () => {
    const { id, ttlSeconds } = await run(client.leases.grantExpiring(3));
    expect(ttlSeconds).toBe(3);
    const { revision } = await run(client.put('k', 'v', { lease: id }));
    const watch = await run(client.watch('k', { from: revision + 1n }));
    expect((await run(watch.next())).value?.events.map(({ type }) => type)).toEqual(['delete']);
  });

  test('is kept alive across member failures, and deletes its keys when revoked', async () => {
    const lease = await run(client.leases.grant(5));
    await run(client.put('k', 'v', { lease: lease.id }));
    for (const { name } of etcd.cluster.members) {
      await run(etcd.cluster.killMember(name));
      await run(etcd.clock.sleep(6_000));
      await run(etcd.cluster.startMember(name));
    }
    expect(lease.lost.aborted).toBe(false);
    expect((await run(client.get('k')))?.lease).toBe(lease.id);
    expect((await run(client.leases.timeToLive(lease.id, { keys: true }))).keys).toHaveLength(1);
    await run(lease.revoke());
    expect(await run(client.get('k'))).toBeUndefined();
    expect((await run(client.leases.timeToLive(lease.id))).remainingSeconds).toBe(-1);
  });

  test('outlives a member that falls silent, as do all leases on the same stream', async () => {
    const askedOf: string[] = [];
    const owner = etcd.client({}, 'owner', (inner) => ({
      open: (address, options) => {
        askedOf.push(address);
        return inner.open(address, options);
      },
    }));
    const leases = await run(Promise.all(Array.from({ length: 5 }, () => owner.leases.grant(6))));
    await run(etcd.clock.sleep(3_000));
    expect(askedOf).toHaveLength(1);
    etcd.cutOff({ members: [...askedOf] });
    await run(etcd.clock.sleep(9_000));
    expect(leases.map(({ lost }) => lost.aborted)).toEqual(leases.map(() => false));
  });

  test('may be revoked by a program that exits without awaiting it', async () => {
    const lease = await run(client.leases.grant(20));
    const lock = await run(client.lock('way-out'));
    // An unhandled rejection would fail the whole file.
    void lease.revoke();
    void lock.unlock();
    client.close();
    await run(etcd.clock.sleep(1_000));
    expect([lease.lost.aborted, lock.lost.aborted]).toEqual([true, true]);
    await expect(lease.revoke()).rejects.toThrow('the etcd client is closed');
  });

  test('outlives a member that processes renewals slowly and sequentially (etcd-io/jetcd#749)', async () => {
    const busy = etcd.client({}, 'busy', (inner) => ({
      open: (address, options) => {
        const channel = inner.open(address, options);
        const stream = channel.stream.bind(channel);
        channel.stream = (path, rpcOptions, handlers) => {
          if (!path.endsWith('/LeaseKeepAlive')) return stream(path, rpcOptions, handlers);
          let before = Promise.resolve();
          const onMessage = (message: Uint8Array): void => {
            before = before.then(() => etcd.clock.sleep(80)).then(() => handlers.onMessage(message));
          };
          return stream(path, rpcOptions, { ...handlers, onMessage });
        };
        return channel;
      },
    }));
    // Each lease is due for renewal every 4 s, but the responses to 60 renewals take about 5 s.
    const leases = await run(Promise.all(Array.from({ length: 60 }, () => busy.leases.grant(12))));
    await run(etcd.clock.sleep(40_000));
    expect(leases.filter(({ lost }) => lost.aborted)).toHaveLength(0);
  });

  test('counts its TTL from when the request was sent to the member that granted it', async () => {
    etcd.cutOff({ members: etcd.cluster.endpoints.slice(0, 1) });
    const lease = await run(client.leases.grant(2));
    await run(etcd.clock.sleep(4_000));
    expect(lease.lost.aborted).toBe(false);
  });

  test('outlives ten seconds without a leader, and its keys never disappear (etcd-io/etcd#15922)', async () => {
    // The TTL exceeds the outage of 10 s, because members may need a few more seconds to start.
    const lease = await run(client.leases.grant(20));
    await run(client.put('service/1', 'here', { lease: lease.id }));
    const watch = await run(client.watch({ prefix: 'service/' }));
    const event = watch.next();
    const [, ...others] = etcd.cluster.members.map(({ name }) => name);
    for (const name of others) await run(etcd.cluster.killMember(name));
    await run(etcd.clock.sleep(10_000));
    await run(Promise.all(others.map((name) => etcd.cluster.startMember(name))));
    await run(etcd.clock.sleep(25_000));
    expect(lease.lost.aborted).toBe(false);
    await run(client.put('service/2', 'new'));
    expect((await run(event)).value?.events.map(({ kv }) => kv.keyText)).toEqual(['service/2']);
  });

  test('that cannot be renewed is reported as lost no later than it expires', async () => {
    const lease = await run(client.leases.grant(5));
    await run(client.put('k', 'v', { lease: lease.id }));
    const other = etcd.client();
    let lostAt = Infinity;
    lease.lost.addEventListener('abort', () => (lostAt = etcd.clock.monotonic()));
    const cutAt = etcd.clock.monotonic();
    // The packets of `client` are dropped, and those of `other` pass.
    etcd.cutOff({ host: 'client' });
    await run(etcd.clock.sleep(5_100));
    expect(lostAt).toBeLessThanOrEqual(cutAt + 5_000);
    expect(lease.lost.reason).toMatchObject({ kind: 'leaseLost' });
    etcd.heal();
    await run(etcd.clock.sleep(3_000));
    expect(await run(other.get('k'))).toBeUndefined();
  });

  test('is revoked even if it counts as lost, because the server may still have it', async () => {
    const lease = await run(client.leases.grant(5));
    await run(client.put('k', 'v', { lease: lease.id }));
    const other = etcd.client({}, 'elsewhere');
    etcd.cutOff({ host: 'client' });
    await run(etcd.clock.sleep(4_000));
    // Each new leader restarts the TTL of all leases.
    const members = await run(
      Promise.all(etcd.cluster.endpoints.map((endpoint) => other.maintenance.status({ endpoint }))),
    );
    const at = members.findIndex(({ leader, memberId }) => leader === memberId);
    const next = members[(at + 1) % members.length]!.memberId;
    await run(other.maintenance.moveLeader(next, { endpoint: etcd.cluster.endpoints[at]! }));
    await run(etcd.clock.sleep(1_500));
    expect(lease.lost.aborted).toBe(true);
    etcd.heal();
    expect((await run(other.get('k')))?.text).toBe('v');
    await run(lease.revoke());
    expect(await run(other.get('k'))).toBeUndefined();
  });
});
