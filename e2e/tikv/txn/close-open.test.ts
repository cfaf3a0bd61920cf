import { createTikvClient } from 'tikv-client';
import { describe, expect, test } from 'vitest';
import { failure, withTxn } from './txn-setup.js';

const small = { flushKeys: 10, flushBytes: 1, maxBufferedBytes: 10_000 };
const code = async (call: () => unknown): Promise<unknown> =>
  (async () => call())().then(
    () => 'OK',
    (error: unknown) => (error as { readonly code?: string }).code,
  );

describe('transactions that are open when their client closes', () => {
  test('pipelined: flushed writes are rolled back, and the next call reports why', async () =>
    withTxn(async ({ setup, client, cluster }) => {
      const txn = await client.beginPipelined(small);
      for (let at = 0; at < 30; at += 1) await txn.put(`${'abc'.charAt(at % 3)}${at}`, 'v');
      await setup.until(() => setup.locks().length >= 10);
      await client.close();
      expect(cluster.locks()).toEqual([]);
      const calls = [() => txn.put('a', 'v'), () => txn.get('a'), () => txn.commit()];
      for (const call of calls) expect(await code(call)).toBe('CLOSED');
      await txn.rollback();
    }));

  test('pipelined: a write that waits for buffer space fails with CLOSED, and no lock is left', async () =>
    withTxn(async ({ setup, client, cluster }) => {
      cluster.addFault({ method: 'KvFlush', on: 'request', action: 'delay', delayMs: 500 });
      const txn = await client.beginPipelined(small);
      const writing = code(async () => {
        for (let at = 0; at < 400; at += 1) await txn.put(`a${at}`, 'x'.repeat(50));
      });
      await setup.sleep(100);
      await client.close();
      expect(await writing).toBe('CLOSED');
      expect(cluster.locks()).toEqual([]);
    }));

  test('optimistic: writes are rejected immediately, not only at commit', async () =>
    withTxn(async ({ client }) => {
      const txn = await client.begin();
      txn.put('a', 'v');
      await client.close();
      for (const call of [() => txn.put('b', 'v'), () => txn.get('a'), () => txn.commit()])
        expect(await code(call)).toBe('CLOSED');
      await txn.rollback();
    }));

  test('a transaction whose timestamp arrives while the client closes does not begin', async () =>
    withTxn(async ({ setup, client, cluster }) => {
      // Background work makes the client wait for the grace period.
      cluster.addFault({ method: 'KvCommit', on: 'request', action: 'delay', delayMs: 1000 });
      const busy = await client.begin();
      for (const key of ['b', 'c']) busy.put(key, '1');
      await busy.commit();
      cluster.addFault({ method: 'Tso', on: 'reply', action: 'delay', delayMs: 100 });
      const beginning = [client.begin({ mode: 'pessimistic' }), client.beginPipelined()].map(failure);
      await setup.sleep(10);
      await client.close();
      for (const error of await Promise.all(beginning)) expect(error.name).toBe('ClosedError');
    }));

  test('close takes at most two seconds while no store responds', async () =>
    withTxn(async ({ setup, cluster }) => {
      const { clock, network, random } = setup.sim;
      const deps = { clock, transport: network.from('hung'), random: random.fork('hung') };
      const client = await createTikvClient({ pd: cluster.pdEndpoints }, deps);
      const txn = await client.begin({ mode: 'pessimistic' });
      await txn.lockKeys(['a', 'c']);
      const pipelined = await client.beginPipelined(small);
      for (let at = 0; at < 10; at += 1) await pipelined.put(`b${at}`, 'v');
      await setup.until(() => setup.locks().length >= 12);
      for (const store of cluster.stores) cluster.partitionStore(store.id);
      const start = clock.monotonic();
      await client.close();
      expect(clock.monotonic() - start).toBeLessThanOrEqual(2100);
    }));
});
