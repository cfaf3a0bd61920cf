import { createTikvClient } from 'tikv-client';
import { runClient, script } from '../measure/processes.js';
import { inRotation } from '../measure/rounds.js';
import type { Result } from '../measure/rounds.js';
import { recordCount, valueBytes } from '../measure/settings.js';
import type { Settings } from '../measure/settings.js';
import { printTable, ratio, say } from '../measure/tables.js';
import type { Measurement } from '../measure/window.js';
import { fillRaw, pdOf, startCluster } from './cluster.js';

const largeCount = 100;

/** Measures how a client that reads large values affects another client that reads small ones. */
export async function largeValues({ seconds, rounds }: Settings): Promise<void> {
  const cluster = await startCluster();
  try {
    const pd = pdOf(cluster);
    await fillRaw(pd);
    await fillLarge(pd);
    const client = async (operation: string): Promise<Measurement> =>
      runClient(cluster, script('client-ours', operation, 1, recordCount, valueBytes, seconds, ...pd));
    const results = await inRotation(
      [
        { name: 'alone', measure: async () => client('get') },
        {
          name: 'while another client reads values of 1 MiB, ten at a time',
          measure: async () => (await Promise.all([client('get'), client('large-scan')]))[0],
        },
      ],
      rounds,
    );
    printTable('raw get, 1 in flight', results);
    const [alone, beside] = results as [Result, Result];
    say(`p99 ${ratio(beside.p99, alone.p99)} of that without the other client`);
  } finally {
    await cluster.stop();
  }
}

async function fillLarge(pd: readonly string[]): Promise<void> {
  await using client = await createTikvClient({ pd: [...pd] });
  const value = Buffer.alloc(1024 * 1024);
  for (let index = 0; index < largeCount; index += 1) {
    await client.raw.put(`large/${index}`, value);
  }
}
