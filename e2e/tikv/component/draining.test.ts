import { ClosedError } from '@tikv-client/errors';
import { expect, test } from 'vitest';
import { Simulated, textOf } from '../hostile/simulated.js';

const drainMs = 10_000;

test('close waits for calls, open transactions and their follow-up work', async () => {
  const simulated = await Simulated.start({ stores: 1 });
  const { clock, cluster } = simulated;
  const client = await simulated.client();
  const txn = await simulated.run(client.begin());
  cluster.slowStore(1n, 500);
  const handler = async (): Promise<void> => {
    await client.raw.put('a', '1');
    await client.raw.put('b', '2');
    txn.put('t', '3');
    // Application work, during which no client call is in flight.
    await clock.sleep(1000);
    await txn.commit();
  };
  const served = simulated.outcome(handler);
  const closed = client.close({ drainMs });
  expect((await simulated.run(served)).error).toBeUndefined();
  const endedAt = clock.monotonic();
  await simulated.run(closed);
  expect(clock.monotonic() - endedAt).toBeLessThan(2000);
  await expect(client.raw.get('a')).rejects.toThrow(ClosedError);
  await expect(client.begin()).rejects.toThrow(ClosedError);
  const after = await simulated.client();
  expect(textOf(await simulated.run(after.raw.get('b')))).toBe('2');
  expect(textOf(await simulated.run(after.runTransaction(async (one) => one.get('t'))))).toBe('3');
});

test('close waits no longer than its timeout, and a second close without draining finishes it immediately', async () => {
  const simulated = await Simulated.start({ stores: 1 });
  for (const again of [false, true]) {
    const client = await simulated.client();
    await simulated.run(client.raw.put('k', 'v'));
    simulated.cluster.partitionStore(1n);
    const stuck = simulated.outcome(() => client.raw.get('k', { timeoutMs: 60_000 }));
    const start = simulated.clock.monotonic();
    const closed = client.close({ drainMs });
    await simulated.clock.advance(1000);
    if (again) void client.close();
    await simulated.run(closed);
    expect(simulated.clock.monotonic() - start).toBeLessThanOrEqual(again ? 1010 : drainMs + 10);
    expect((await simulated.run(stuck)).error).toBeInstanceOf(ClosedError);
    simulated.cluster.healStore(1n);
    await expect(client.close({ drain: 1 } as never)).rejects.toMatchObject({ field: 'options.drain' });
    await expect(client.close({ drainMs: -1 })).rejects.toMatchObject({ code: 'INVALID_ARGUMENT', field: 'drainMs' });
  }
});

test('close waits for a call to PD', async () => {
  const simulated = await Simulated.start({ stores: 1 });
  const client = await simulated.client();
  const served = simulated.outcome(() => client.pd.getStore(1n));
  await simulated.run(client.close({ drainMs }));
  expect((await simulated.run(served)).error).toBeUndefined();
});

test.each([{ warnOnLeak: false }, { maxBackgroundTasks: 1 }])('close releases all locks with %j', async (options) => {
  const simulated = await Simulated.start({ stores: 1 });
  const [client, other] = [await simulated.client({ txn: options }), await simulated.client()];
  const lock = async (key: string) => {
    const txn = await client.begin({ mode: 'pessimistic' });
    await txn.lockKeys([key]);
    return txn;
  };
  const [a, b, committing] = await simulated.run(Promise.all([lock('a'), lock('b'), lock('c')]));
  committing.put('c', '1');
  await simulated.run(Promise.all([committing.commit(), client.txn.close()]));
  expect([a.state, b.state, committing.state]).toEqual(['rolledBack', 'rolledBack', 'committed']);
  await simulated.run(other.runTransaction((txn) => txn.lockKeys(['a', 'b']), { mode: 'pessimistic', timeoutMs: 100 }));
});
