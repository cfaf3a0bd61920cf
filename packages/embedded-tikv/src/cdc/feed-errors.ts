import { cdcpb } from '@tikv-client/kvproto';
import type { errorpb } from '@tikv-client/kvproto';

/** The errors that end or reject a registration (one consumer's subscription to one region). */
export const feedErrors = {
  /**
   * Converts a region error to a CDC error. Any kind but `not_leader` and `epoch_not_match` becomes `region_not_found`.
   */
  ofRegion(regionId: bigint, { notLeader, epochNotMatch }: errorpb.Error): cdcpb.Error {
    if (notLeader !== undefined) return cdcpb.Error.fromPartial({ notLeader });
    if (epochNotMatch !== undefined) return cdcpb.Error.fromPartial({ epochNotMatch });
    return feedErrors.regionNotFound(regionId);
  },
  regionNotFound: (regionId: bigint): cdcpb.Error => cdcpb.Error.fromPartial({ regionNotFound: { regionId } }),
  duplicateRequest: (regionId: bigint): cdcpb.Error => cdcpb.Error.fromPartial({ duplicateRequest: { regionId } }),
  congested: (regionId: bigint): cdcpb.Error => cdcpb.Error.fromPartial({ congested: { regionId } }),
  compatibility: (requiredVersion: string): cdcpb.Error =>
    cdcpb.Error.fromPartial({ compatibility: { requiredVersion } }),
  clusterIdMismatch: (current: bigint, request: bigint): cdcpb.Error =>
    cdcpb.Error.fromPartial({ clusterIdMismatch: { current, request } }),
  tooManyScans: (): cdcpb.Error =>
    cdcpb.Error.fromPartial({ serverIsBusy: { reason: 'too many pending incremental scans' } }),
};
