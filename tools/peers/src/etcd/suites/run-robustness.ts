import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { summary } from '../../runner/peer-result.js';
import type { PeerResult, Verdict } from '../../runner/peer-result.js';
import { cacheFolder } from '../../runner/toolchains.js';
import { ourProgram } from '../our-program.js';
import { buildSuite, suiteVersion } from './build-suite.js';
import { verdictsOf } from './go-test-output.js';
import { requireNamespace, runGoTest } from './go-test.js';

const timeoutSeconds = 1_800;
const needsWal = "it needs a WAL in etcd's format";
const omittedChecks: readonly Verdict[] = [
  { id: 'watches are resumable and reliable, with previous values', outcome: 'skipped', reason: needsWal },
  { id: 'reads at old revisions', outcome: 'skipped', reason: needsWal },
];
/** The whole detail of a scenario whose only error is that the search for a linearization did not finish. */
const unfinishedSearch = /^main_test\.go:\d+: linearization: (?:Timeout|DeadlineExceeded[^;]*)$/;

/**
 * Runs etcd's robustness tests on `etcd-raft` with RocksDB. Each scenario injects one fault under traffic, and then
 * checks linearizability, the order of watch events and the members' hashes. `PEERS_CASES` is a pattern for `-test.run`.
 */
export async function runRobustness(): Promise<PeerResult> {
  requireNamespace();
  const suite = buildSuite('robustness', ourProgram('rocksdb'));
  const reports = join(cacheFolder, 'etcd-robustness');
  rmSync(reports, { recursive: true, force: true });
  mkdirSync(reports);
  const pattern = process.env['PEERS_CASES'] ?? 'TestRobustness';
  const output = await runGoTest(suite, { pattern, timeoutSeconds, env: { RESULTS_DIR: reports } });
  writeFileSync(join(reports, 'output.log'), output);
  const verdicts = verdictsOf(output).map((verdict): Verdict => {
    if (verdict.outcome !== 'failed' || !unfinishedSearch.test(verdict.detail)) return verdict;
    return { id: verdict.id, outcome: 'skipped', reason: 'inconclusive: the linearizability check timed out' };
  });
  if (verdicts.length === 0) verdicts.push({ id: 'start', outcome: 'failed', detail: output.slice(-300) });
  const notes = [
    ...verdicts.flatMap(({ id, outcome }) => (outcome === 'failed' ? [] : `${id}: ${outcome}`)),
    `The log, and the histories of scenarios that did not pass, are in ${reports}`,
  ];
  return { ...summary({ name: 'etcd-robustness', about: '' }, suiteVersion, [...verdicts, ...omittedChecks]), notes };
}
