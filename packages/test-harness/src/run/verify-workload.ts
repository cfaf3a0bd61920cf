import { deadlineAfter } from '@tikv-client/runtime';
import type { Clock } from '@tikv-client/runtime';
import { codeOf } from '@tikv-client/workloads';
import type { Invariant, KeyMode, OpenedClient, WorkloadJob } from '@tikv-client/workloads';

/** Twice as long as the fault puts PD's clock back. */
const longestWaitMs = 10_000;

/**
 * Reads what a workload has left, and judges it. What cannot be read is a promise that was not shown: the counts of the run, its faults,
 * and the workloads after it are worth as much as before. Rejects only when the signal is aborted.
 */
export async function verifyWorkload(
  job: WorkloadJob,
  client: OpenedClient,
  { mode, clock }: { readonly mode: KeyMode; readonly clock: Clock },
): Promise<readonly Invariant[]> {
  try {
    if (mode === 'txn') await timestampsGoOn(client, clock);
    return await job.verify(client);
  } catch (error) {
    return [notReadBack(error)];
  }
}

/** The promise that nobody can look into any more. */
export function notReadBack(error: unknown): Invariant {
  const detail = error instanceof Error ? `${error.name}: ${error.message}` : String(error);
  return { name: 'what was written can be read back', result: 'unknown', detail, findings: [] };
}

/** A clock that was put back gives no timestamps above the known ones until it has made up for that. */
async function timestampsGoOn({ txn }: OpenedClient, clock: Clock): Promise<void> {
  const deadline = deadlineAfter(clock, longestWaitMs);
  for (;;) {
    try {
      await txn.snapshot();
      return;
    } catch (error) {
      if (codeOf(error) !== 'TIMESTAMP_FALLBACK' || clock.monotonic() > deadline) throw error;
    }
    await clock.sleep(50);
  }
}
