import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { cacheFolder, peersFolder, pnpmInstall } from '../runner/toolchains.js';

const root = join(peersFolder, '../..');

/**
 * Copies the checkout, and installs its locked dependencies for Windows. Returns the copy's folder. The installation
 * runs on Linux, because npm cannot reach a registry from Wine.
 */
export function copyWorkspace(): string {
  const folder = join(cacheFolder, 'windows/workspace');
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  const list = ['ls-files', '-z', '--cached', '--others', '--exclude-standard'];
  for (const file of execFileSync('git', list, { cwd: root, encoding: 'utf8' }).split('\0')) {
    if (file !== '' && existsSync(join(root, file))) cpSync(join(root, file), join(folder, file));
  }
  pnpmInstall(
    folder,
    '--frozen-lockfile',
    '--prefer-offline',
    '--config.node-linker=hoisted',
    '--os=win32',
    '--cpu=x64',
  );
  for (const member of ['e2e', ...packagesIn(folder)]) {
    rmSync(join(folder, member, 'node_modules'), { recursive: true, force: true });
  }
  hoistPackages(folder);
  return folder;
}

/**
 * Replaces the links to our packages in `node_modules` with copies. Wine shows a link of Linux as a directory, so Node
 * would load a package once for each path to it.
 */
export function hoistPackages(folder: string): void {
  for (const member of packagesIn(folder)) {
    const { name } = JSON.parse(readFileSync(join(folder, member, 'package.json'), 'utf8')) as { name: string };
    rmSync(join(folder, 'node_modules', name), { recursive: true, force: true });
    cpSync(join(folder, member), join(folder, 'node_modules', name), { recursive: true });
  }
}

function packagesIn(folder: string): string[] {
  return readdirSync(join(folder, 'packages')).map((name) => `packages/${name}`);
}
