import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { summary } from '../../runner/peer-result.js';
import type { PeerResult, Verdict } from '../../runner/peer-result.js';
import { peersFolder } from '../../runner/toolchains.js';
import { ourProgram } from '../our-program.js';
import { buildSuite, suiteVersion } from './build-suite.js';
import type { Suite } from './build-suite.js';
import { verdictsOf } from './go-test-output.js';
import { listTests, requireNamespace, runGoTest } from './go-test.js';

/** The timeout of one test. Most take a few seconds, but some start dozens of clusters. */
const timeoutSeconds = 300;

/** The reason for each exclusion, by the name of a test or subtest (`TestWatch/PeerTLS`). */
type Exclusions = Readonly<Record<string, string>>;

/**
 * Runs etcd's end-to-end tests with our server installed as `etcd`. The tests start the server with their own flags,
 * wait for its log, and check etcdctl's output. Each test runs in a separate process that is killed on timeout.
 * `PEERS_CASES=TestAuth,TestKV` selects tests by prefix.
 */
export async function runEtcdSuite(part: 'common' | 'e2e'): Promise<PeerResult> {
  requireNamespace();
  const suite = buildSuite(part, ourProgram());
  const exclusions = JSON.parse(readFileSync(join(peersFolder, `cases/etcd/suite-${part}.json`), 'utf8')) as Exclusions;
  const only = process.env['PEERS_CASES'] ?? 'Test';
  const names = listTests(suite).filter((name) => only.split(',').some((prefix) => name.startsWith(prefix)));
  const verdicts: Verdict[] = [];
  if (names.length === 0) verdicts.push({ id: 'start', outcome: 'failed', detail: `no test begins with ${only}` });
  for (const name of names) {
    for (const verdict of await runTest(suite, name, exclusions)) {
      if (process.env['PEERS_VERBOSE'] === '1') process.stdout.write(`${JSON.stringify(verdict)}\n`);
      verdicts.push(verdict);
    }
  }
  return summary({ name: `etcd-suite-${part}`, about: '' }, suiteVersion, verdicts);
}

async function runTest(suite: Suite, name: string, exclusions: Exclusions): Promise<Verdict[]> {
  const without = Object.keys(exclusions).filter((id) => id === name || id.startsWith(`${name}/`));
  const skips = without.map((id): Verdict => ({ id, outcome: 'skipped', reason: exclusions[id]! }));
  if (without.includes(name)) return skips;
  const output = await runGoTest(suite, { pattern: `^${name}$`, without, timeoutSeconds });
  const verdicts = verdictsOf(output);
  if (verdicts.length === 0) verdicts.push({ id: name, outcome: 'failed', detail: output.slice(-300) });
  return [...skips, ...verdicts];
}
