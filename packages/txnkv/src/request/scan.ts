import type { kvrpcpb } from '@tikv-client/kvproto';

export interface ScanParams {
  /** The start key (inclusive), or the end key (exclusive) of a reverse scan. */
  readonly from: Uint8Array;
  /** The end key (exclusive), or the start key (inclusive) of a reverse scan. */
  readonly to: Uint8Array;
  readonly limit: number;
  readonly version: bigint;
  readonly keyOnly: boolean;
  readonly reverse: boolean;
}

/** KvScan: reads pairs of one region at a timestamp. */
export function scanRequest({ from, to, limit, version, keyOnly, reverse }: ScanParams): kvrpcpb.ScanRequest {
  return { context: undefined, startKey: from, endKey: to, limit, version, keyOnly, reverse, sampleStep: 0 };
}
