import {
  EtcdLeaseInvalidError,
  EtcdLockFailedError,
  GRPCUnavailableError,
  LeaseState,
  NotCampaigningError,
} from '@tikv-client/etcd3';
import { describe, expect, test } from 'vitest';
import { collect, useSimulatedCluster } from './simulated.js';

const { etcd, connect, run, pass, until } = useSimulatedCluster();

describe('a lease', () => {
  test('needs a TTL of at least one second', async () => {
    const client = connect();
    for (const ttl of [0, 0.5, -1, NaN]) expect(() => client.lease(ttl)).toThrow(RangeError);
    await run(client.lease(1).grant());
  });

  test('is renewed immediately and then periodically, until it is released', async () => {
    const client = connect();
    const lease = client.lease(6);
    const [renewals, losses] = [collect(lease, 'keepaliveSucceeded'), collect(lease, 'lost')];
    await run(lease.put('k').value('v'));
    await pass(500);
    expect(renewals).toMatchObject([{ ID: await lease.grant(), TTL: '6' }]);
    await pass(20_000);
    expect(renewals).toHaveLength(11);
    lease.release();
    expect(await run(client.get('k'))).toBe('v');
    await pass(8_000);
    expect(await run(client.get('k'))).toBeNull();
    expect(losses).toEqual([]);
  });

  test.each([{ autoKeepAlive: false }, {}])(
    'with %j that is released before its grant is never renewed',
    async (options) => {
      const client = connect();
      const lease = client.lease(3, options);
      if (!('autoKeepAlive' in options)) lease.release();
      await run(lease.put('k'));
      await pass(5_000);
      expect(await run(client.get('k'))).toBeNull();
    },
  );

  test.each([0, 3_000])('that is cut off %i ms after its grant is lost before its key is deleted', async (ms) => {
    const lease = connect().lease(5);
    const [failures, losses] = [collect(lease, 'keepaliveFailed'), collect(lease, 'lost')];
    const id = await run(lease.grant().then((granted) => (ms === 0 && etcd().cutOff({ host: 'client' }), granted)));
    await pass(ms);
    etcd().cutOff({ host: 'client' });
    const other = connect('other');
    await run(other.put('k').value('v').lease(id));
    const lostAtDeletion: number[] = [];
    (await run(other.watch().key('k').create())).on('delete', () => lostAtDeletion.push(losses.length));
    await until(() => lostAtDeletion.length > 0);
    expect(lostAtDeletion).toEqual([1]);
    expect(losses[0]).toBeInstanceOf(EtcdLeaseInvalidError);
    expect(failures.length).toBeGreaterThan(0);
  });

  test('whose grant fails emits that error', async () => {
    for (const { name } of etcd().cluster.members) await run(etcd().cluster.killMember(name));
    const lease = connect().lease(10);
    const losses = collect(lease, 'lost');
    await expect(run(lease.grant())).rejects.toBeInstanceOf(GRPCUnavailableError);
    expect(lease.state).toBe(LeaseState.Revoked);
    await until(() => losses.length === 1);
  });

  test('emits lost for every call that finds it gone, also after revoke', async () => {
    const lease = connect().lease(10);
    const losses = collect(lease, 'lost');
    await run(lease.revoke());
    await run(lease.revoke());
    expect(losses).toEqual([]);
    await expect(run(lease.put('k'))).rejects.toBeInstanceOf(EtcdLeaseInvalidError);
    await expect(run(lease.keepaliveOnce())).rejects.toBeInstanceOf(EtcdLeaseInvalidError);
    expect(losses).toHaveLength(2);
  });

  test('does not emit lost on a closed client, where a listener would request leases forever', async () => {
    const client = connect();
    const losses = [collect(client.lease(10), 'lost')];
    await pass(1_000);
    client.close();
    losses.push(collect(client.lease(10), 'lost'));
    await pass(30_000);
    expect(losses).toEqual([[], []]);
  });
});

