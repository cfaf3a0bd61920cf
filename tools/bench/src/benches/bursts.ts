import { runClient, script } from '../measure/processes.js';
import type { Settings } from '../measure/settings.js';
import { figure, printRows } from '../measure/tables.js';
import { pdOf, startCluster } from './cluster.js';

interface Burst {
  readonly micros: number;
  /** The number of failed calls by error code. */
  readonly failures: Readonly<Record<string, number>>;
}

const counts = [10_000, 100_000, 200_000];
const operations = ['get', 'retried-get', 'batch-get', 'increment', 'transaction'];

/** Measures whether the cost of a call grows with the number of calls that start at once. */
export const bursts = { run, operations };

async function run(settings: Settings): Promise<void> {
  for (const operation of operations.filter((name) => settings.operations?.has(name) ?? true)) {
    const rows: string[][] = [];
    for (const count of counts) {
      const { micros, failures } = await measure(operation, count);
      const failed = Object.entries(failures).map(([code, calls]) => `${code}: ${calls}`);
      rows.push([`${count} at once`, figure(micros, 1), failed.join(', ') || 'none']);
    }
    printRows([operation, 'client µs/op', 'failures'], rows);
  }
}

async function measure(operation: string, count: number): Promise<Burst> {
  const cluster = await startCluster();
  try {
    return await runClient<Burst>(cluster, script('client-burst', operation, count, ...pdOf(cluster)));
  } finally {
    await cluster.stop();
  }
}
