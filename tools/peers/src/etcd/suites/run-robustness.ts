import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { summary } from '../../runner/peer-result.js';
import type { PeerResult } from '../../runner/peer-result.js';
import { cacheFolder } from '../../runner/toolchains.js';
import { ourProgram } from '../our-program.js';
import { buildSuite, suiteVersion } from './build-suite.js';
import { verdictsOf } from './go-test-output.js';
import { requireNamespace, runGoTest } from './go-test.js';
import { readerVariable } from './wal-hooks.js';

const timeoutSeconds = 1_800;
const printWal = fileURLToPath(new URL('print-wal.ts', import.meta.url));

/**
 * Runs etcd's robustness tests on `etcd-raft` with RocksDB. Each scenario injects one fault under traffic, and then
 * checks linearizability, watch events, reads at old revisions and the members' hashes.
 * `PEERS_CASES` is a pattern for `-test.run`.
 */
export async function runRobustness(): Promise<PeerResult> {
  requireNamespace();
  const suite = buildSuite('robustness', ourProgram('rocksdb'));
  const reports = join(cacheFolder, 'etcd-robustness');
  rmSync(reports, { recursive: true, force: true });
  mkdirSync(reports);
  const pattern = process.env['PEERS_CASES'] ?? 'TestRobustness';
  const reader = [process.execPath, '--import', import.meta.resolve('tsx'), printWal];
  const env = { RESULTS_DIR: reports, [readerVariable]: reader.join('\n') };
  const output = await runGoTest(suite, { pattern, timeoutSeconds, env });
  writeFileSync(join(reports, 'output.log'), output);
  const verdicts = verdictsOf(output);
  if (verdicts.length === 0) verdicts.push({ id: 'start', outcome: 'failed', detail: output.slice(-300) });
  const notes = [
    ...verdicts.flatMap(({ id, outcome }) => (outcome === 'failed' ? [] : `${id}: ${outcome}`)),
    `The log, and the histories of scenarios that did not pass, are in ${reports}`,
  ];
  return { ...summary({ name: 'etcd-robustness', about: '' }, suiteVersion, verdicts), notes };
}
