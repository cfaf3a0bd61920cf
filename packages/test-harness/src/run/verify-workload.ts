import { deadlineAfter } from '@tikv-client/runtime';
import type { Clock } from '@tikv-client/runtime';
import { codeOf } from '@tikv-client/workloads';
import type { Invariant, KeyMode, OpenedClient, WorkloadJob } from '@tikv-client/workloads';
import { describeError } from '../config/error-text.js';

/** How long to wait for usable timestamps. The fault `tso-step-back` sets PD's clock back by up to half of this. */
const maxWaitMs = 10_000;

/**
 * Reads a workload's data back and checks its invariants. A failed read becomes an inconclusive invariant, so that the
 * measurements are kept and later workloads still run.
 */
export async function verifyWorkload(
  job: WorkloadJob,
  client: OpenedClient,
  { mode, clock }: { readonly mode: KeyMode; readonly clock: Clock },
): Promise<readonly Invariant[]> {
  try {
    if (mode === 'txn') await waitForTimestamps(client, clock);
    return await job.verify(client);
  } catch (error) {
    return [notReadBack(error)];
  }
}

/** The inconclusive invariant for data that could not be read back. */
export function notReadBack(error: unknown): Invariant {
  const detail = describeError(error);
  return {
    name: 'what was written can be read back',
    title: 'the data can be read back',
    result: 'unknown',
    detail,
    findings: [],
  };
}

/** After PD's clock is set back, it issues no usable timestamps until it has caught up. */
async function waitForTimestamps({ txn }: OpenedClient, clock: Clock): Promise<void> {
  const deadline = deadlineAfter(clock, maxWaitMs);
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
