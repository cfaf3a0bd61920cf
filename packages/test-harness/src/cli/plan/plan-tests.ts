import type { ResolvedConfig } from '../../config/resolve-config.js';
import { pickSettings } from '../../config/setting.js';
import { runSettings, workloadSettings } from '../../config/settings.js';
import type { outputSettings } from '../../config/settings.js';
import type { Shard } from '../../run/tests/order-jobs.js';
import type { Baseline } from './baseline.js';
import { assertWritable, planOutputs } from './outputs.js';
import type { SqlTests, TestsPlan } from './plan.js';
import { rejectFlags } from './reject-flags.js';

/** The settings that `run`, `isolation` and `python` share. */
export const testSettings = pickSettings(
  runSettings,
  'run.workers',
  'run.repeat',
  'run.order',
  'run.seed',
  'run.timeout',
  'run.keepSchemas',
  'run.compare',
  'run.record',
);

/** `--start`, for tests that kill or pause their server. */
export const startSetting = pickSettings(workloadSettings, 'workload.start');

type TestsConfig = ResolvedConfig<typeof testSettings & typeof outputSettings>;

/** The part of a plan that all kinds of test share. Throws UsageError. */
export function planTests(
  { values }: TestsConfig,
  {
    replay,
    baseline,
    shard,
  }: { readonly replay: string; readonly baseline: Baseline | undefined; readonly shard?: Shard | undefined },
): Omit<TestsPlan, 'source'> {
  const outputs = planOutputs(values);
  if (values['run.record'] !== undefined) assertWritable('--record', values['run.record']);
  const { 'run.workers': workers, 'run.repeat': repeat, 'run.order': order, 'run.seed': seed } = values;
  return { kind: 'tests', workers, repeat, order, seed, shard, baseline, replay, outputs };
}

export interface SqlTestsOptions extends Pick<SqlTests, 'target' | 'against' | 'tests' | 'scale' | 'findings'> {
  /** Time that the tests take by design, which is added to `--timeout`. */
  readonly extraTimeMs?: number | undefined;
}

/** Plans SQL tests. On a recording they use its seed and scale, because other values would send other statements. */
export function planSqlTests(
  config: TestsConfig,
  { target, against, tests, scale, findings, extraTimeMs = 0 }: SqlTestsOptions,
): SqlTests {
  const { values } = config;
  const recorded = target.kind === 'replay' ? target.recording.run : undefined;
  const seed = recorded === undefined ? values['run.seed'] : Number(recorded.seed);
  if (target.kind === 'replay') {
    const mismatch = (value: number): string => `the recording was made with ${value} and cannot replay another value`;
    rejectFlags(config, runSettings, {
      'run.seed': seed === values['run.seed'] || values['run.order'] === 'random' ? undefined : mismatch(seed),
      'run.scale': recorded === undefined || recorded.scale === scale ? undefined : mismatch(recorded.scale),
      'run.interleavings': 'a recording contains only one interleaving',
    });
  }
  return {
    kind: 'sql',
    target,
    against,
    tests,
    seed,
    scale: recorded?.scale ?? scale,
    timeoutMs: values['run.timeout'] + extraTimeMs,
    keepFailedSchemas: values['run.keepSchemas'],
    record: values['run.record'],
    findings,
  };
}
