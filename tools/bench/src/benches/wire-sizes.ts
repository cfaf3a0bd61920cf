import { commands, encodeBatchRequest, encodeBatchResponse, kvrpcpb } from '@tikv-client/kvproto';
import type { AnyCommand } from '@tikv-client/kvproto';

/**
 * The sizes in bytes of a raw get and its response, alone and batched in a frame. Echo servers and bare streams send
 * payloads of these sizes.
 */
export interface WireSizes {
  readonly request: number;
  readonly response: number;
  readonly requestFrame: number;
  readonly responseFrame: number;
}

/**
 * Computes the sizes as our client and the embedded cluster encode them, with the request ids of a long-lived
 * connection.
 */
export function wireSizes(keyBytes: number, valueBytes: number, perFrame: number): WireSizes {
  const request = kvrpcpb.RawGetRequest.fromPartial({
    context: {
      clusterId: 7_400_000_000_000_000_000n,
      regionId: 4n,
      regionEpoch: { confVer: 3n, version: 4n },
      peer: { id: 5n, storeId: 1n },
      maxExecutionDurationMs: 5_000n,
    },
    key: new Uint8Array(keyBytes),
  });
  const response = kvrpcpb.RawGetResponse.fromPartial({ value: new Uint8Array(valueBytes) });
  const ids = Array.from({ length: perFrame }, (_, index) => 1_000_000 + index);
  const { RawGet } = commands;
  // A frame's entries are not typed by command.
  const command = RawGet as unknown as AnyCommand;
  return {
    request: RawGet.request.encode(request).length,
    response: RawGet.response.encode(response).length,
    requestFrame: encodeBatchRequest(ids.map((id) => ({ id, command, request }))).length,
    responseFrame: encodeBatchResponse(ids.map((id) => ({ id, command, response }))).length,
  };
}
