import { StatusCode, StatusError } from '@tikv-client/transport';
import type { MemberContext } from './member-context.js';
import type { RegionReport } from '../placement-driver-link.js';

/**
 * Scatters regions. Replicas never move here, so this only transfers each region's leadership to whichever of its
 * stores has the fewest leaders, if that improves the balance. Returns the ids of unknown regions, and throws if all
 * are unknown.
 */
export function scatter(context: MemberContext, regionIds: readonly bigint[]): bigint[] {
  const failed: bigint[] = [];
  if (!regionIds.some((id) => context.state.regions.byId(id) !== undefined)) {
    // Real PD leaves the `%v` in this text unfilled.
    const text = '[PD:region:ErrRegionNotFound]region %v not found';
    throw new StatusError(
      StatusCode.UNKNOWN,
      regionIds.length === 1 ? text : '[PD:scatter:ErrEmptyRegion]empty region',
    );
  }
  for (const id of regionIds) {
    const report = context.state.regions.byId(id);
    if (report === undefined) {
      failed.push(id);
    } else {
      moveLeader(context, report);
      context.operators.add({ regionId: id, description: 'scatter-region', kind: 'region' });
    }
  }
  return failed;
}

function moveLeader({ state, operator }: MemberContext, { region, leader }: RegionReport): void {
  const led = new Map(region.peers.map((peer) => [peer.storeId, state.leaderCount(peer.storeId)]));
  const current = led.get(leader?.storeId ?? 0n) ?? 0;
  for (const [storeId, count] of [...led].sort((a, b) => a[1] - b[1])) {
    if (count + 1 >= current) {
      return;
    }
    if (operator.transferLeader(region.id, storeId)) {
      return;
    }
  }
}
