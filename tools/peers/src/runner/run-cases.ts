import { execFile } from 'node:child_process';
import type { ExecFileOptions } from 'node:child_process';
import { verdictOf } from './peer-result.js';
import type { Verdict } from './peer-result.js';

/** Checks by their titles. A check fails by throwing. */
export type Cases = Record<string, () => Promise<unknown>>;

/** Runs the cases in order. The id of each verdict is `group: title`. */
export async function runCases(group: string, cases: Cases): Promise<Verdict[]> {
  const verdicts: Verdict[] = [];
  for (const [title, check] of Object.entries(cases))
    verdicts.push(verdictOf(`${group}: ${title}`, await check().then(() => undefined, String)));
  return verdicts;
}

/** Resolves with a program's standard output and standard error, or rejects with them if it fails. */
export function outputOf(program: string, args: readonly string[], options: ExecFileOptions = {}): Promise<string> {
  return new Promise((resolve, reject) => {
    execFile(program, args, { ...options, encoding: 'utf8' }, (error, stdout, stderr) => {
      if (error === null) resolve(stdout + stderr);
      else reject(new Error(`${error.message}\n${stdout.slice(-2_000)}`));
    });
  });
}
