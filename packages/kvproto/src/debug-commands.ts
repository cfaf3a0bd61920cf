import { command } from './command.js';
import * as debugpb from './gen/debugpb.js';

const service = 'debugpb.Debug';

/**
 * RPCs of `debugpb.Debug`, the administrative service of a store. Errors are gRPC statuses. Keys are in the storage
 * engine's encoding.
 */
export const debugCommands = {
  Compact: command('Compact', debugpb.CompactRequest, debugpb.CompactResponse, {
    service,
    access: 'write',
    family: 'store',
    regionError: false,
    requestKeys: { fromKey: 'opaque', toKey: 'opaque' },
  }),
  GetMetrics: command('GetMetrics', debugpb.GetMetricsRequest, debugpb.GetMetricsResponse, {
    service,
    access: 'read',
    family: 'store',
    regionError: false,
  }),
  GetRegionProperties: command(
    'GetRegionProperties',
    debugpb.GetRegionPropertiesRequest,
    debugpb.GetRegionPropertiesResponse,
    { service, access: 'read', family: 'store', regionError: false },
  ),
} as const;
