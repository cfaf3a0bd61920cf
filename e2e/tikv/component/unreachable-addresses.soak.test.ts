import { AsyncLocalStorage } from 'node:async_hooks';
import { createEmbeddedCluster } from '@tikv-client/embedded-tikv';
import { SeededRandom, SimulatedClock, silentLogger } from '@tikv-client/runtime';
import { MemoryNetwork } from '@tikv-client/transport';
import type { Transport } from '@tikv-client/transport';
import { createTikvClient } from 'tikv-client';
import type { TikvClient, TikvClientDeps, TikvClientOptions } from 'tikv-client';
import { describe, expect, onTestFinished, test } from 'vitest';

type Outside = 'refused' | 'dropped';

/** A cluster that is reachable only through `forward-` followed by an advertised address. */
async function behindForwards(outside: Outside) {
  const clock = new SimulatedClock();
  const random = new SeededRandom(1);
  const network = new MemoryNetwork({ clock });
  const elsewhere = new MemoryNetwork({ clock, link: () => (outside === 'dropped' ? 'stall' : { delayMs: 0 }) });
  const transport: Transport = {
    open: (address, options) =>
      address.startsWith('forward-')
        ? network.open(address.replace('forward-', ''), options)
        : elsewhere.open(address, options),
  };
  const cluster = await clock.runUntil(createEmbeddedCluster({ stores: 1 }, { clock, random, listener: network }));
  if (cluster === undefined) throw new Error('the cluster did not start');
  onTestFinished(() => clock.runUntil(cluster.close()));
  const [pd = ''] = cluster.pdEndpoints;
  const connect = async (options: Partial<TikvClientOptions> = {}, deps: TikvClientDeps = {}): Promise<TikvClient> => {
    const all = { transport, clock, random, ...deps };
    const client = await clock.runUntil(createTikvClient({ pd: `forward-${pd}`, ...options }, all));
    if (client === undefined) throw new Error('the client did not connect');
    onTestFinished(() => clock.runUntil(client.close()));
    return client;
  };
  return { clock, pd, store: cluster.stores[0]?.address ?? '', connect };
}

const advice = (address: string): string =>
  `the cluster advertises ${address}; if that is not reachable from here, set the addressMap option`;

describe.each<[Outside, number]>([
  ['refused', 200],
  ['refused', 30_000],
  ['dropped', 200],
  ['dropped', 30_000],
])('connections to advertised addresses are %s, with a timeout of %i ms', (outside, timeoutMs) => {
  test.each<[string, (client: TikvClient) => Promise<unknown>]>([
    ['a region lookup', (client) => client.raw.get('k', { timeoutMs })],
    ['a timestamp', (client) => client.begin({ timeoutMs })],
    ['a PD call', (client) => client.pd.getAllStores({ timeoutMs })],
  ])("%s names PD's address and the option", async (_, call) => {
    const { clock, pd, connect } = await behindForwards(outside);
    await expect(clock.runUntil(call(await connect()))).rejects.toThrow(advice(pd));
  });

  test("connecting names PD's address and the option", async () => {
    const { pd, connect } = await behindForwards(outside);
    await expect(connect({ apiVersion: 'v2', timeoutMs })).rejects.toThrow(advice(pd));
  });

  test.each([true, false])("a read names the store's address and the option (batch: %s)", async (batch) => {
    const { clock, pd, store, connect } = await behindForwards(outside);
    const client = await connect({ addressMap: { [pd]: `forward-${pd}` }, rpc: { batch } });
    await expect(clock.runUntil(client.raw.get('k', { timeoutMs }))).rejects.toThrow(advice(store));
  });

  test('a wrong mapping is reported with both addresses', async () => {
    const { clock, pd, store, connect } = await behindForwards(outside);
    const client = await connect({ addressMap: { [pd]: `forward-${pd}`, [store]: 'wrong:1' } });
    const read = clock.runUntil(client.raw.get('k', { timeoutMs }));
    await expect(read).rejects.toThrow(`${store} is mapped to wrong:1`);
  });
});

test('the client recovers once a mapping function returns a working address', async () => {
  const { clock, store, connect } = await behindForwards('refused');
  let isForwarded = false;
  const addressMap = (address: string): string | undefined => {
    if (address === store && !isForwarded) throw new Error('no forward yet');
    return address.startsWith('forward-') ? undefined : `forward-${address}`;
  };
  const client = await connect({ addressMap });
  const early = clock.runUntil(client.raw.put('k', 'v', { timeoutMs: 1000 }));
  await expect(early).rejects.toThrow(`addressMap: threw for ${store}: no forward yet`);
  isForwarded = true;
  await clock.runUntil(client.raw.put('k', 'v'));
  expect(client.debugSnapshot().stores.mappedAddresses).toEqual({ [store]: `forward-${store}` });
});

test("failures of PD's shared timestamp stream are not logged in a caller's async context", async () => {
  const tenant = new AsyncLocalStorage<string>();
  onTestFinished(() => tenant.disable());
  const { clock, connect } = await behindForwards('refused');
  const seen = new Set<string>();
  const logger = { ...silentLogger, debug: (message: string) => void seen.add(`${message} as ${tenant.getStore()}`) };
  const client = await connect({}, { logger });
  const timestamps = ['a', 'b'].map((name) => tenant.run(name, () => client.pd.getTimestamp({ timeoutMs: 1000 })));
  await clock.runUntil(Promise.allSettled(timestamps));
  expect([...seen].filter((line) => line.startsWith('TSO'))).toEqual(['TSO stream failed as undefined']);
});
