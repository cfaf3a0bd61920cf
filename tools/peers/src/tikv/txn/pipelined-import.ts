import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { Driver } from '../../runner/driver.js';
import type { PeerResult } from '../../runner/peer-result.js';
import { peersFolder } from '../../runner/toolchains.js';
import { Cluster } from '../cluster.js';
import { commandOf } from '../two-clients.js';
import { importedKey, importedValue } from './imported-rows.js';

/** PEERS_ROWS sets a smaller number during development. */
const rows = Number(process.env['PEERS_ROWS'] ?? 1_000_000);
/** The memory limit of the importing process, including Node itself. */
const maxMegabytes = 320;
/**
 * The importing process's JavaScript heap limit in MB. It forces the client to release the rows that it has flushed.
 */
const heapLimitMb = 128;
const page = 10_000;
const program = fileURLToPath(new URL('import-program.ts', import.meta.url));

interface Imported {
  readonly flushes: number;
  readonly megabytes: number;
  readonly seconds: number;
}

/** Our client writes a million rows in one transaction, more than fit in its memory. client-go reads them back. */
export async function runPipelinedImport(): Promise<PeerResult> {
  const cluster = await Cluster.start(['--stores', '1', '--regions', '4']);
  const notes: string[] = [];
  let problem: string | undefined;
  let reader: Driver | undefined;
  try {
    reader = await Driver.start(commandOf('go-txn', cluster.pd, 'v1'));
    const conditions = process.env['PEERS_FROM_SOURCE'] === '1' ? ['--conditions=source'] : [];
    const node = [`--max-old-space-size=${heapLimitMb}`, ...conditions, '--import', 'tsx', program];
    const run = promisify(execFile);
    const { stdout } = await run(process.execPath, [...node, String(rows), ...cluster.pd], { cwd: peersFolder });
    const { flushes, megabytes, seconds } = JSON.parse(stdout) as Imported;
    notes.push(`${flushes} flushes in ${seconds.toFixed(0)} s, at most ${megabytes.toFixed(0)} MB resident`);
    if (megabytes > maxMegabytes) problem = `the import took ${megabytes.toFixed(0)} MB, more than ${maxMegabytes}`;
    problem ??= await readBack(reader);
  } catch (error) {
    problem = error instanceof Error ? error.message : String(error);
  } finally {
    await reader?.close();
    await cluster.stop();
  }
  return {
    name: 'pipelined-import',
    about: 'a million rows in one transaction',
    version: '-',
    cases: 1,
    passed: problem === undefined ? 1 : 0,
    failed: problem === undefined ? [] : [{ id: 'import', detail: problem }],
    skipped: new Map(),
    notes,
    seconds: 0,
  };
}

/** Checks that every row is present, in order and with the right value. Returns the problem, or undefined. */
async function readBack(reader: Driver): Promise<string | undefined> {
  const hex = (text: string): string => Buffer.from(text).toString('hex');
  const end = hex('import0');
  for (let from = 0; from <= rows; from += page) {
    // Take a new snapshot for each page. On a slow machine, garbage collection would invalidate a single snapshot
    // before all rows are read.
    const opened = await reader.send({ op: 'snapshot', txn: 'all' });
    if (!opened.ok) return `no snapshot: ${opened.error}`;
    const reply = await reader.send({ op: 'scan', txn: 'all', start: hex(importedKey(from)), end, limit: page });
    if (!reply.ok) return `scan from row ${from}: ${reply.error}`;
    const pairs = reply['pairs'] as readonly (readonly [string, string])[];
    const expected = Math.max(0, Math.min(page, rows - from));
    if (pairs.length !== expected) return `${pairs.length} rows from ${from} on, not ${expected}`;
    const wrong = pairs.findIndex(
      ([key, value], at) => key !== hex(importedKey(from + at)) || value !== hex(importedValue(from + at)),
    );
    if (wrong >= 0) return `row ${from + wrong} is not what was written`;
  }
  return undefined;
}
