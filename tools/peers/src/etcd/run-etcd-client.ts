import { execFileSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { summary } from '../runner/peer-result.js';
import type { PeerResult, Verdict } from '../runner/peer-result.js';
import { buildEtcd, peersFolder } from '../runner/toolchains.js';
import { runVitest } from '../runner/vitest.js';
import type { EtcdProgram } from './etcd-servers.js';
import { comparesFrontEnds, frontEndProgram, ourProgram } from './our-program.js';

/**
 * The folder of the client's tests. Its subfolder `embedded` is omitted, because those tests control single packets or
 * need other features of the embedded cluster.
 */
const tests = 'e2e/etcd/client';
/** The tests spend most of their time waiting for leases and elections. */
const workers = 3;

/**
 * Runs the tests of `etcd-client` on etcd and on our servers. The three members are processes that the tests kill and
 * restart, behind proxies that delay packets and break connections. With `ETCD_BIN`, the tests run only on the `etcd`
 * in that folder.
 */
export async function runEtcdClient(): Promise<PeerResult> {
  const other = process.env['ETCD_BIN'];
  const etcd = other === undefined ? buildEtcd().etcd : join(other, 'etcd');
  const version = /etcd Version: (\S+)/.exec(execFileSync(etcd, ['--version'], { encoding: 'utf8' }))?.[1] ?? '-';
  // Vitest's projects ignore `--exclude`, so the files are named.
  const files = readdirSync(join(peersFolder, '../..', tests)).filter((name) => name.endsWith('.test.ts'));
  const args = [...files.map((name) => `${tests}/${name}`), `--maxWorkers=${workers}`];
  // The tests' own timeouts assume a simulated clock. Here the members are processes that take time to start.
  args.push('--testTimeout=180000', '--hookTimeout=180000');
  const verdicts: Verdict[] = [];
  const notes: string[] = [];
  const programs: readonly EtcdProgram[] = [
    { name: 'etcd', command: [etcd] },
    ...(other === undefined ? [ourProgram()] : []),
    ...(other === undefined && comparesFrontEnds ? [frontEndProgram()] : []),
  ];
  for (const { name, command, startStorage } of programs) {
    const storage = await startStorage?.();
    const flags = Object.entries(storage?.flags ?? {}).map(([flag, value]) => `--${flag}=${value}`);
    const environment = { ETCD_COMMAND: JSON.stringify([...command, ...flags]) };
    let results: Verdict[];
    try {
      results = await runVitest(args, environment);
    } finally {
      await storage?.stop();
    }
    for (const verdict of results) {
      const id = `${name}: ${verdict.id}`;
      verdicts.push(verdict.outcome === 'skipped' ? { id, outcome: 'failed', detail: 'skipped' } : { ...verdict, id });
    }
    notes.push(`${results.length} tests on ${name}`);
  }
  return {
    ...summary({ name: 'etcd-client', about: 'its own tests, on etcd, etcd-raft and etcd-tikv' }, version, verdicts),
    notes,
  };
}
