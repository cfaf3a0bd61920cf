import { callStore } from '@tikv-client/connection/internal';
import type { StoreAccess } from '@tikv-client/connection/internal';
import { debugCommands } from '@tikv-client/kvproto';
import type { metapb } from '@tikv-client/kvproto';
import { RpcError } from '@tikv-client/rpc';
import type { CallLimits } from '@tikv-client/runtime';

/** Stores poll PD for the safe point every 10 s. This allows for one failed poll. */
const maxWaitMs = 25_000;
const maxPauseMs = 1000;

/**
 * Waits until a store has polled `safePoint` from PD. Resolves to false if it is still behind after 25 s. A store that does not
 * expose its safe point is not waited for.
 */
export async function waitForSafePoint(
  access: Pick<StoreAccess, 'rpc' | 'clock'>,
  store: metapb.Store,
  safePoint: bigint,
  limits: CallLimits,
): Promise<boolean> {
  if (safePoint === 0n) return true;
  const { clock } = access;
  const end = Math.min(limits.deadline, clock.monotonic() + maxWaitMs);
  for (let pauseMs = 50; ; pauseMs = Math.min(2 * pauseMs, maxPauseMs)) {
    const polled = await polledSafePoint(access, store, limits);
    // Metrics are 64-bit floats: compare at that precision.
    if (polled === undefined || polled >= Number(safePoint)) return true;
    if (clock.monotonic() + pauseMs >= end) return false;
    await clock.sleep(pauseMs, limits.signal);
  }
}

async function polledSafePoint(
  access: Pick<StoreAccess, 'rpc'>,
  store: metapb.Store,
  limits: CallLimits,
): Promise<number | undefined> {
  try {
    const { prometheus } = await callStore(access, store, debugCommands.GetMetrics, { all: false }, limits);
    // The gauge appears with the first safe point.
    return Number(/^tikv_gcworker_autogc_safe_point (\S+)$/m.exec(prometheus)?.[1] ?? 0);
  } catch (error) {
    // If the store is unreachable, the caller's next request reports it.
    if (error instanceof RpcError) return undefined;
    throw error;
  }
}
