import type { WriteBatch } from '@tikv-client/engine';
import type { errorpb } from '@tikv-client/kvproto';

/** Follows the writes of a region on its leader, for the CDC service. */
export interface RegionObserver {
  /** The batch at this log index is about to be applied. The peer's data does not have it yet. */
  applying(batch: WriteBatch, index: number): void;
  /** The region has changed its range or its leader, or has failed to apply a command. The observer must detach. */
  interrupted(cause: errorpb.Error): void;
}
