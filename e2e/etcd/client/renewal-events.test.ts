import type { EtcdClient, Lease, RenewalEvent } from '@tikv-client/etcd-client';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { EtcdUnderTest } from './etcd-under-test.js';
import { startEtcd } from './start-etcd.js';
import { until } from './until.js';

let etcd: EtcdUnderTest;
let client: EtcdClient;
beforeAll(async () => {
  etcd = await startEtcd();
  client = etcd.client();
});
afterAll(() => etcd.close());

/** A test whose whole body runs on the cluster's clock. */
const inTime = (body: () => Promise<void>) => () => etcd.run(body());

function eventsOf(lease: Lease): RenewalEvent[] {
  const events: RenewalEvent[] = [];
  lease.onRenewal((event) => events.push(event));
  return events;
}

test(
  'a lease reports each renewal, and that it was revoked elsewhere',
  inTime(async () => {
    const lease = await client.leases.grant(6);
    const events = eventsOf(lease);
    lease.onRenewal(() => expect.unreachable())();
    await until(etcd.clock, () => events.length >= 2);
    await client.leases.revoke(lease.id);
    await until(etcd.clock, () => lease.lost.aborted);
    expect([...events.slice(0, 2), ...events.slice(-2)]).toMatchObject([
      { type: 'sent' },
      { type: 'renewed', ttlSeconds: 6, header: { clusterId: lease.header.clusterId } },
      { type: 'sent' },
      { type: 'failed', error: { kind: 'leaseNotFound' } },
    ]);
  }),
);

test.each(['silent', 'unreachable'])('a lease reports a member that is %s, also as the cause of its loss', (fault) =>
  inTime(async () => {
    const lease = await etcd.client({}, fault).leases.grant(9);
    const events = eventsOf(lease);
    const fail = (): void => etcd.cutOff({ host: fault });
    if (fault === 'silent') fail();
    else await etcd.cluster.killMember(etcd.cluster.members[0]!.name);
    await until(etcd.clock, () => lease.lost.aborted);
    if (fault === 'silent') etcd.heal();
    else await etcd.cluster.startMember(etcd.cluster.members[0]!.name);
    expect(events.slice(0, 2)).toMatchObject([{ type: 'sent' }, { type: 'failed', error: { kind: 'unavailable' } }]);
    expect(lease.lost.reason).toMatchObject({
      message: expect.stringContaining('no member renewed it'),
      cause: { kind: 'unavailable' },
    });
  })(),
);

test.each(['sent', 'renewed', 'failed'])('a listener may release its lease at the event %s', (type) =>
  inTime(async () => {
    const lease = await client.leases.grant(6);
    lease.onRenewal((event) => event.type === type && lease.release());
    const later = eventsOf(lease);
    if (type === 'failed') etcd.cutOff({ host: 'client' });
    await until(etcd.clock, () => lease.lost.aborted);
    etcd.heal();
    expect(later.map((event) => event.type)).not.toContain(type);
    expect(lease.lost.reason).toMatchObject({ message: expect.stringContaining('released') });
  })(),
);
