import { parseArgs } from 'node:util';

export interface Options {
  /** Only lines that differ from this commit are mutated. @default all lines */
  readonly since: string | undefined;
  /** Filters for the sources to mutate. None means all. */
  readonly paths: readonly string[];
  /** Filters for the test files to run. None means all. */
  readonly tests: readonly string[];
  readonly seed: number;
  /** The maximum number of mutants. */
  readonly sample: number;
  /** The time limit. */
  readonly minutes: number;
}

export const usage =
  'usage: npm run mutate -- [--since COMMIT] [--seed N] [--sample N] [--minutes N] [--tests PATH]… [PATH[:LINE[-LINE]]…]';

export function parseOptions(args: readonly string[], defaultSeed: number): Options {
  const { values, positionals } = parseArgs({
    args: [...args],
    allowPositionals: true,
    options: {
      since: { type: 'string' },
      tests: { type: 'string', multiple: true, default: [] },
      seed: { type: 'string', default: String(defaultSeed) },
      sample: { type: 'string', default: '100' },
      minutes: { type: 'string', default: '30' },
    },
  });
  const integer = (name: 'seed' | 'sample' | 'minutes', min: number, max: number): number => {
    const value = /^\d+$/.test(values[name]) ? Number(values[name]) : NaN;
    if (value >= min && value <= max) return value;
    throw new Error(`--${name} must be an integer from ${min} to ${max}, got "${values[name]}"`);
  };
  return {
    since: values.since,
    paths: positionals,
    tests: values.tests,
    seed: integer('seed', 0, Number.MAX_SAFE_INTEGER),
    sample: integer('sample', 1, 1_000_000),
    minutes: integer('minutes', 1, 10_000),
  };
}
