import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { verdictOf } from '../runner/peer-result.js';
import type { Verdict } from '../runner/peer-result.js';
import { peersFolder } from '../runner/toolchains.js';

const tikvProgram = join(peersFolder, '../../packages/tikv-cli/dist/cli/main.js');

/** Runs the steps in order, and returns a verdict for each. */
export async function runSteps(steps: Readonly<Record<string, () => Promise<unknown>>>): Promise<Verdict[]> {
  const verdicts: Verdict[] = [];
  for (const [id, step] of Object.entries(steps))
    verdicts.push(verdictOf(id, await step().then(() => undefined, String)));
  return verdicts;
}

/** Runs the `tikv` command, and returns all that it printed, whatever its exit code. */
export function tikvOutput(url: string, ...args: string[]): Promise<string> {
  return new Promise((resolve) => {
    execFile(process.execPath, [tikvProgram, ...args, '--url', url], (_, stdout, stderr) => resolve(stdout + stderr));
  });
}
