import { CommitTsLagError, FutureTimestampError } from '@tikv-client/errors';
import type { RequestGate } from '@tikv-client/region-request';
import type { CallLimits } from '@tikv-client/runtime';
import { raisedMaxTs } from './raised-max-ts.js';
import type { WaitComponents } from './timestamp-wait.js';
import { timestampWaitedFor } from './timestamp-wait.js';

/**
 * Ensures that no request raises a store's `max_ts` above the timestamps that PD has issued. Async and one-phase
 * commits land above `max_ts`, so one such request would hide other clients' commits from their next snapshot. TiKV 9.0
 * also panics on some such requests.
 *
 * A request with a timestamp above the newest one that this client has received waits until PD has issued that
 * timestamp or a later one. If PD will not get there before the deadline, the call fails with `FutureTimestampError`
 * and the request is not sent.
 */
export function timestampGate(components: WaitComponents): RequestGate {
  const { timestamps } = components;
  return ({ name }, request, limits) => {
    const raised = raisedMaxTs(name, request);
    return raised <= timestamps.latest ? undefined : untilIssued(components, raised, limits);
  };
}

async function untilIssued(components: WaitComponents, timestamp: bigint, limits: CallLimits): Promise<void> {
  const wait = { untilTs: timestamp - 1n, timeoutMs: limits.deadline - components.clock.monotonic() };
  try {
    await timestampWaitedFor(components, wait, limits);
  } catch (error) {
    if (error instanceof CommitTsLagError) throw new FutureTimestampError(timestamp, components.timestamps.latest);
    throw error;
  }
}
