import { expect, test } from 'vitest';
import { Simulated, expectSuccess, expectTypedFailure } from './simulated.js';

test('a store with a full disk costs a write one backoff, by which time another store leads the region', async () => {
  const sim = await Simulated.start();
  const client = await sim.client();
  await sim.run(client.raw.put('k', 'before'));
  const leader = sim.cluster.regions()[0]?.leaderStoreId ?? 0n;
  sim.cluster.setStoreDisk(leader, 'alreadyFull');
  const put = await sim.timed(async () => client.raw.put('k', 'after', { timeoutMs: 3000 }));
  expectSuccess(put, 1000);
  expect(sim.cluster.regions()[0]?.leaderStoreId).not.toBe(leader);
});

test('with all disks full, writes wait for space and reads do not; errors report the cause', async () => {
  const sim = await Simulated.start();
  const client = await sim.client();
  await sim.run(client.raw.put('k', 'before'));
  for (const { id } of sim.cluster.stores) sim.cluster.setStoreDisk(id, 'alreadyFull');
  const rejected = await sim.timed(async () => client.raw.put('k', 'never', { timeoutMs: 2000 }));
  expectTypedFailure(rejected, 2000, 'DEADLINE_EXCEEDED');
  expect(rejected.error).toMatchObject({ cause: { code: 'REGION', kind: 'diskFull' } });
  expect(String((rejected.error as Error).message)).toMatch(/disk/i);
  expectSuccess(await sim.timed(async () => client.raw.get('k', { timeoutMs: 100 })), 100);
  const waiting = sim.outcome(async () => client.raw.put('k', 'after', { timeoutMs: 10_000 }));
  await sim.clock.advance(3000);
  for (const { id } of sim.cluster.stores) sim.cluster.setStoreDisk(id, 'normal');
  expectSuccess(await sim.run(waiting), 10_000);
});

test.each(['allowedOnAlmostFull', 'allowedOnAlreadyFull'] as const)(
  'with %s, a transaction commits when all disks are almost full',
  async (diskFullOpt) => {
    const sim = await Simulated.start();
    const client = await sim.client();
    for (const { id } of sim.cluster.stores) sim.cluster.setStoreDisk(id, 'almostFull');
    for (const mode of ['optimistic', 'pessimistic'] as const) {
      const options = { diskFullOpt, mode, timeoutMs: 2000 };
      expectSuccess(await sim.timed(async () => client.runTransaction(async (txn) => txn.delete('k'), options)), 400);
    }
  },
);
