import type { ResolvedConfig } from '../../config/resolve-config.js';
import type { runSettings } from '../../config/settings.js';
import type { TestRunResult } from '../../run/tests/run-result.js';
import { UsageError } from '../usage-error.js';
import { readTestRun } from './read-results.js';

/** An earlier run to compare with. */
export interface Baseline {
  readonly run: TestRunResult;
  /**
   * Which of the earlier run's tests the new run should repeat. Tests outside this scope are not reported as missing.
   */
  readonly covers: 'everything' | 'the same suites' | 'the same tests';
}

type BaselineSettings = Pick<typeof runSettings, 'run.seed' | 'run.compare'>;

/**
 * Reads the run that `--compare` names. The returned settings have its seed and scale, without which the tests would
 * send different statements.
 */
export function readBaseline<Config extends ResolvedConfig<BaselineSettings>>(
  config: Config,
  covers: Baseline['covers'],
): { readonly baseline: Baseline | undefined; readonly config: Config } {
  const file = config.values['run.compare'];
  if (file === undefined) return { baseline: undefined, config };
  const run = readTestRun(file, '--compare: ');
  const inherited = { 'run.seed': run.seed, ...(run.scale !== undefined && { 'run.scale': run.scale }) };
  for (const [key, value] of Object.entries(inherited)) {
    const written = config.written.get(key);
    if (written?.source === 'flag' && Number(written.value) !== value)
      throw new UsageError(
        `--${key.replace('run.', '')}: ${file} was run with ${value}; omit the flag to compare with it`,
      );
  }
  return { baseline: { run, covers }, config: { ...config, values: { ...config.values, ...inherited } } };
}
