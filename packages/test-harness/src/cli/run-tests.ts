import { writeFileSync } from 'node:fs';
import { formatRecording, recordServer, replayServer } from '@tikv-client/sql-session';
import type { Recording, SqlServer } from '@tikv-client/sql-session';
import { describeBuild, watchHealth } from '@tikv-client/sql-session/internal';
import type { Test } from '@tikv-client/sql-test';
import type { TargetFaults } from '@tikv-client/workloads';
import type { ResolvedConfig } from '../config/resolve-config.js';
import { runSettings, workloadSettings } from '../config/settings.js';
import type { outputSettings, serverSettings } from '../config/settings.js';
import type { Shard } from '../run/tests/order-jobs.js';
import { testJob } from '../run/tests/test-job.js';
import { describeHealth } from '../report/health.js';
import type { Baseline } from './baseline.js';
import type { CliIo } from './io.js';
import { openFaultyServer } from './open-faulty-server.js';
import { sqlChoice } from './open-server.js';
import { readRecording } from './read-recording.js';
import { refuseFlags } from './refuse-flags.js';
import { runAndReport } from './run-and-report.js';
import { blameStrayErrors } from './stray-errors.js';

type Common =
  | 'run.workers'
  | 'run.repeat'
  | 'run.order'
  | 'run.seed'
  | 'run.timeout'
  | 'run.record'
  | 'run.keepSchemas';
type TestsConfig = ResolvedConfig<typeof serverSettings & typeof outputSettings & Pick<typeof runSettings, Common>>;

/** For tests that kill their server. */
export const startable = {
  'workload.start': {
    ...workloadSettings['workload.start'],
    about: 'starts the server of --target, ends it afterwards, and lets tests with such faults kill or pause it',
  },
} as const;

export interface TestPlan {
  readonly tests: readonly Test[];
  /** Share of the rows that tests are meant for. */
  readonly scale: number;
  /** What tests take by design, on top of their time limit. */
  readonly durationMs?: number | undefined;
  readonly shard?: Shard | undefined;
  /** The command that starts the server. */
  readonly start?: string | undefined;
  readonly baseline?: Baseline | undefined;
  readonly replay: string;
  /** Printed between the progress and the summary. */
  readonly findings?: (() => string) | undefined;
}

/** Runs tests on the server, or the recording, that the settings name. Resolves to the exit code. */
export async function runTests(plan: TestPlan, config: TestsConfig, io: CliIo): Promise<number> {
  const { values } = config;
  const { server, open, faults, close, recordedRun } = await serverOf(plan, config, io);
  // A recording answers what was asked with its own seed and scale, and nothing else.
  const seed = recordedRun === undefined ? values['run.seed'] : Number(recordedRun.seed);
  const scale = recordedRun?.scale ?? plan.scale;
  const recorded =
    values['run.record'] === undefined ? undefined : recordServer(server, { seed: String(seed), scale }, io);
  const timeoutMs = values['run.timeout'] + (plan.durationMs ?? 0);
  const options = { seed, scale, timeoutMs, keepFailedSchemas: values['run.keepSchemas'] };
  // What happens on the way to the server would not be in its recording.
  const given = { ...options, faults: recorded === undefined ? faults : undefined };
  const openForTest = recorded === undefined ? open : () => recorded.server;
  const jobs = plan.tests.map((test) => blameStrayErrors(testJob(test, openForTest, given)));
  const health = recordedRun === undefined ? watchHealth(server, { logger: io.log }) : undefined;
  try {
    const { shard, replay, baseline } = plan;
    const findings = async (): Promise<string> =>
      [plan.findings?.() ?? '', ...describeHealth(await health?.stop())].filter((part) => part !== '').join('\n');
    const where = `${server.address} (${await describeBuild(recorded?.server ?? server)})`;
    return await runAndReport({ jobs, shard, where, replay, scale, baseline, findings }, config, io);
  } finally {
    await health?.stop();
    await close();
    if (recorded !== undefined) writeFileSync(values['run.record']!, formatRecording(recorded.recording()));
  }
}

interface TestedServer {
  readonly server: SqlServer;
  readonly open: (test: Test) => SqlServer;
  readonly faults?: TargetFaults;
  readonly recordedRun?: Recording['run'];
  readonly close: () => Promise<void>;
}

/** A real server, or a recording: of that each test gets a fresh one, as if nobody had asked it anything. */
async function serverOf(
  { scale, start, tests }: Pick<TestPlan, 'scale' | 'start' | 'tests'>,
  config: TestsConfig,
  io: CliIo,
): Promise<TestedServer> {
  const choice = await sqlChoice(config, 'tests of SQL', io);
  if (choice.kind === 'replay') {
    const recording = readRecording(choice.file);
    const { run = { seed: String(config.values['run.seed']), scale } } = recording;
    const asked = (value: number | string): string => `this was recorded with ${value}, and answers nothing else`;
    const { 'run.seed': seed, 'run.order': order } = config.values;
    refuseFlags(
      config,
      { ...runSettings, ...startable },
      {
        'run.seed': Number(run.seed) === seed || order === 'random' ? undefined : asked(run.seed),
        'run.scale': run.scale === scale ? undefined : asked(run.scale),
        'run.interleavings': 'a recording has the answers of one order alone',
        'run.keepSchemas': 'a recording has no schemas',
        'workload.start': 'a recording needs no server',
      },
    );
    const open = (): SqlServer => replayServer(recording, { name: choice.file });
    return { server: open(), open, recordedRun: recording.run, close: async () => {} };
  }
  const faultNames = tests.flatMap(({ faults }) => faults);
  const place = await openFaultyServer(choice.options, { start, faultNames }, config, io);
  const { server, exposed, faults } = place;
  return {
    server,
    open: (test) => (test.faults.length > 0 ? exposed : server),
    faults,
    close: async () => place[Symbol.asyncDispose](),
  };
}
