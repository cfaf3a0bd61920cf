import { systemClock } from '@tikv-client/runtime';
import type { Clock } from '@tikv-client/runtime';
import { checkConnection } from '../sql/check-arguments.js';
import type { SqlConnection } from '../sql/connection.js';
import { hasEnded, listImportJobs, showImportJob } from './import-job.js';
import type { ImportJob } from './import-job.js';

/** Options of {@link watchImportJobs}. */
export interface WatchImportJobsOptions {
  /** The ids of the jobs to watch. Default: every job that is active when the watch starts. */
  readonly jobs?: readonly number[] | undefined;
  /** The polling interval in milliseconds. Default 5,000. */
  readonly intervalMs?: number | undefined;
  /** Stops the watch. The jobs keep running. */
  readonly signal?: AbortSignal | undefined;
}

/**
 * Polls TiDB import jobs until all have finished, failed or been cancelled, and yields their state after each poll.
 *
 * It yields nothing if there is no job to watch. Leaving the loop stops the watch but not the jobs. It rejects with
 * `signal.reason` or SqlError.
 */
export async function* watchImportJobs(
  connection: Pick<SqlConnection, 'query'>,
  { jobs, intervalMs = 5000, signal }: WatchImportJobsOptions = {},
  { clock = systemClock }: { readonly clock?: Clock } = {},
): AsyncGenerator<readonly ImportJob[], void> {
  checkConnection('connection', connection);
  const ids = jobs ?? (await listImportJobs(connection, signal)).filter((job) => !hasEnded(job)).map(({ id }) => id);
  if (ids.length === 0) return;
  const last = new Map<number, ImportJob>();
  while (true) {
    for (const id of ids) {
      const known = last.get(id);
      if (known === undefined || !hasEnded(known)) last.set(id, await showImportJob(connection, id, signal));
    }
    const all = [...last.values()];
    yield all;
    if (all.every(hasEnded)) return;
    await clock.sleep(intervalMs, signal);
  }
}
