import { encodeBytes } from '@tikv-client/codec';
import { describe, expect, test } from 'vitest';
import { Simulated, textOf } from './simulated.js';

const keys = Array.from({ length: 40 }, (_, i) => `k${String(i).padStart(2, '0')}`);

describe('while regions split, merge and change their leaders', () => {
  const seeds = process.env['TEST_SOAK'] === '1' ? [1, 2, 3] : [1];

  test.each(seeds)('raw reads return the last write (%i)', async (seed) => {
    const simulated = await Simulated.start({ regions: 1, replicationDelay: { minMs: 0, maxMs: 5 } });
    const { cluster, clock } = simulated;
    const random = simulated.random.fork(`merges ${seed}`);
    const client = await simulated.client();
    let over = false;
    const stir = async (): Promise<void> => {
      while (!over) {
        const regions = cluster.regions();
        const at = random.below(regions.length);
        const [one, other] = [regions[at], regions[at + 1] ?? regions[at - 1]];
        const choice = random.below(3);
        if (choice === 0) await cluster.splitRegion(keys[random.below(keys.length)] ?? 'k');
        else if (choice === 1 && one !== undefined && other !== undefined) await cluster.mergeRegions(one.id, other.id);
        else if (one !== undefined) cluster.transferLeader(one.id, BigInt(1 + random.below(3)));
        await clock.sleep(random.below(20));
      }
    };
    const write = async (key: string): Promise<void> => {
      for (let round = 0; round < 25; round += 1) {
        await client.raw.put(key, `${key} ${round}`);
        expect(textOf(await client.raw.get(key, { replicaRead: 'mixed' }))).toBe(`${key} ${round}`);
      }
    };
    const stirring = stir();
    const writing = Promise.all(keys.map(write)).finally(() => (over = true));
    await simulated.run(Promise.all([writing, stirring]));
    const pairs = await simulated.run(client.raw.scan({}));
    expect(pairs.map(({ value }) => textOf(value))).toEqual(keys.map((key) => `${key} 24`));
  });

  test('no transaction loses a version or a lock, whether in memory or persisted', async () => {
    const simulated = await Simulated.start({ regions: 1, replicationDelay: { minMs: 0, maxMs: 5 } });
    const { cluster, clock } = simulated;
    const client = await simulated.client();
    const accounts = keys.slice(0, 8);
    await simulated.run(
      client.runTransaction(async (txn) => {
        for (const account of accounts) txn.put(account, '100');
      }),
    );
    let over = false;
    const stir = async (): Promise<void> => {
      while (!over) {
        await cluster.splitRegion(encodeBytes(Buffer.from('k04')));
        await clock.sleep(15);
        const [left, right] = cluster.regions();
        if (left !== undefined && right !== undefined) await cluster.mergeRegions(left.id, right.id);
        await clock.sleep(15);
      }
    };
    const random = simulated.random.fork('transfers');
    const transfer = async (): Promise<void> => {
      for (let round = 0; round < 15; round += 1) {
        const [from, to] = [random.below(4), 4 + random.below(4)].map((i) => accounts[i] ?? '');
        await client.runTransaction(
          async (txn) => {
            const locked = await txn.lockKeys([from ?? '', to ?? ''], { returnValues: true });
            const [a, b] = locked.map(({ value }) => Number(textOf(value)));
            txn.put(from ?? '', String((a ?? 0) - 1));
            txn.put(to ?? '', String((b ?? 0) + 1));
          },
          { mode: 'pessimistic' },
        );
      }
    };
    const stirring = stir();
    const work = Promise.all(Array.from({ length: 6 }, transfer)).finally(() => (over = true));
    await simulated.run(Promise.all([work, stirring]));
    const snapshot = await simulated.run(client.snapshot());
    const values = await simulated.run(snapshot.batchGet(accounts));
    const sums = [values.slice(0, 4), values.slice(4)].map((half) =>
      half.reduce((sum, value) => sum + Number(textOf(value)), 0),
    );
    expect(sums).toEqual([400 - 90, 400 + 90]);
    expect(cluster.locks()).toEqual([]);
  });
});
