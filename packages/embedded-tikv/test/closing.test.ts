import { SeededRandom, systemClock } from '@tikv-client/runtime';
import { MemoryNetwork } from '@tikv-client/transport';
import { expect, test } from 'vitest';
import { createEmbeddedCluster } from '../src/index.js';

test('closing the cluster stops a store that is starting, and nothing starts later', async () => {
  const listener = new MemoryNetwork({ clock: systemClock });
  const cluster = await createEmbeddedCluster({ stores: 3 }, { listener, random: new SeededRandom(1) });
  const addresses = [...cluster.stores.map(({ address }) => address), ...cluster.pdEndpoints];
  await cluster.stopStore(1n);
  const [started] = await Promise.allSettled([cluster.startStore(1n), cluster.close()]);
  expect(started).toMatchObject({ status: 'rejected', reason: { code: 'CLOSED' } });
  await expect(cluster.startStore(2n)).rejects.toMatchObject({ code: 'CLOSED' });
  await expect(cluster.startPd(0)).rejects.toMatchObject({ code: 'CLOSED' });
  await expect(cluster.splitRegion('m')).rejects.toMatchObject({ code: 'CLOSED' });
  // Listening would fail if an address were still in use.
  for (const address of addresses) await (await listener.listen({}, { address })).close();
});
