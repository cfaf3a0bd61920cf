// Builds the test programs of etcd's Go module `tests`.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { chmodSync, cpSync, existsSync, mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { buildEtcd, cacheFolder, PeerUnavailable, requireTool } from '../../runner/toolchains.js';
import type { EtcdProgram } from '../etcd-servers.js';
import { walHooks } from './wal-hooks.js';

/** The release of etcd whose tests run. */
export const suiteVersion = '3.7.1';
/** The suite's dependencies in etcd's repository. They are pinned, because Go would otherwise pick newer versions. */
const siblings = ['api', 'client/pkg', 'client', 'etcdctl', 'etcdutl', 'pkg', 'server'].map(
  (name) => `go.etcd.io/etcd/${name}/v3@v${suiteVersion}`,
);
/** Folders that do not test a server program. They link etcd's server into the test, or need a hosted service. */
const otherFolders = ['integration', 'antithesis'];

/** What the tests need in order to run on another server. Each row replaces the first match in a file. */
const edits: readonly (readonly [file: string, from: string, to: string])[] = [
  // The proxy between peers stops accepting connections once 16 errors are unread, as while a member is down.
  [
    'framework/e2e/etcd_process.go',
    'case <-ep.proxy.Ready():',
    '$&\ngo func(p proxy.Server) { for { select { case <-p.Error(): case <-p.Done(): return } } }(ep.proxy)',
  ],
  // The exploratory scenarios then pick among the faults that need no hooks in the server.
  ['robustness/scenarios/scenarios.go', 'e2e.WithGoFailEnabled(true)', 'e2e.WithGoFailEnabled(false)'],
  // Our WAL has another format.
  [
    'robustness/report/wal.go',
    'walDir := datadir.ToWALDir(dataDir)',
    '$&\nif !fileutil.Exist(walDir) { return readOurWAL(dataDir) }',
  ],
  ['robustness/main_test.go', 'panicked := true', '$&\ngo report.KeepSegments(ctx, report.ServerDataPaths(c))'],
  // Go cannot copy the socket that locks a data directory.
  ['robustness/main_test.go', 'report.ServerDataPaths(c)', 'nil'],
];

/**
 * A package of etcd's tests. `common` tests clients on any cluster. `e2e` tests etcdctl, HTTP, flags and certificates.
 * `robustness` checks histories under faults.
 */
export type SuitePackage = 'common' | 'e2e' | 'robustness';

/** A compiled package of tests. */
export interface Suite {
  readonly program: string;
  /** The working directory, from which the tests find their certificates. */
  readonly folder: string;
  /** The folder with `etcd`, `etcdctl` and `etcdutl`. */
  readonly binaries: string;
}

/** Compiles a package unless it is cached, and installs `server` as its `etcd`. */
export function buildSuite(name: SuitePackage, server: EtcdProgram): Suite {
  const folder = join(copyModule(), name);
  const program = join(folder, 'suite.test');
  if (!existsSync(program)) go(['test', '-tags', 'e2e', '-c', '-o', program, '.'], folder);
  const { etcdctl, etcdutl } = buildEtcd();
  const binaries = join(folder, 'bin');
  mkdirSync(binaries, { recursive: true });
  cpSync(etcdctl, join(binaries, 'etcdctl'));
  cpSync(etcdutl, join(binaries, 'etcdutl'));
  const command = server.command.map((word) => `'${word}'`).join(' ');
  writeFileSync(join(binaries, 'etcd'), `#!/bin/sh\nexec ${command} "$@"\n`, { mode: 0o755 });
  return { program, folder, binaries };
}

/** The module refers to local paths in etcd's repository. A copy without those references builds anywhere. */
function copyModule(): string {
  const folder = join(cacheFolder, 'etcd-suite');
  const stamp = join(folder, '.copied');
  const wanted = createHash('sha256')
    .update(JSON.stringify([suiteVersion, otherFolders, edits, walHooks]))
    .digest('hex');
  if (existsSync(stamp) && readFileSync(stamp, 'utf8') === wanted) return folder;
  requireTool('go', ['version']);
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  const download = go(['mod', 'download', '-json', `go.etcd.io/etcd/tests/v3@v${suiteVersion}`], folder);
  const { Dir: source } = JSON.parse(download) as { Dir: string };
  const isWanted = (path: string): boolean => !otherFolders.some((name) => path === join(source, name));
  cpSync(source, folder, { recursive: true, filter: isWanted });
  makeWritable(folder);
  replaceIn(join(folder, 'go.mod'), /^replace \([^)]*\)$/m, '');
  replaceIn(join(folder, 'go.mod'), /^.*go\.etcd\.io\/etcd\/cache\/v3.*$/m, '');
  for (const [file, from, to] of edits) replaceIn(join(folder, file), from, to);
  writeFileSync(join(folder, 'robustness/report/our_wal.go'), walHooks);
  go(['get', ...siblings], folder);
  go(['mod', 'tidy'], folder);
  writeFileSync(stamp, wanted);
  return folder;
}

function replaceIn(file: string, from: string | RegExp, to: string): void {
  const text = readFileSync(file, 'utf8');
  const edited = text.replace(from, to);
  assert.ok(edited !== text, `${file} does not contain ${from}`);
  writeFileSync(file, edited);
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
