import { runClient, script } from '../measure/processes.js';
import { inRotation } from '../measure/rounds.js';
import type { Result } from '../measure/rounds.js';
import type { Settings } from '../measure/settings.js';
import { printTable, ratio, say } from '../measure/tables.js';
import type { Measurement } from '../measure/window.js';
import { pdOf, startCluster } from './cluster.js';

const cpu = { figure: 'clientMicros', label: 'client CPU', workers: 64 } as const;
const contended = { baseline: 'guard-key', workers: 16 } as const;
const rows = [
  { name: 'read-only', title: 'scan of ten keys', baseline: 'snapshot', goal: '≤ 1.15', ...cpu },
  { name: 'same-key', title: 'read and write of one key', baseline: 'snapshot', goal: '≤ 1.15', ...cpu },
  { name: 'scan-write', title: 'scan of ten keys and one write', baseline: '2pc', goal: '≤ 1.6', ...cpu },
  {
    name: 'ranges',
    title: 'bookings in four ranges',
    figure: 'operationsPerSecond',
    label: 'commits per second',
    goal: '≥ 0.5',
    ...contended,
  },
  {
    name: 'readers',
    title: 'one reader beside those bookings',
    figure: 'p99',
    label: 'p99',
    goal: 'none',
    ...contended,
  },
] as const;

/** Compares serializable transactions with their equivalents under snapshot isolation. */
export const serializable = {
  operations: rows.map(({ name }) => name),
  async run(this: void, { seconds, rounds, operations }: Settings): Promise<void> {
    for (const { name, title, baseline, workers, figure, label, goal } of rows) {
      if (operations?.has(name) === false) continue;
      const contenders = [baseline, 'serializable'].map((variant) => ({
        name: variant,
        measure: () => measure(name, variant, workers, seconds),
      }));
      const results = await inRotation(contenders, rounds);
      printTable(`${title}, ${workers} workers`, results);
      const [base, validated] = results as [Result, Result];
      say(`${label} ${ratio(validated[figure], base[figure])} (goal ${goal})`);
    }
  },
};

/** Uses a new cluster, because the versions of an earlier run would slow the scans. */
async function measure(...load: (string | number)[]): Promise<Measurement> {
  const cluster = await startCluster();
  try {
    return await runClient(cluster, script('client-isolation', ...load, ...pdOf(cluster)));
  } finally {
    await cluster.stop();
  }
}
