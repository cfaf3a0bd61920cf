import type { EtcdClient } from '@tikv-client/etcd-client';
import { operation } from '@tikv-client/etcd-client';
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

describe('a lock', () => {
  test('has one holder at a time, in request order, with increasing tokens', async () => {
    const clients = [client, etcd.client(), etcd.client()];
    const untilInLine = async (count: bigint): Promise<void> => {
      while ((await client.range({ prefix: 'job/' })).count < count) await etcd.clock.sleep(10);
    };
    const held: number[] = [];
    const tokens: bigint[] = [];
    let inside = 0;
    await run(
      Promise.all(
        clients.map(async (one, i) => {
          await untilInLine(BigInt(i));
          const lock = await one.lock('job');
          if (i === 0) await untilInLine(3n);
          inside += 1;
          expect(inside).toBe(1);
          held.push(i);
          tokens.push(lock.token);
          await etcd.clock.sleep(200);
          inside -= 1;
          await lock.unlock();
        }),
      ),
    );
    expect(held).toEqual([0, 1, 2]);
    expect(tokens).toEqual([...tokens].sort((a, b) => Number(a - b)));
    expect((await run(client.range({ prefix: 'job/' }))).count).toBe(0n);
  });

  test('needs a name, because it would otherwise cover all keys that begin with a slash', async () => {
    const refused = { code: 'INVALID_ARGUMENT', field: 'name' };
    await expect(run(client.lock(''))).rejects.toMatchObject(refused);
    await expect(run(client.campaign('', 'me'))).rejects.toMatchObject(refused);
    await expect(run(client.leader(''))).rejects.toMatchObject(refused);
  });

  test('rejects the late write of a holder that was paused past its TTL', async () => {
    const lock = await run(client.lock('job', { ttlSeconds: 2 }));
    etcd.cutOff({ host: 'client' });
    await run(etcd.clock.sleep(8_000));
    etcd.heal();
    expect(lock.lost.aborted).toBe(true);
    const next = await run(etcd.client().lock('job'));
    expect(next.token > lock.token).toBe(true);
    const late = await run(client.txn({ compare: [lock.held], success: [operation.put('result', 'late')] }));
    expect(late.succeeded).toBe(false);
    const timely = await run(client.txn({ compare: [next.held], success: [operation.put('result', 'new')] }));
    expect(timely.succeeded).toBe(true);
  });

  test('stays held after the signal and timeout of its acquisition have fired (vitessio/vitess#11794)', async () => {
    const asking = new AbortController();
    const lock = await run(client.lock('kept', { ttlSeconds: 3, timeoutMs: 2_000, signal: asking.signal }));
    asking.abort(new Error('the request is over'));
    await run(etcd.clock.sleep(15_000));
    expect(lock.lost.aborted).toBe(false);
    expect(await run(client.txn({ compare: [lock.held] }))).toMatchObject({ succeeded: true });
    await run(lock.unlock());
  });

  test('that times out leaves no key in the queue', async () => {
    const lock = await run(client.lock('job'));
    await expect(run(etcd.client().lock('job', { timeoutMs: 1_000 }))).rejects.toMatchObject({
      code: 'DEADLINE_EXCEEDED',
      what: 'lock: other clients are ahead in the queue',
    });
    await run(etcd.clock.sleep(100));
    expect((await run(client.range({ prefix: 'job/' }))).count).toBe(1n);
    await run(lock.unlock());
  });

  test('that gets no response does not blame other clients', async () => {
    etcd.cutOff({});
    await expect(run(client.lock('job', { timeoutMs: 1_000 }))).rejects.toMatchObject({
      what: 'lock: no member has responded',
    });
    etcd.heal();
  });

  // In etcd-io/etcd#22123, the key stayed and could not be removed.
  test('whose release fails is reported as lost, and is released by the next attempt', async () => {
    const lock = await run(client.lock('job', { ttlSeconds: 600 }));
    await expect(run(lock.unlock({ signal: AbortSignal.abort(new Error('no time')) }))).rejects.toThrow('no time');
    expect(lock.lost.aborted).toBe(true);
    await run(lock.unlock());
    expect((await run(client.range({ prefix: 'job/' }))).count).toBe(0n);
  });

  // In etcd-io/etcd#21128, the wait failed and the key stayed in the queue.
  test('can be waited for across compactions and member restarts', async () => {
    const lock = await run(client.lock('job', { ttlSeconds: 600 }));
    const second = etcd.client().lock('job', { ttlSeconds: 600 });
    await run(etcd.clock.sleep(1_000));
    await run(client.put('other', '1'));
    const { revision } = await run(client.put('other', '2'));
    await run(client.compact(revision));
    for (const { name } of etcd.cluster.members) {
      await run(etcd.cluster.killMember(name));
      await run(etcd.clock.sleep(3_000));
      await run(etcd.cluster.startMember(name));
    }
    await run(lock.unlock());
    expect((await run(second)).token > lock.token).toBe(true);
  });
});

test('a key without a lease under the name is reported immediately, and neither waited for nor skipped', async () => {
  await run(client.put('jobs/1', 'mail'));
  const refusal = { kind: 'keyWithoutLease', message: expect.stringContaining('the key jobs/1 has no lease') };
  await expect(run(client.lock('jobs'))).rejects.toMatchObject(refusal);
  await expect(run(client.campaign('jobs', 'a'))).rejects.toMatchObject(refusal);
  await expect(run(client.leader('jobs'))).rejects.toMatchObject(refusal);
  // Another kind of client is already waiting for that key, which also blocks later callers.
  const lease = await run(client.leases.grant(60));
  await run(client.put('jobs/other', '', { lease: lease.id }));
  await expect(run(client.lock('jobs'))).rejects.toMatchObject(refusal);
  await run(lease.revoke());
  await run(client.delete('jobs/1'));
  await run((await run(client.lock('jobs'))).unlock());
});

test('an election has one leader, whose value others see', async () => {
  const leadership = await run(client.campaign('boss', 'a'));
  const rival = etcd.client();
  const second = rival.campaign('boss', 'b');
  expect((await run(rival.leader('boss')))?.text).toBe('a');
  leadership.key.fill(0x7a);
  await run(leadership.proclaim('a2'));
  expect((await run(rival.leader('boss')))?.text).toBe('a2');
  await run(leadership.resign());
  await run(second);
  expect((await run(client.leader('boss')))?.text).toBe('b');
  await expect(run(leadership.proclaim('a3'))).rejects.toMatchObject({ kind: 'lockLost' });
});

test('a candidate whose lease has expired gets an error instead of the leadership (etcd-io/etcd#22387)', async () => {
  const leadership = await run(client.campaign('boss', 'x'));
  const second = etcd.client({}, 'far').campaign('boss', 'y', { ttlSeconds: 5 });
  const outcome = second.catch((error: unknown) => error);
  await run(etcd.clock.sleep(1_000));
  etcd.cutOff({ host: 'far' });
  await run(etcd.clock.sleep(10_000));
  etcd.heal();
  expect(await run(outcome)).toMatchObject({ kind: 'leaseLost' });
  await run(leadership.resign());
  expect(await run(client.leader('boss'))).toBeUndefined();
});
