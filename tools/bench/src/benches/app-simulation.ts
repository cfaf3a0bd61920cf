import { execFileSync } from 'node:child_process';
import { figure, printRows } from '../measure/tables.js';

const defaultSeeds = 50;

/** CPU time and live heap of simulating three processes with one transaction each, in a new Node process. */
export async function appSimulation(): Promise<void> {
  printRows(
    ['simulateTikv', `CPU s (goal ≤ 3 for ${defaultSeeds} seeds)`, 'live heap in the last run, MiB'],
    [defaultSeeds, 10 * defaultSeeds].map((seeds) => {
      const { cpuMicros, heapBytes } = measure(seeds);
      return [`${seeds} seeds`, figure(cpuMicros / 1e6, 1), figure(heapBytes / 2 ** 20, 1)];
    }),
  );
}

function measure(seeds: number): { readonly cpuMicros: number; readonly heapBytes: number } {
  const program = `
    import assert from 'node:assert/strict';
    import { simulateTikv } from '${import.meta.resolve('@tikv-client/app-simulator')}';
    const before = process.cpuUsage();
    // The run without faults is executed twice.
    let runsLeft = ${seeds} + 2;
    await simulateTikv({
      seeds: ${seeds},
      run: ({ client, id }) => client.runTransaction(async (txn) => {
        if (!(await txn.get('order/' + id))) txn.put('order/' + id, 'paid');
      }),
      async check({ client }) {
        assert.ok((await client.runTransaction((txn) => txn.prefix('order/').count())) <= 3);
        if ((runsLeft -= 1) > 0) return;
        const { user, system } = process.cpuUsage(before);
        gc();
        console.log(JSON.stringify({ cpuMicros: user + system, heapBytes: process.memoryUsage().heapUsed }));
      },
    });`;
  const args = ['--expose-gc', '--input-type=module', '--eval', program];
  return JSON.parse(execFileSync(process.execPath, args, { encoding: 'utf8' })) as ReturnType<typeof measure>;
}
