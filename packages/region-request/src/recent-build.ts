import { commands } from '@tikv-client/kvproto';
import type { CallLimits } from '@tikv-client/runtime';
import { RegionCall } from './region-call.js';
import type { RequesterParts } from './requester-parts.js';

/**
 * Whether a store that calls itself 9.0.0-beta.2 was built after March 2026. TiKV's main branch has used that version since June 2025
 * and completed shared locks in February 2026. Since March its responses carry `exec_details_v2.ru_v2`.
 *
 * The probe is a heartbeat for a transaction that cannot exist, which writes nothing and leaves `max_ts` alone.
 */
export function isRecentBuild(parts: RequesterParts, { deadline, signal }: CallLimits): Promise<boolean> {
  const key = Uint8Array.of(0);
  return new Promise((resolve, reject) => {
    new RegionCall(
      parts,
      commands.KvTxnHeartBeat,
      commands.KvTxnHeartBeat.request.fromPartial({ primaryLock: key, startVersion: 1n }),
      { key, deadline, signal, operation: "check of the stores' build" },
      ({ execDetailsV2 }) => execDetailsV2?.ruV2 !== undefined,
      (isRecent) => resolve(isRecent === true),
      reject,
    ).start();
  });
}
