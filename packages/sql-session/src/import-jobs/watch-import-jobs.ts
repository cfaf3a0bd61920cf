import { systemClock } from '@tikv-client/runtime';
import type { Clock } from '@tikv-client/runtime';
import { checkConnection } from '../sql/check-arguments.js';
import type { SqlConnection } from '../sql/connection.js';
import { hasEnded, listImportJobs, showImportJob } from './import-job.js';
import type { ImportJob } from './import-job.js';

export interface WatchImportJobsOptions {
  /** Default: all that have not ended when the watch begins. */
  readonly jobs?: readonly number[] | undefined;
  /** Between two looks. Default 5000. */
  readonly intervalMs?: number | undefined;
  readonly signal?: AbortSignal | undefined;
}

/**
 * Looks at import jobs until all have ended: each look yields them as they are, the last one with every job ended. Yields nothing when
 * there is nothing to wait for. Leaving the loop ends the watch; the jobs go on. Rejects with `signal.reason`, and with SqlError.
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
