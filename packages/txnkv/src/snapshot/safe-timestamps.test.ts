import { SimulatedClock } from '@tikv-client/runtime';
import { describe, expect, test } from 'vitest';
import { SafeTimestamps } from './safe-timestamps.js';

const maxTs = 2n ** 64n - 1n;
const limits = { deadline: Infinity, signal: undefined };

/** A cluster whose PD and stores report what the test sets. `undefined` makes them unreachable. */
class FakeCluster {
  readonly clock = new SimulatedClock();
  pd: bigint | undefined = 0n;
  readonly pdStores = new Map<bigint, bigint>();
  readonly stores = new Map<bigint, { zone?: string; ts: bigint | undefined }>();
  asked = 0;
  storesAsked = 0;
  readonly safe = new SafeTimestamps(
    {
      ofCluster: async () => {
        this.asked += 1;
        if (this.pd === undefined) throw new Error('no');
        return Promise.resolve(this.pd);
      },
      ofStores: async () => Promise.resolve(this.pdStores),
      stores: async () =>
        Promise.resolve(
          [...this.stores].map(([id, { zone }]) => ({
            id,
            zone,
            safeTs: async () => {
              this.storesAsked += 1;
              const ts = this.stores.get(id)?.ts;
              if (ts === undefined) throw new Error('down');
              return Promise.resolve(ts);
            },
          })),
        ),
    },
    this.clock,
    2000,
  );

  async min(zone?: string): Promise<bigint> {
    return (await this.clock.runUntil(this.safe.min(zone, limits))) ?? -1n;
  }

  /** Returns `min` after the next poll. */
  async next(zone?: string): Promise<bigint> {
    await this.clock.advance(2000);
    return this.min(zone);
  }
}

describe('safe timestamps', () => {
  test('client-go: integration_tests/pd_api_test.go TestGetStoresMinResolvedTS: the values from PD suffice for a zone', async () => {
    const cluster = new FakeCluster();
    cluster.stores.set(1n, { zone: 'testDC', ts: 150n });
    cluster.pdStores.set(1n, 100n);
    expect(await cluster.min('testDC')).toBe(100n);
    expect(cluster.storesAsked).toBe(0);
  });

  test('client-go: integration_tests/pd_api_test.go TestDCLabelClusterMinResolvedTS: the value of the cluster comes from PD, and that of a zone from its stores if PD has none', async () => {
    const cluster = new FakeCluster();
    cluster.stores.set(1n, { zone: 'testDC', ts: 150n });
    cluster.pd = 100n;
    expect(await cluster.min()).toBe(100n);
    expect(cluster.storesAsked).toBe(0);
    cluster.pdStores.set(1n, 0n);
    expect(await cluster.min('testDC')).toBe(150n);
    expect(cluster.storesAsked).toBe(1);
  });

  test('client-go: integration_tests/pd_api_test.go TestInitClusterMinResolvedTSZero: starts unknown, then uses the value from PD, then those of the stores', async () => {
    const cluster = new FakeCluster();
    cluster.stores.set(1n, { ts: 0n });
    expect(await cluster.min()).toBe(0n);
    cluster.pd = 100n;
    expect(await cluster.next()).toBe(100n);
    cluster.pd = 0n;
    cluster.stores.set(1n, { ts: 150n });
    expect(await cluster.next()).toBe(150n);
  });

  test('polling starts at first use, and repeats every two seconds until close', async () => {
    const cluster = new FakeCluster();
    cluster.pd = 7n;
    await cluster.clock.advance(10_000);
    expect([cluster.asked, cluster.clock.pendingTimers]).toEqual([0, 0]);
    await cluster.min();
    await cluster.min();
    expect(cluster.asked).toBe(1);
    await cluster.clock.advance(10_000);
    expect(cluster.asked).toBe(6);
    cluster.safe.close();
    await cluster.clock.advance(10_000);
    expect([cluster.asked, cluster.clock.pendingTimers]).toEqual([6, 0]);
  });

  test('0 and 2^64 - 1 are ignored, values never decrease, and a store that has never responded makes the result 0', async () => {
    const cluster = new FakeCluster();
    cluster.pd = maxTs;
    cluster.stores.set(1n, { zone: 'east', ts: 200n });
    cluster.stores.set(2n, { zone: 'east', ts: 0n });
    cluster.stores.set(3n, { zone: 'west', ts: undefined });
    expect([
      await cluster.min(),
      await cluster.min('east'),
      await cluster.min('west'),
      await cluster.min('north'),
    ]).toEqual([0n, 200n, 0n, 0n]);
    cluster.stores.set(3n, { zone: 'west', ts: 300n });
    expect([await cluster.next(), await cluster.min('west')]).toEqual([200n, 300n]);
    cluster.stores.set(1n, { zone: 'east', ts: 190n });
    cluster.stores.set(3n, { zone: 'west', ts: maxTs });
    expect([await cluster.next(), await cluster.min('east'), await cluster.min('west')]).toEqual([200n, 200n, 300n]);
    // A store that stops responding keeps its last value.
    cluster.stores.set(1n, { zone: 'east', ts: undefined });
    expect(await cluster.next('east')).toBe(200n);
  });

  test('falls back to the stores if PD is unreachable', async () => {
    const cluster = new FakeCluster();
    cluster.pd = undefined;
    cluster.stores.set(1n, { ts: 9n });
    expect(await cluster.min()).toBe(9n);
  });

  test('the signal cancels the call', async () => {
    const cluster = new FakeCluster();
    const signal = AbortSignal.abort(new Error('enough'));
    await expect(cluster.safe.min(undefined, { ...limits, signal })).rejects.toThrow('enough');
  });
});
