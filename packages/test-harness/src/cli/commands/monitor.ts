import { systemClock } from '@tikv-client/runtime';
import { SqlError, watchImportJobs } from '@tikv-client/sql-session';
import type { ImportJob } from '@tikv-client/sql-session';
import { monitorSettings, serverSettings } from '../../config/settings.js';
import { UsageError } from '../io.js';
import { openServer, sqlChoice } from '../open-server.js';
import type { Invocation, SettingsCommand } from '../settings-command.js';

const settings = { ...serverSettings, ...monitorSettings } as const;

export const monitorCommand: SettingsCommand<typeof settings> = {
  name: 'monitor',
  about:
    "follows TiDB's import jobs until they have ended: those named, or all that run. Exit code 1 when one did not finish",
  args: '[jobs...]',
  examples: ['monitor --host db:4000', 'monitor 60001 60002 --interval 1s --duration 2h'],
  settings,
  run,
};

async function run({ config, args, io }: Invocation<typeof settings>): Promise<number> {
  const jobs = args.map((text) => {
    if (!/^\d{1,15}$/.test(text))
      throw new UsageError(`a job has a number, not "${text}": SHOW IMPORT JOBS lists them`);
    return Number(text);
  });
  const choice = await sqlChoice(config, 'import jobs', io);
  if (choice.kind === 'replay') throw new UsageError('--target: a recording has no import jobs to follow');
  await using server = await openServer(choice.options, config, io);
  if (!server.has('import-into')) throw new UsageError(`${server.version} has no import jobs: TiDB has them since 7.2`);
  await using connection = await server.connect();
  const deadline = systemClock.monotonic() + config.values['monitor.duration'];
  const options = {
    jobs: jobs.length === 0 ? undefined : jobs,
    intervalMs: config.values['monitor.interval'],
    signal: io.signal,
  };
  let last: readonly ImportJob[] = [];
  try {
    for await (const looked of watchImportJobs(connection, options)) {
      for (const [at, job] of looked.entries()) {
        const line = describe(job);
        if (last[at] === undefined || line !== describe(last[at])) io.print(line);
      }
      last = looked;
      if (systemClock.monotonic() >= deadline) break;
    }
  } catch (error) {
    if (io.signal.aborted) return 130;
    if (error instanceof SqlError && error.class !== 'connection')
      throw new UsageError(error.serverMessage, { cause: error });
    throw error;
  }
  if (last.length === 0) io.say('no import job runs');
  return last.every(({ status }) => status === 'finished') ? 0 : 1;
}

/** `60001 running importing 120,000 rows of 11GB into test.t, begun 2026-01-01 10:00:00`. */
function describe(job: ImportJob): string {
  const rows = job.importedRows === undefined ? '' : ` ${job.importedRows.toLocaleString('en')} rows`;
  const times = [
    ...(job.startTime === undefined ? [] : [`begun ${seconds(job.startTime)}`]),
    ...(job.endTime === undefined ? [] : [`ended ${seconds(job.endTime)}`]),
  ];
  const words = [job.id, job.status, ...(job.phase === '' ? [] : [job.phase])].join(' ');
  const into = `${rows} of ${job.sourceSize} into ${job.table.replaceAll('`', '')}`;
  return [`${words}${into}`, ...times, ...(job.message === '' ? [] : [job.message])].join(', ');
}

function seconds(time: string): string {
  return time.replace(/\.\d+$/, '');
}
