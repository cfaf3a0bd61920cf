import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { cacheFolder, peersFolder, PeerUnavailable } from '../../runner/toolchains.js';
import type { EtcdProgram } from '../etcd-servers.js';

const root = join(peersFolder, '../..');

/**
 * For a package of an earlier release, the current packages that were split off from it and now declare its third-party
 * dependencies.
 */
const splitOff: Readonly<Record<string, readonly string[]>> = { 'etcd-raft': ['etcd-server'] };

/**
 * Extracts the packages of a commit from git history, builds them, and returns the command of one of its servers.
 * Nothing is installed: the old packages import each other, and take third-party modules from this checkout.
 * @throws PeerUnavailable in a clone that lacks the commit.
 */
export function releasedCommand(commit: string, server: 'etcd-raft' | 'etcd-tikv'): EtcdProgram['command'] {
  const folder = join(cacheFolder, `release-${commit}`);
  if (!existsSync(folder)) extract(commit, folder);
  link(join(folder, 'packages'));
  const stamp = join(folder, '.built');
  if (!existsSync(stamp)) {
    const packages = readdirSync(join(folder, 'packages')).map((name) => join(folder, 'packages', name));
    execFileSync(process.execPath, [join(root, 'tools/build/bundle.mjs'), ...packages]);
    writeFileSync(stamp, '');
  }
  return [process.execPath, join(folder, 'packages', server, 'dist/cli/main.js')];
}

function extract(commit: string, folder: string): void {
  const paths = [':(glob)packages/*/src/**', ':(glob)packages/*/*.json', 'tsconfig.base.json'];
  const archive = spawnSync('git', ['archive', commit, '--', ...paths], { cwd: root, maxBuffer: 2 ** 28 });
  if (archive.status !== 0) throw new PeerUnavailable(`commit ${commit} is not in this clone: git fetch --unshallow`);
  const unfinished = `${folder}.part`;
  rmSync(unfinished, { recursive: true, force: true });
  mkdirSync(unfinished, { recursive: true });
  const { status } = spawnSync('tar', ['-x'], { cwd: unfinished, input: archive.stdout });
  if (status !== 0) throw new PeerUnavailable(`tar could not extract commit ${commit}`);
  renameSync(unfinished, folder);
}

/**
 * Links the extracted packages to each other and to this checkout's dependencies. It runs every time, because another
 * checkout may have filled the cache.
 */
function link(packages: string): void {
  for (const name of readdirSync(packages)) {
    const modules = join(packages, name, 'node_modules');
    rmSync(modules, { recursive: true, force: true });
    mkdirSync(modules);
    symlinkSync(packages, join(modules, '@tikv-client'), 'junction');
    symlinkSync(join(packages, 'tikv-client'), join(modules, 'tikv-client'), 'junction');
    const current = [name, ...(splitOff[name] ?? [])].map((one) => join(root, 'packages', one, 'node_modules'));
    for (const installed of current.filter((folder) => existsSync(folder))) {
      for (const dependency of readdirSync(installed)) {
        if (dependency.startsWith('.') || existsSync(join(modules, dependency))) continue;
        symlinkSync(join(installed, dependency), join(modules, dependency), 'junction');
      }
    }
  }
}
