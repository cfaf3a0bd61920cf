// Runs third-party clients against our servers, and our clients against real servers: `npm run peers [name…] [--long]`.
import { fileURLToPath } from 'node:url';
import { jobs } from './jobs.js';
import type { Job } from './jobs.js';
import { runInLanes } from './runner/lanes.js';
import type { PeerResult } from './runner/peer-result.js';
import { printResults } from './runner/results-table.js';
import { closingLine } from '../../vitest/closing-line.js';

const groups = [...new Set(jobs.flatMap(({ group }) => group ?? []))];

if (process.argv.includes('--help')) {
  const usage =
    'npm run peers [NAME…] [--long]   Run the named checks, or all that are not marked with *. --long runs them at full size.';
  const groupRows = groups.map((name) => {
    const members = jobs.filter(({ group }) => group === name);
    const about = `all of ${members.map((job) => job.name).join(', ')}`;
    return { name, about, long: members.every(({ long }) => long === true) };
  });
  const rows = [...jobs, ...groupRows].map(
    ({ name, about, long }) => `  ${`${name}${long === true ? ' *' : ''}`.padEnd(22)}${about}`,
  );
  process.stdout.write(`${[usage, ...rows].join('\n')}\n`);
  process.exit(0);
}

const length = process.argv.includes('--long') ? 'long' : 'short';
const requested = process.argv.slice(2).filter((argument) => argument !== '--long');
const known = [...jobs.map(({ name }) => name), ...groups];
const unknown = requested.filter((name) => !known.includes(name));
if (unknown.length > 0) {
  process.stderr.write(`unknown peer ${unknown.join(', ')}; known: ${known.join(', ')}\n`);
  process.exit(2);
}
const wanted = ({ name, group, long }: Job): boolean =>
  requested.includes(name) ||
  (group !== undefined && requested.includes(group)) ||
  (requested.length === 0 && long !== true);

const worker = { file: fileURLToPath(new URL('worker.ts', import.meta.url)), args: [length] };
const results = await runInLanes(jobs.filter(wanted), worker, ({ name, passed, failed, seconds }) => {
  process.stdout.write(`${name} finished in ${seconds.toFixed(1)} s (passed: ${passed}, failed: ${failed.length})\n`);
});

printResults(results);
const total = (count: (result: PeerResult) => number): number =>
  results.reduce((sum, result) => sum + count(result), 0);
const failures = total(({ failed }) => failed.length);
const skips = total(({ skipped }) => [...skipped.values()].reduce((sum, count) => sum + count, 0));
const note = results.at(-1)?.closing;
closingLine({ passed: total(({ passed }) => passed), failed: failures, skipped: skips, note });
// Flush before exiting. A pipe holds only 64 KiB, and its reader may be slow.
process.stdout.write('', () => process.exit(failures === 0 ? 0 : 1));
