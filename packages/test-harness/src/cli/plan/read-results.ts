import { maskSecrets, Secrets } from '@tikv-client/sql-session/internal';
import type { TestRunResult } from '../../run/tests/run-result.js';
import { maskResult } from '../mask-result.js';
import { UsageError } from '../usage-error.js';
import { readUserFile, resultLimits } from './read-files.js';

/** Reads a file that `--json` wrote. Returns undefined if it is not JSON. Throws UsageError, whose message starts with `prefix`. */
export function readResult(file: string, prefix: string): object | undefined {
  const text = readUserFile(prefix, file, resultLimits);
  try {
    const result: unknown = JSON.parse(text);
    return typeof result === 'object' && result !== null ? result : undefined;
  } catch {
    // The parser's message would quote the file, which may be a password file named by mistake.
    return undefined;
  }
}

/** Returns `result` if it is from a test run, and otherwise undefined. Masks secrets that an older version stored. */
export function asTestRun(result: Partial<TestRunResult> | undefined): TestRunResult | undefined {
  if (result?.kind !== 'tests' || result.format !== 1 || !Array.isArray(result.tests)) return undefined;
  const run = result as TestRunResult;
  const comparison = new Secrets().maskFields(run.comparison);
  return {
    ...run,
    replay: maskSecrets(result.replay ?? ''),
    tests: run.tests.map((test) => maskResult(test)),
    comparison,
  };
}

/** Reads the result of a test run. Throws UsageError, whose message starts with `prefix`. */
export function readTestRun(file: string, prefix: string): TestRunResult {
  const run = asTestRun(readResult(file, prefix));
  if (run === undefined) throw new UsageError(`${prefix}${file} is not a result file written by "run --json"`);
  return run;
}
