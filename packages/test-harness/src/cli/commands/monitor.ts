import { systemClock } from '@tikv-client/runtime';
import { SqlError, watchImportJobs } from '@tikv-client/sql-session';
import type { ImportJob } from '@tikv-client/sql-session';
import { monitorSettings, sqlServerSettings } from '../../config/settings.js';
import type { CommandDefinition, Invocation } from '../command.js';
import { logIn } from '../execute/log-in.js';
import { chooseTarget, planSqlTarget } from '../plan/choose-target.js';
import type { SqlTarget } from '../plan/choose-target.js';
import { UsageError } from '../usage-error.js';

const settings = {
  ...sqlServerSettings,
  target: { ...sqlServerSettings.target, about: 'TiDB server to connect to: tidb://user@host:port' },
  ...monitorSettings,
} as const;

export const monitorCommand: CommandDefinition<typeof settings> = {
  name: 'monitor',
  summary: "Follow TiDB's import jobs",
  description:
    "Poll TiDB's import jobs and print their progress until they stop. The exit code is 1 if a job does not finish.",
  args: { '[jobs...]': 'IDs of the jobs to follow (default: all running jobs)' },
  examples: ['monitor --host db:4000', 'monitor 60001 60002 --interval 1s --duration 2h'],
  settings,
  plan(invocation) {
    const { config, args, io } = invocation;
    const invalid = args.find((id) => !/^\d{1,15}$/.test(id));
    if (invalid !== undefined) throw new UsageError(`"${invalid}" is not a job ID; SHOW IMPORT JOBS lists them`);
    const target = planSqlTarget(chooseTarget(config, io), config, 'import jobs');
    if (target.kind === 'replay') throw new UsageError('--target: a recording has no import jobs to follow');
    return { kind: 'tool', execute: () => monitor(target, args.map(Number), invocation) };
  },
};

async function monitor(
  target: SqlTarget,
  jobs: readonly number[],
  { config, io }: Invocation<typeof settings>,
): Promise<number> {
  await using server = (await logIn(target, io)).server;
  if (!server.has('import-into'))
    throw new UsageError(`${server.version} has no import jobs; they need TiDB 7.2 or later`);
  await using connection = await server.connect();
  const deadline = systemClock.monotonic() + config.values['monitor.duration'];
  const options = {
    jobs: jobs.length === 0 ? undefined : jobs,
    intervalMs: config.values['monitor.interval'],
    signal: io.signal,
  };
  let last: readonly ImportJob[] = [];
  try {
    for await (const polled of watchImportJobs(connection, options)) {
      for (const [at, job] of polled.entries()) {
        const line = describe(job);
        if (last[at] === undefined || line !== describe(last[at])) io.print(line);
      }
      last = polled;
      if (systemClock.monotonic() >= deadline || io.isOutputClosed?.() === true) break;
    }
  } catch (error) {
    if (io.signal.aborted) return 130;
    if (error instanceof SqlError && error.class !== 'connection')
      throw new UsageError(error.serverMessage, { cause: error });
    throw error;
  }
  if (last.length === 0) io.printStatus('no import job is running');
  return last.every(({ status }) => status === 'finished') ? 0 : 1;
}

/** `60001 running importing 120,000 rows of 11GB into test.t, started 2026-01-01 10:00:00`. */
function describe(job: ImportJob): string {
  const rows = job.importedRows === undefined ? '' : ` ${job.importedRows.toLocaleString('en')} rows`;
  const times = [
    ...(job.startTime === undefined ? [] : [`started ${seconds(job.startTime)}`]),
    ...(job.endTime === undefined ? [] : [`ended ${seconds(job.endTime)}`]),
  ];
  const words = [job.id, job.status, ...(job.phase === '' ? [] : [job.phase])].join(' ');
  const into = `${rows} of ${job.sourceSize} into ${job.table.replaceAll('`', '')}`;
  return [`${words}${into}`, ...times, ...(job.message === '' ? [] : [job.message])].join(', ');
}

function seconds(time: string): string {
  return time.replace(/\.\d+$/, '');
}
