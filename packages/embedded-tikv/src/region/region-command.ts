import type { MemoryBatch, MemoryEngine, WriteBatch } from '@tikv-client/engine';
import type { errorpb, metapb } from '@tikv-client/kvproto';
import { compareKeys, containsKey } from './region-range.js';
import type { KeySpan } from './region-range.js';
import { regionErrors } from './region-errors.js';
import type { NewRegionIds } from './split-region.js';

/** Column families of a store, as TiKV names them. */
export const columnFamilies = ['default', 'lock', 'write'] as const;

/** Where a store keeps the timestamps of raw deletions under API v2. TiKV keeps them as versions in `default`. */
export const tombstoneFamily = 'tombstone';

/** What a region's log carries. `version` is that of the epoch under which the command was proposed. */
export type RegionCommand =
  | { readonly kind: 'write'; readonly version: bigint; readonly write: MemoryBatch }
  | {
      readonly kind: 'split';
      readonly version: bigint;
      readonly keys: readonly Uint8Array[];
      readonly newIds: readonly NewRegionIds[];
    }
  /** The region stands still, to be taken in by its neighbour; `thaw` takes that back. */
  | { readonly kind: 'freeze' | 'thaw'; readonly version: bigint }
  /** Takes in the neighbour `source`, which stands still, with all that it has. */
  | {
      readonly kind: 'merge';
      readonly version: bigint;
      readonly source: metapb.Region;
      readonly write: MemoryBatch;
    };

/** A whole region: what a replica that is too far behind gets. `data` is nobody else's. */
export interface RegionState {
  readonly region: metapb.Region;
  readonly data: MemoryEngine;
  /** It stands still for a merge. @default false */
  readonly frozen?: boolean | undefined;
}

/** Outcome of a command: undefined when it was applied, else why it was not. */
export type CommandDone = (refused: errorpb.Error | undefined) => void;

/** Why a region cannot apply a batch: a range that ends before it begins, or a key or bound that it does not hold. */
export function refuseBatch(batch: WriteBatch, region: metapb.Region): errorpb.Error | undefined {
  for (const operation of batch.operations) {
    if (operation.kind !== 'deleteRange') continue;
    const { start, end } = operation;
    if (end.length > 0 && compareKeys(start, end) >= 0) return regionErrors.invalidDeleteRange(start, end);
  }
  const outside = keyOutside(batch, region);
  return outside === undefined ? undefined : regionErrors.keyNotInRegion(outside, region);
}

function keyOutside(batch: WriteBatch, span: KeySpan): Uint8Array | undefined {
  for (const operation of batch.operations) {
    if (operation.kind !== 'deleteRange') {
      if (!containsKey(span, operation.key)) return operation.key;
      continue;
    }
    if (!containsKey(span, operation.start)) return operation.start;
    const { endKey } = span;
    if (endKey.length > 0 && (operation.end.length === 0 || compareKeys(operation.end, endKey) > 0))
      return operation.end;
  }
  return undefined;
}
