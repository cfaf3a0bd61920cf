// Runs strangers' clients against our servers: `npm run peers [name…] [--long]`.
import Table from 'cli-table3';
import { loadCaseLists, selected } from './tikv/case-lists.js';
import { peers } from './tikv/peers.js';
import type { PeerResult } from './runner/peer-result.js';
import { runPeer } from './tikv/raw/run-raw-peer.js';
import { runTxnPeer } from './tikv/txn/run-txn-peer.js';
import { jobs } from './jobs.js';
import { PeerUnavailable } from './runner/toolchains.js';
import { closingLine } from '../../closing-line.js';

if (process.argv.includes('--help')) {
  const usage =
    'npm run peers [NAME…] [--long]   all that are not marked with *, or those that are named; --long in full size';
  const grouped = jobs.filter(({ group }) => group !== undefined);
  const groups = [...new Set(grouped.map(({ group }) => group!))].map((name) => ({
    name,
    about: `all of ${grouped.flatMap((job) => (job.group === name ? job.name : [])).join(', ')}`,
    long: grouped.every((job) => job.group !== name || job.long === true),
  }));
  const rows = [...peers, ...jobs, ...groups].map(
    ({ name, about, ...job }) => `  ${`${name}${'long' in job && job.long === true ? ' *' : ''}`.padEnd(20)}${about}`,
  );
  process.stdout.write(`${[usage, ...rows].join('\n')}\n`);
  process.exit(0);
}

const required = process.env['PEERS_REQUIRED'] === '1';
const long = process.argv.includes('--long');
const asked = process.argv.slice(2).filter((argument) => argument !== '--long');
const groups = new Set(jobs.flatMap(({ group }) => group ?? []));
const known = [...peers.map(({ name }) => name), ...jobs.map(({ name }) => name), ...groups];
const unknown = asked.filter((name) => !known.includes(name));
if (unknown.length > 0) {
  process.stderr.write(`unknown peer ${unknown.join(', ')}; known: ${known.join(', ')}\n`);
  process.exit(2);
}
const wanted = ({ name, group, long: isLong }: { name: string; group?: string; long?: boolean }): boolean =>
  asked.includes(name) || (group !== undefined && asked.includes(group)) || (asked.length === 0 && isLong !== true);

const { raw, txn } = loadCaseLists();
for (const [name, { cases, rules }] of Object.entries({ raw, transaction: txn }))
  process.stdout.write(`${cases.length} ${name} cases, ${Object.keys(rules).length} rules\n`);

const results: PeerResult[] = [];
for (const peer of peers) {
  if (!wanted(peer)) continue;
  const run = (): Promise<PeerResult> =>
    peer.list === 'raw' ? runPeer(peer, selected(raw.cases)) : runTxnPeer(peer, selected(txn.cases));
  results.push(await attempt(peer.name, peer.about, run));
}
for (const job of jobs)
  if (wanted(job)) results.push(await attempt(job.name, job.about, () => job.run(long ? 'long' : 'short')));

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
const total = (count: (result: PeerResult) => number): number =>
  results.reduce((sum, result) => sum + count(result), 0);
const failures = total(({ failed }) => failed.length);
const skips = total(({ skipped }) => [...skipped.values()].reduce((sum, count) => sum + count, 0));
const note = results.at(-1)?.closing;
closingLine({ passed: total(({ passed }) => passed), failed: failures, skipped: skips, note });
// A pipe holds 64 KiB: whoever reads slowly gets the rest before the end.
process.stdout.write('', () => process.exit(failures === 0 ? 0 : 1));

async function attempt(name: string, about: string, run: () => Promise<PeerResult>): Promise<PeerResult> {
  const begin = Date.now();
  try {
    const result = await run();
    return { ...result, name, about, seconds: (Date.now() - begin) / 1000 };
  } catch (error) {
    const detail = error instanceof Error ? error.message : String(error);
    const empty = { name, about, version: '-', cases: 0, passed: 0, notes: [], seconds: (Date.now() - begin) / 1000 };
    if (error instanceof PeerUnavailable && !required) return { ...empty, failed: [], skipped: new Map([[detail, 1]]) };
    return { ...empty, failed: [{ id: 'start', detail }], skipped: new Map() };
  }
}
