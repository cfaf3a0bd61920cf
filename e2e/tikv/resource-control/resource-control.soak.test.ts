import type { kvrpcpb } from '@tikv-client/kvproto';
import type { RpcInterceptor, TikvClient } from 'tikv-client';
import { describe, expect, test } from 'vitest';
import { expectSuccess, Simulated } from '../hostile/simulated.js';

const web = { name: 'web', unitsPerSecond: 100 };

/** Runs eight concurrent put loops for `ms`, and resolves to the number of puts. The caller must run the clock. */
async function putFor(on: Simulated, client: TikvClient, ms: number): Promise<number> {
  const end = on.clock.monotonic() + ms;
  let count = 0;
  const worker = async (): Promise<void> => {
    while (on.clock.monotonic() < end) {
      await client.raw.put(`k${count}`, 'v', { timeoutMs: 120_000 });
      count += 1;
    }
  };
  await Promise.all(Array.from({ length: 8 }, worker));
  return count;
}

describe('resource control', () => {
  test('two clients of a group share its rate, and other clients are not throttled', async () => {
    const on = await Simulated.start();
    const admin = await on.client();
    await on.run(admin.pd.resourceGroups.put(web));
    const metered = { resourceControl: true, resourceGroup: 'web', timeoutMs: 120_000 };
    const first = await on.client(metered, 'first');
    const second = await on.client(metered, 'second');
    // Use up the large initial grant from PD.
    await on.run(Promise.all([first, second].map(async (client) => client.raw.put('k', 'v'))));
    await on.run(on.clock.sleep(20_000));
    const seconds = 60;
    const counts = await on.run(Promise.all([first, second].map(async (client) => putFor(on, client, seconds * 1000))));
    const used = (client: TikvClient): number => client.debugSnapshot().resourceGroups?.['web']?.writeUnits ?? 0;
    const perSecond = (used(first) + used(second)) / seconds;
    expect(perSecond).toBeGreaterThan(70);
    expect(perSecond).toBeLessThan(140);
    expect(Math.min(...counts)).toBeGreaterThan(0.5 * Math.max(...counts));
    expect(first.debugSnapshot().resourceGroups?.['web']).toMatchObject({ throttled: true });
    expectSuccess(await on.timed(async () => admin.raw.put('k', 'v')), 100);
  });

  test('requests carry the priority of their group; background work is not metered', async () => {
    const on = await Simulated.start();
    const admin = await on.client();
    await on.run(admin.pd.resourceGroups.put({ ...web, priority: 16, backgroundJobs: ['br'] }));
    const seen: (bigint | undefined)[] = [];
    const spy: RpcInterceptor = {
      name: 'spy',
      intercept: async (call, next) => {
        const { context } = call.request as { readonly context?: kvrpcpb.Context };
        seen.push(context?.resourceControlContext?.overridePriority);
        return next(call);
      },
    };
    const options = { resourceControl: true, resourceGroup: 'web' };
    const usual = await on.client(options, 'usual', [spy]);
    const backup = await on.client({ ...options, requestSource: 'external_br' }, 'backup', [spy]);
    await on.run(usual.raw.put('k', 'v'));
    await on.run(backup.raw.put('k', 'v'));
    expect(seen).toEqual([16n, 0n]);
    expect(usual.debugSnapshot().resourceGroups?.['web']?.writeUnits).toBeGreaterThan(0);
    expect(backup.debugSnapshot().resourceGroups?.['web']?.writeUnits).toBe(0);
  });

  test('an unknown group is an error that names it; known groups keep working while PD is down', async () => {
    const on = await Simulated.start();
    const admin = await on.client();
    await on.run(admin.pd.resourceGroups.put(web));
    const typo = await on.client({ resourceControl: true, resourceGroup: 'wbe' }, 'typo');
    const { error } = await on.timed(async () => typo.raw.get('k'));
    expect(error).toMatchObject({ code: 'PD', message: expect.stringContaining('the wbe resource group') });
    const client = await on.client({ resourceControl: true, resourceGroup: 'web' }, 'web');
    await on.run(client.raw.put('k', 'v'));
    for (const index of on.cluster.pdEndpoints.keys()) await on.run(on.cluster.stopPd(index));
    await on.run(on.clock.sleep(30_000));
    expect(await on.run(putFor(on, client, 10_000))).toBeGreaterThan(100);
    for (const index of on.cluster.pdEndpoints.keys()) await on.run(on.cluster.startPd(index));
  });

  test('client-go: internal/locate/region_request_test.go TestOnSendFailByResourceGroupThrottled', async () => {
    const on = await Simulated.start();
    const admin = await on.client();
    await on.run(admin.pd.resourceGroups.put({ ...web, unitsPerSecond: 1 }));
    const client = await on.client({ resourceControl: true, resourceGroup: 'web', timeoutMs: 120_000 });
    await on.run(client.raw.put('k', 'v'));
    await on.run(on.clock.sleep(20_000));
    const outcomes = await on.run(
      Promise.all(Array.from({ length: 50 }, async () => on.outcome(async () => client.raw.put('k', 'v')))),
    );
    const rejected = outcomes.filter(({ error }) => error !== undefined);
    expect(rejected.length).toBeGreaterThan(0);
    for (const { error } of rejected) expect(error).toMatchObject({ code: 'THROTTLED', resourceGroup: 'web' });
    // No store is blamed, because nothing was sent.
    expect(client.debugSnapshot().retries).toEqual({ regionErrors: {}, backoffs: {} });
  });
});
