import { spawnSync } from 'node:child_process';
import { mkdirSync } from 'node:fs';
import { basename } from 'node:path';
import { fileURLToPath } from 'node:url';

export function hasGo(): boolean {
  return spawnSync('go', ['version']).status === 0;
}

/** Builds the Go program in `programs/FOLDER`. Returns `undefined` if Go is not installed. */
export function buildGo(folder: string): string | undefined {
  return buildGoTool(folder, '.');
}

/** Builds a program that the `go.mod` of a folder names as its tool. */
export function buildGoTool(folder: string, tool: string): string | undefined {
  if (!hasGo()) return undefined;
  const cache = fileURLToPath(new URL('../../cache', import.meta.url));
  mkdirSync(cache, { recursive: true });
  const binary = `${cache}/${basename(folder)}`;
  const { status, stderr } = spawnSync('go', ['build', '-mod=readonly', '-o', binary, tool], {
    cwd: fileURLToPath(new URL(`../../programs/${folder}`, import.meta.url)),
    encoding: 'utf8',
    env: { ...process.env, CGO_ENABLED: '0' },
  });
  if (status !== 0) throw new Error(stderr);
  return binary;
}
