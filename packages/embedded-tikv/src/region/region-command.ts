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

/** A command in a region's log. `version` is the epoch version at the time of the proposal. */
export type RegionCommand =
  | { readonly kind: 'write'; readonly version: bigint; readonly write: MemoryBatch }
  | {
      readonly kind: 'split';
      readonly version: bigint;
      readonly keys: readonly Uint8Array[];
      readonly newIds: readonly NewRegionIds[];
    }
  /** `freeze` stops reads and writes so that the region can be merged into a neighbour. `thaw` undoes it. */
  | { readonly kind: 'freeze' | 'thaw'; readonly version: bigint }
  /** Absorbs the frozen neighbour `source` with all its data. */
  | {
      readonly kind: 'merge';
      readonly version: bigint;
      readonly source: metapb.Region;
      readonly write: MemoryBatch;
    };

/** A snapshot of a region, as sent to a replica that is too far behind. `data` is not shared with another replica. */
export interface RegionState {
  readonly region: metapb.Region;
  readonly data: MemoryEngine;
  /** Whether the region is frozen for a merge. @default false */
  readonly frozen?: boolean | undefined;
}

/** Receives the outcome of a command: undefined if it was applied, or else its region error. */
export type CommandDone = (refused: errorpb.Error | undefined) => void;

/** Returns an error if the batch has an inverted range, or a key or bound outside the region. */
export function checkBatch(batch: WriteBatch, region: metapb.Region): errorpb.Error | undefined {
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
