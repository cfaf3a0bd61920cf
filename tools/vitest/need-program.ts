import { spawnSync } from 'node:child_process';
import { TestRunner } from 'vitest';

/** A program counts as installed if it succeeds with these arguments. macOS has stubs of both that only offer an installation. */
const probes: Readonly<Record<string, readonly string[]>> = { git: ['--version'], python3: ['--version'] };
const installed = new Map<string, boolean>();

/**
 * Skips the running test, with the reason, if a program is not on the path. With `PROGRAMS_REQUIRED=1` the test fails
 * instead. Tests can assume only Node, npm and `sh`.
 */
export function needProgram(name: string): void {
  if (!installed.has(name)) installed.set(name, isInstalled(name));
  if (installed.get(name) === true) return;
  const reason = `${name} is not installed`;
  if (process.env['PROGRAMS_REQUIRED'] !== '1') TestRunner.getCurrentTest()?.context.skip(reason);
  throw new Error(reason);
}

function isInstalled(name: string): boolean {
  const probe = probes[name];
  const { status } = probe === undefined ? spawnSync('sh', ['-c', 'command -v "$0"', name]) : spawnSync(name, probe);
  return status === 0;
}
