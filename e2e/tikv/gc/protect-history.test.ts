import { createTikvClient } from 'tikv-client';
import type { TikvClient } from 'tikv-client';
import { expect, test } from 'vitest';
import { Simulated, textOf } from '../hostile/simulated.js';

async function withClient(
  kind: { readonly version?: '6.5' | '8.5'; readonly apiVersion?: 'v2' },
  scenario: (client: TikvClient, sim: Simulated) => Promise<void>,
): Promise<void> {
  const sim = await Simulated.start({ stores: 1, gcLifeTimeMs: Infinity, ...kind });
  const { clock, cluster, network, random } = sim;
  const run = async (): Promise<void> => {
    const options = { pd: cluster.pdEndpoints, apiVersion: kind.apiVersion };
    await using client = await createTikvClient(options, { clock, transport: network.from('app'), random });
    await scenario(client, sim);
  };
  await sim.run(run(), 600_000);
}

test.each([{}, { apiVersion: 'v2' }, { version: '8.5' }, { version: '6.5' }] as const)(
  'protected history outlasts a collection until it is released: %j',
  (kind) =>
    withClient(kind, async (client) => {
      const collect = async (): Promise<bigint> =>
        (await client.admin.collectGarbage(await client.pd.getTimestamp())).safePoint;
      await client.runTransaction(async (txn) => txn.put('k', 'old'));
      const timestamp = await client.pd.getTimestamp();
      const protection = { id: 'export', timestamp, ttlSeconds: 600n };
      await client.admin.protectHistory(protection);
      await client.runTransaction(async (txn) => txn.put('k', 'new'));

      expect(await collect()).toBe(timestamp);
      expect(textOf(await (await client.snapshot({ timestamp })).get('k'))).toBe('old');
      await client.admin.unprotectHistory('export');
      expect(await collect()).toBeGreaterThan(timestamp);
      await expect(client.admin.protectHistory(protection)).rejects.toMatchObject({ name: 'TxnAbortedByGcError' });
    }),
);

test('cachedSafePoint opens a snapshot without PD, and still rejects a safe point that the client knows', () =>
  withClient({}, async (client, { cluster }) => {
    const timestamp = await client.pd.getTimestamp();
    await client.snapshot({ timestamp });
    const fault = cluster.addFault({ method: 'GetGCState', on: 'request', action: 'drop' });
    await expect(client.snapshot({ timestamp, timeoutMs: 100 })).rejects.toThrow(/deadline|time/i);
    expect((await client.snapshot({ timestamp, timeoutMs: 100, cachedSafePoint: true })).timestamp).toBe(timestamp);
    fault.remove();

    await client.admin.collectGarbage(await client.pd.getTimestamp());
    for (const cachedSafePoint of [false, true]) {
      await expect(client.snapshot({ timestamp, cachedSafePoint })).rejects.toMatchObject({
        name: 'TxnAbortedByGcError',
      });
    }
  }));
