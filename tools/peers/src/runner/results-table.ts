import Table from 'cli-table3';
import type { PeerResult } from './peer-result.js';

/** Prints one row per job, then every note and failure. */
export function printResults(results: readonly PeerResult[]): void {
  const table = new Table({
    head: ['peer', 'version', 'cases', 'passed', 'failed', 'skipped', 'seconds'],
    style: { head: [], border: [] },
  });
  for (const { name, about, version, cases, passed, failed, skipped, seconds } of results) {
    const reasons = [...skipped].map(([reason, count]) => `${count}: ${reason}`).join('\n');
    table.push([
      `${name}\n${about}`,
      version,
      cases,
      passed,
      failed.length,
      reasons === '' ? 0 : reasons,
      seconds.toFixed(1),
    ]);
  }
  process.stdout.write(`${table.toString()}\n`);
  for (const { name, failed, notes } of results) {
    for (const note of notes) process.stdout.write(`${name}: ${note}\n`);
    for (const { id, detail } of failed) process.stdout.write(`${name} ${id}: ${detail}\n`);
  }
}
