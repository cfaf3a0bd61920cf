import { ourProgram } from '../../../peers/src/etcd/our-program.js';
import { runClient, script } from '../measure/processes.js';
import { inRotation } from '../measure/rounds.js';
import type { Contender } from '../measure/rounds.js';
import type { Settings } from '../measure/settings.js';
import { printTable, ratio, say } from '../measure/tables.js';
import type { Measurement } from '../measure/window.js';
import { startMembers } from './etcd/clusters.js';

/** Compares the CPU time per call of a small and a large burst. */
export async function etcdBurst({ rounds }: Settings): Promise<void> {
  const server = await startMembers(ourProgram(), 1);
  try {
    const contenders = ['10000', '100000'].map((count): Contender => ({
      name: `etcd-client, ${count} at once`,
      measure: () =>
        runClient<Measurement>({ pid: server.pids[0] }, script('client-etcd-burst', count, server.endpoints[0]!)),
    }));
    const results = await inRotation(contenders, rounds);
    printTable('a burst of gets on a new client', results);
    say(`large of small burst: client CPU ${ratio(results[1]!.clientMicros, results[0]!.clientMicros)} (goal ≤ 2)`);
  } finally {
    await server.stop();
  }
}
