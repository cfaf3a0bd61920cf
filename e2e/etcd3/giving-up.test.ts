import type { Etcd3 } from '@tikv-client/etcd3';
import { describe, expect, test } from 'vitest';
import { useSimulatedCluster } from './simulated.js';

const { etcd, connect, run, pass } = useSimulatedCluster();

const keys = (): Promise<string[]> => run(connect('other').getAll().keys());
const leases = async (): Promise<unknown[]> => (await run(connect('other').leaseClient.leaseLeases())).leases;
/** Closes the client as soon as the call has settled, as a program's `finally` does. */
const thenClose = <T>(client: Etcd3, call: Promise<T>): Promise<T> => run(call.finally(() => client.close()));

describe('a lock whose transaction got no response', () => {
  /** Returns a client whose transaction is applied, and whose responses are lost until its next revocation. */
  const unlucky = (onRevoke = (): void => etcd().heal()): Etcd3 =>
    connect('client', {
      defaultCallOptions: ({ method }) => {
        if (method === 'txn') etcd().cutOff({ host: 'client', oneWay: 'answers' });
        if (method === 'leaseRevoke') onRevoke();
        return {};
      },
    });

  test('is free if the client is closed right after the failure', async () => {
    const client = unlucky();
    await expect(thenClose(client, client.lock('l').acquire())).rejects.toThrow('undetermined');
    expect(await keys()).toEqual([]);
  });

  test('is free although the deadline of its options has passed', async () => {
    const lock = unlucky()
      .lock('l')
      .options({ deadline: etcd().clock.now() + 500 });
    await expect(run(lock.acquire())).rejects.toThrow('undetermined');
    expect(await keys()).toEqual([]);
  });

  test('waits one second for an unreachable cluster, and is free when that is back', async () => {
    const { clock } = etcd();
    const deadline = clock.now() + 500;
    const lock = unlucky(() => etcd().cutOff({ host: 'client' })).lock('l');
    await expect(run(lock.options({ deadline }).acquire())).rejects.toThrow('undetermined');
    expect(clock.now() - deadline).toBe(1_000);
    etcd().breakConnections('client');
    await pass(2_000);
    expect(await keys()).toEqual(['l']);
    etcd().heal();
    await pass(2_000);
    expect(await keys()).toEqual([]);
  });
});

describe('a campaign leaves nothing behind if the client is closed right after', () => {
  test('its error', async () => {
    let transactions = 0;
    const client = connect('client', {
      defaultCallOptions: ({ method }) => {
        // The first transaction joins the queue.
        if (method === 'txn' && ++transactions === 2) throw new Error('no options');
        return {};
      },
    });
    await expect(thenClose(client, client.election('e').campaign('a').wait())).rejects.toThrow('no options');
    expect(await keys()).toEqual([]);
  });

  test('a proclamation that finds its key gone', async () => {
    const client = connect();
    const campaign = await run(client.election('e').campaign('a').wait());
    await run(client.delete().all());
    await expect(thenClose(client, campaign.proclaim('b'))).rejects.toThrow('no longer exists');
    expect(await leases()).toEqual([]);
  });

  test('the second of two calls of resign', async () => {
    const client = connect();
    const campaign = await run(client.election('e').campaign('a').wait());
    const first = campaign.resign();
    await thenClose(client, campaign.resign());
    await first;
    expect(await keys()).toEqual([]);
  });
});

test('a campaign reports its error if the client closes during the revocation', async () => {
  let transactions = 0;
  const client = connect('client', {
    defaultCallOptions: ({ method }) => {
      if (method === 'txn' && ++transactions === 2) throw new Error('no options');
      if (method === 'leaseRevoke') queueMicrotask(() => client.close());
      return {};
    },
  });
  await expect(run(client.election('e').campaign('a').wait())).rejects.toThrow('no options');
});
