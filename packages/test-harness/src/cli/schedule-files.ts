// What `run` prints about schedules and pasted reports, besides their verdicts.
import { ModuleLoadError } from '../plugin/load-module.js';
import type { TestModule } from '../plugin/load-module.js';
import { isScheduleModule } from '../plugin/load-schedule.js';
import { UsageError } from './io.js';
import type { CliIo } from './io.js';

/** Prints how each file was read. Returns the exit code, which is 2 if the sandbox rejects a line. */
export function dryRun(args: readonly string[], modules: readonly TestModule[], allow: unknown, io: CliIo): number {
  const schedules = modules.filter(isScheduleModule);
  if (schedules.length === 0 || schedules.length < args.length)
    throw new UsageError('--dry-run: takes only schedules and pasted reports, as in run report.md --dry-run');
  try {
    const readings = schedules.map(({ path, describe }) => ({ path, ...describe(allow) }));
    for (const { path, lines } of readings) for (const line of [path, ...lines]) io.print(line);
    return readings.every(({ isAllowed }) => isAllowed) ? 0 : 2;
  } catch (error) {
    throw error instanceof ModuleLoadError ? new UsageError(error.message, { cause: error }) : error;
  }
}

/** Whether each paste that received results was reproduced. */
export function describeComparisons(modules: readonly TestModule[]): string {
  return modules
    .filter(isScheduleModule)
    .map(({ path, comparison }) => (comparison().length === 0 ? '' : `${path}: ${comparison().join('\n')}\n`))
    .join('');
}
