import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { outputOf } from '../runner/run-cases.js';
import { cacheFolder, installFromConda, requireTool } from '../runner/toolchains.js';

const relay = fileURLToPath(new URL('relay.mjs', import.meta.url));

/** Node for Windows, in a Wine prefix of its own. */
export interface WindowsNode {
  /** The command line that stands for `node`. The program's output appears when it exits. */
  readonly command: readonly [string, ...string[]];
  readonly env: Readonly<Record<string, string>>;
  readonly wineVersion: string;
  /** Ends all processes of the prefix, and its `wineserver`. */
  stop(): void;
}

/** Installs a major version of Node, and prepares the prefix. @throws PeerUnavailable if a tool is missing */
export async function startWindowsNode(version: number): Promise<WindowsNode> {
  const wineVersion = /wine-[\d.]+/.exec(requireTool('wine', ['--version']))?.[0] ?? 'wine';
  const node = installFromConda(`windows/node-${version}`, `nodejs=${version}`, 'node.exe', 'win-64');
  const prefix = join(cacheFolder, 'windows/prefix');
  const env = {
    WINEPREFIX: prefix,
    WINEDEBUG: '-all',
    // Wine would offer to download .NET and a browser engine, and add entries to the user's menus.
    WINEDLLOVERRIDES: 'mscoree,mshtml,winemenubuilder.exe=',
    // Wine takes the encoding of file names from the locale.
    LC_ALL: 'C.UTF-8',
  };
  const options = { env: { ...process.env, ...env } };
  const stop = (): void => void spawnSync('wineserver', ['--kill'], options);
  try {
    mkdirSync(prefix, { recursive: true });
    // This also creates the prefix. Node does not start on the version of Windows that older Wines report.
    spawnSync('wine', ['winecfg', '-v', 'win10'], { ...options, stdio: 'ignore' });
    await supplyProcessPrng(join(prefix, 'drive_c/windows/system32'));
  } catch (error) {
    stop();
    throw error;
  }
  return { command: ['wine', node, relay], env, wineVersion, stop };
}

/**
 * Programs in Go and Rust, such as esbuild and Vite's bundler, need `ProcessPrng`, which Wine 8.0 lacks. This links a
 * library that forwards it to the older function with the same arguments. Node itself does not use it.
 */
async function supplyProcessPrng(system: string): Promise<void> {
  if (existsSync(join(system, 'bcryptprimitives.dll'))) return;
  requireTool('ld', ['-m', 'i386pep', '--version']);
  writeFileSync(join(system, 'prng.def'), 'EXPORTS\nProcessPrng = advapi32.SystemFunction036\n');
  await outputOf('ld', ['-m', 'i386pep', '--shared', '-e', '0', '-o', 'bcryptprimitives.dll', 'prng.def'], {
    cwd: system,
  });
}
