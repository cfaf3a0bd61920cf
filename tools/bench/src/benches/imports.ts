import { execFileSync } from 'node:child_process';
import { figure, printRows, ratio } from '../measure/tables.js';

const yardstick = '@grpc/grpc-js';
const packages = [yardstick, 'tikv-client'];
const runs = 21;

/** CPU time of importing a package as an ES module in a new process, including Node's background threads. */
export async function imports(): Promise<void> {
  const samples = new Map(packages.map((name) => [name, [] as number[]]));
  for (let run = 0; run < runs; run += 1) for (const [name, times] of samples) times.push(importCpuMs(name));
  const median = (name: string): number => samples.get(name)?.toSorted((a, b) => a - b)[runs >> 1] ?? Number.NaN;
  printRows(
    [`import, median of ${runs} processes`, 'CPU ms', 'of grpc-js (goal ≤ 2.2)'],
    packages.map((name) => [name, figure(median(name), 0), ratio(median(name), median(yardstick))]),
  );
}

function importCpuMs(name: string): number {
  const program = `
    const before = process.cpuUsage();
    await import('${name}');
    const { user, system } = process.cpuUsage(before);
    console.log((user + system) / 1000);`;
  const args = ['--input-type=module', '--eval', program];
  return Number(execFileSync(process.execPath, args, { cwd: import.meta.dirname, encoding: 'utf8' }));
}
