import { runClient, script } from '../measure/processes.js';
import { inRotation } from '../measure/rounds.js';
import type { Result } from '../measure/rounds.js';
import { recordCount, valueBytes } from '../measure/settings.js';
import type { Settings } from '../measure/settings.js';
import { printTable, ratio, say } from '../measure/tables.js';
import type { Measurement } from '../measure/window.js';
import { fillRawAnywhere, pdOf, startCluster } from './cluster.js';

const few = 4;
const many = 4000;

/** Measures the cost of a get in a cluster with many regions. */
export async function regions({ seconds, rounds, inFlights }: Settings): Promise<void> {
  const clusters = [await startCluster(few), await startCluster(many)] as const;
  try {
    for (const cluster of clusters) await fillRawAnywhere(pdOf(cluster));
    for (const inFlight of inFlights) {
      const contenders = clusters.map((cluster, index) => ({
        name: `${index === 0 ? few : many} regions`,
        measure: async (): Promise<Measurement> => {
          const load = [inFlight, recordCount, valueBytes, seconds, ...pdOf(cluster)];
          return runClient(cluster, script('client-ours', 'get-anywhere', ...load));
        },
      }));
      const results = await inRotation(contenders, rounds);
      printTable(`raw get, ${inFlight} in flight`, results);
      const [near, far] = results as [Result, Result];
      const client = ratio(far.clientMicros, near.clientMicros);
      say(`client CPU ${client} (goal ≤ 1.2), server CPU ${ratio(far.serverMicros, near.serverMicros)}`);
    }
  } finally {
    for (const cluster of clusters) await cluster.stop();
  }
}
