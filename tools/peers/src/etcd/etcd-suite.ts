import { spawn, spawnSync } from 'node:child_process';
import { chmodSync, cpSync, existsSync, mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { PeerResult } from '../runner/peer-result.js';
import { buildEtcd, cacheFolder, peersFolder, PeerUnavailable } from '../runner/toolchains.js';
import { endGroup } from '../runner/end-group.js';
import { ourProgram } from './our-program.js';

const version = '3.7.1';
const suiteModule = `go.etcd.io/etcd/tests/v3@v${version}`;
/** The suite's dependencies in etcd's repository. They are pinned, because Go would otherwise pick newer versions. */
const siblings = ['api', 'client/pkg', 'client', 'etcdctl', 'etcdutl', 'pkg', 'server'].map(
  (name) => `go.etcd.io/etcd/${name}/v3@v${version}`,
);
/** Parts of the module that need more than etcd's binaries, and a file that depends on one of those parts. */
const elsewhere = ['integration', 'robustness', 'antithesis', 'e2e/leader_snapshot_no_proxy_test.go'];
/** The timeout of one test. Most take a few seconds, but a test that starts sixteen clusters takes longer. */
const testSeconds = 180;

/**
 * A package of etcd's end-to-end tests. `common` tests clients on any cluster. `e2e` tests etcdctl, HTTP, flags and
 * certificates.
 */
export type SuitePackage = 'common' | 'e2e';

/** The reason for each exclusion, by the name of a test or subtest (`TestWatch/PeerTLS`). */
type Exclusions = Readonly<Record<string, string>>;

interface Outcome {
  readonly passed: boolean;
  readonly skipped: boolean;
  /** The first lines that describe the failure. */
  readonly failure: string;
}

interface SuiteTest {
  readonly suite: string;
  readonly part: SuitePackage;
  readonly binaries: string;
  readonly name: string;
  /** The subtests that are excluded. */
  readonly without: readonly string[];
}

/**
 * Runs etcd's end-to-end tests with our server installed as `etcd`. The tests start the server with their own flags,
 * wait for its log, and check etcdctl's output. Each test runs in a separate process that is killed on timeout.
 * `PEERS_CASES=TestAuth,TestKV` selects tests by prefix.
 */
export async function runEtcdSuite(part: SuitePackage): Promise<PeerResult> {
  const { etcdctl, etcdutl } = buildEtcd();
  const suite = buildSuite();
  const binaries = join(cacheFolder, 'etcd-suite-bin');
  mkdirSync(binaries, { recursive: true });
  cpSync(etcdctl, join(binaries, 'etcdctl'));
  cpSync(etcdutl, join(binaries, 'etcdutl'));
  const command = ourProgram()
    .command.map((word) => `'${word}'`)
    .join(' ');
  writeFileSync(join(binaries, 'etcd'), `#!/bin/sh\nexec ${command} "$@"\n`);
  chmodSync(join(binaries, 'etcd'), 0o755);

  const exclusions = JSON.parse(readFileSync(join(peersFolder, `cases/etcd/suite-${part}.json`), 'utf8')) as Exclusions;
  const only = process.env['PEERS_CASES'] ?? 'Test';
  const names = namesOf(suite, part).filter((name) => only.split(',').some((beginning) => name.startsWith(beginning)));
  const skipped = new Map<string, number>();
  const skip = (reason: string): void => void skipped.set(reason, (skipped.get(reason) ?? 0) + 1);
  const notes: string[] = [];
  const failed: { id: string; detail: string }[] = [];
  let passed = 0;
  for (const name of names) {
    const reason = exclusions[name];
    if (reason !== undefined) {
      skip(reason);
      continue;
    }
    const outcome = await runTest({ suite, part, binaries, name, without: partsOf(exclusions, name) });
    if (process.env['PEERS_VERBOSE'] === '1') process.stdout.write(`${name} ${JSON.stringify(outcome)}\n`);
    if (outcome.skipped) skip('skipped by the suite itself');
    else if (outcome.passed) passed += 1;
    else failed.push({ id: name, detail: outcome.failure });
  }
  for (const [part, reason] of Object.entries(exclusions)) if (part.includes('/')) notes.push(`${part}: ${reason}`);
  return {
    name: `etcd-suite-${part}`,
    about: '',
    version,
    cases: names.length,
    passed,
    failed: names.length === 0 ? [{ id: 'start', detail: `no test begins with ${only}` }] : failed,
    skipped,
    notes,
    seconds: 0,
  };
}

/** Returns a test's excluded subtests, as patterns for `-test.skip`. */
function partsOf(exclusions: Exclusions, test: string): readonly string[] {
  const parts = Object.keys(exclusions).filter((name) => name.startsWith(`${test}/`) || name.startsWith('*/'));
  return parts.map((name) => name.replace('*/', `${test}/`));
}

function namesOf(suite: string, part: SuitePackage): string[] {
  const { stdout } = spawnSync(join(suite, `${part}.test`), ['-test.list', '.'], {
    cwd: join(suite, part),
    encoding: 'utf8',
  });
  return stdout.split('\n').filter((line) => line.startsWith('Test'));
}

async function runTest({ suite, part, binaries, name, without }: SuiteTest): Promise<Outcome> {
  const args = ['-test.v', '-test.run', `^${name}$`, '-test.timeout', `${testSeconds}s`, '-bin-dir', binaries];
  if (without.length > 0) args.push('-test.skip', without.map((one) => `^${one}$`).join('|'));
  const child = spawn(join(suite, `${part}.test`), args, {
    cwd: join(suite, part),
    // Limits the tests to two cluster configurations: one member in plain text, and three members with TLS.
    env: { ...process.env, E2E_TEST_MINIMAL: 'true' },
    stdio: ['ignore', 'pipe', 'ignore'],
    detached: true,
  });
  const limit = setTimeout(() => endGroup(child), (testSeconds + 10) * 1_000);
  let output = '';
  for await (const chunk of child.stdout) output += String(chunk);
  clearTimeout(limit);
  endGroup(child);
  // The assertion's message, or the reason why the cluster did not start.
  const messages =
    output.match(/Error: [\s\S]*?(?=\n\s+Test:)|_test\.go:\d+: could not .*|e2e\.go:\d+: .*|^panic: .*/gm) ?? [];
  return {
    passed: output.includes(`\n--- PASS: ${name} `) || output.includes(`\n--- SKIP: ${name} `),
    skipped: output.includes(`\n--- SKIP: ${name} `),
    failure: (messages[0] ?? output.slice(-300)).replaceAll(/\s+/g, ' ').slice(0, 600),
  };
}

/** etcd's test module refers to local paths in etcd's repository. A copy without those references builds anywhere. */
function buildSuite(): string {
  const folder = join(cacheFolder, 'etcd-suite');
  if (existsSync(join(folder, 'e2e.test'))) return folder;
  rmSync(folder, { recursive: true, force: true });
  const { Dir: source } = JSON.parse(go(['mod', 'download', '-json', suiteModule], cacheFolder)) as { Dir: string };
  cpSync(source, folder, { recursive: true, filter: (path) => !elsewhere.some((part) => path === join(source, part)) });
  makeWritable(folder);
  const manifest = readFileSync(join(folder, 'go.mod'), 'utf8');
  writeFileSync(
    join(folder, 'go.mod'),
    manifest.replaceAll(/^replace \([^)]*\)$/gm, '').replaceAll(/^.*go\.etcd\.io\/etcd\/cache\/v3.*$/gm, ''),
  );
  go(['get', ...siblings], folder);
  go(['mod', 'tidy'], folder);
  for (const part of ['common', 'e2e']) go(['test', '-tags', 'e2e', '-c', '-o', `${part}.test`, `./${part}`], folder);
  return folder;
}

function makeWritable(folder: string): void {
  chmodSync(folder, 0o755);
  for (const entry of readdirSync(folder, { withFileTypes: true })) {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) makeWritable(path);
    else chmodSync(path, 0o644);
  }
}

function go(args: readonly string[], cwd: string): string {
  const { status, stdout, stderr } = spawnSync('go', args, {
    cwd,
    encoding: 'utf8',
    env: { ...process.env, CGO_ENABLED: '0' },
    maxBuffer: 64 << 20,
  });
  if (status !== 0) throw new PeerUnavailable(`go ${args[0]} failed: ${stderr.trim().slice(-800)}`);
  return stdout;
}