describe('a lock', () => {
  test('is released when the work fails', async () => {
    const client = connect();
    await expect(run(client.lock('l').do(() => Promise.reject(new Error('failed'))))).rejects.toThrow('failed');
    expect(await run(client.get('l'))).toBeNull();
  });

  test('can be released after a second acquire has failed, which leaves no lease', async () => {
    const client = connect();
    const lock = await run(client.lock('l').acquire());
    await expect(run(lock.acquire())).rejects.toBeInstanceOf(EtcdLockFailedError);
    await run(lock.release());
    expect((await run(client.leaseClient.leaseLeases())).leases).toEqual([]);
  });

  test('is not acquired if its lease is lost before the response arrives', async () => {
    const client = connect('client', {
      defaultCallOptions: ({ method }) => {
        if (method === 'txn') etcd().cutOff({ host: 'client', oneWay: 'answers' });
        return {};
      },
    });
    const outcome = client
      .lock('l')
      .ttl(2)
      .acquire()
      .catch((error: unknown) => error);
    await pass(5_000);
    await run(connect('other').lock('l').acquire());
    etcd().heal();
    expect(await run(outcome)).toBeInstanceOf(EtcdLockFailedError);
  });

  test('is not released by earlier work of the same object that has lost it', async () => {
    const client = connect();
    const lock = client.lock('l');
    const finishers: (() => void)[] = [];
    const work = () => new Promise<void>((resolve) => finishers.push(resolve));
    const first = lock.do(work);
    await until(() => finishers.length === 1);
    await run(client.leaseClient.leaseRevoke({ ID: (await lock.leaseId()) as string }));
    const second = lock.do(work);
    await until(() => finishers.length === 2);
    finishers[0]?.();
    await run(first);
    await expect(run(client.lock('l').acquire())).rejects.toBeInstanceOf(EtcdLockFailedError);
    finishers[1]?.();
    await run(second);
    expect(await run(client.get('l'))).toBeNull();
  });

  test('can be acquired from a mock whose grant has no TTL', async () => {
    const client = connect();
    client.mock({ exec: async <T>() => ({ ID: '1', succeeded: true }) as T });
    expect(await run(client.lock('l').do(() => 'done'))).toBe('done');
  });

  test('is not kept if its transaction got no response', async () => {
    const client = connect('client', {
      defaultCallOptions: ({ method }) => {
        if (method === 'txn') etcd().cutOff({ host: 'client', oneWay: 'answers' });
        return {};
      },
    });
    await expect(run(client.lock('l').acquire())).rejects.toThrow('undetermined');
    etcd().heal();
    await pass(40_000);
    expect(await run(connect('other').get('l'))).toBeNull();
  });
});

describe('an election', () => {
  async function candidates(...hosts: string[]) {
    const campaigns = [];
    for (const host of hosts) {
      const campaign = connect(host).election('e', 5).campaign(host);
      campaigns.push({ campaign, elected: collect(campaign, 'elected'), errors: collect(campaign, 'error') });
      await pass(500);
    }
    return campaigns as [(typeof campaigns)[0], (typeof campaigns)[0], (typeof campaigns)[0]];
  }

  test('elects neither a candidate that has resigned nor the one behind it while the leader stays', async () => {
    const [a, b, c] = await candidates('a', 'b', 'c');
    await run(b.campaign.resign());
    await pass(1_000);
    expect([a, b, c].map(({ elected }) => elected.length)).toEqual([1, 0, 0]);
    await run(a.campaign.resign());
    await run(c.campaign.wait());
    await run(c.campaign.wait());
    expect([b.elected, b.errors]).toEqual([[], []]);
    await expect(b.campaign.proclaim('x')).rejects.toBeInstanceOf(NotCampaigningError);
  });

  test('does not elect a candidate whose key was deleted', async () => {
    const [a, b] = await candidates('a', 'b');
    await run(
      connect()
        .delete()
        .key(await b.campaign.getCampaignKey()),
    );
    await run(a.campaign.resign());
    await expect(run(b.campaign.wait())).rejects.toBeInstanceOf(NotCampaigningError);
    expect(b.elected).toEqual([]);
  });

  test('fails a leader that is cut off before it elects the next, and an observer follows', async () => {
    const [a, b] = await candidates('a', 'b');
    const observer = await run(connect().election('e').observe());
    const changes = collect(observer, 'change');
    expect(observer.leader()).toBe('a');
    etcd().cutOff({ host: 'a' });
    expect(await run(b.campaign.wait().then(() => a.errors.length))).toBe(1);
    for (const value of ['b', 'renamed']) await run(b.campaign.proclaim(value).then(() => etcd().clock.sleep(500)));
    await run(b.campaign.resign());
    await until(() => !observer.hasLeader);
    expect(changes).toEqual(['b', 'renamed', undefined]);
    await run(observer.cancel());
  });

  test('is joined once if the response to the join is lost', async () => {
    const { clock } = etcd();
    let joins = 0;
    const client = connect('client', {
      defaultCallOptions: ({ method }) => {
        if (method !== 'txn') return {};
        if (joins++ === 0) etcd().cutOff({ host: 'client', oneWay: 'answers' });
        else etcd().heal();
        return { deadline: clock.now() + 500 };
      },
    });
    await run(client.election('e').campaign('a').wait());
    expect((await run(client.getAll().exec())).kvs).toMatchObject([{ version: '1' }]);
  });
});
