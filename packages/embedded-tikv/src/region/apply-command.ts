import { WriteBatch } from '@tikv-client/engine';
import type { MemoryEngine } from '@tikv-client/engine';
import type { errorpb, metapb } from '@tikv-client/kvproto';
import { mergedRegion, versionOf } from './merge-region.js';
import { checkBatch } from './region-command.js';
import type { RegionCommand, RegionState } from './region-command.js';
import type { PeerSeededBugs } from './peer-options.js';
import { regionErrors } from './region-errors.js';
import { restrictedTo, splitRegion } from './split-region.js';

/** The result of applying a log command: a rejection, a change to the data only (no fields), or a new region state. */
export interface Applied {
  readonly refused?: errorpb.Error;
  /** Set if the region's metadata has changed. */
  readonly state?: RegionState;
  /** The new regions that a split created to the left of this one. */
  readonly born?: readonly RegionState[];
}

const written: Applied = Object.freeze({});

/**
 * Applies a command that was proposed under the region's current epoch version. Every replica gets the same result.
 *
 * @param beforeWrite Called with the batch of an accepted write, before `data` changes.
 */
export function applyCommand(
  region: metapb.Region,
  data: MemoryEngine,
  command: RegionCommand,
  seededBugs: PeerSeededBugs,
  beforeWrite?: (batch: WriteBatch) => void,
): Applied {
  switch (command.kind) {
    case 'write': {
      const refused = checkBatch(command.write.batch, region);
      if (refused !== undefined) return { refused };
      beforeWrite?.(command.write.batch);
      data.write(command.write);
      return written;
    }
    case 'split': {
      const { left, right } = splitRegion(region, command.keys, command.newIds);
      if (seededBugs.splitDropsBorderKey === true) {
        const boundaries = new WriteBatch();
        for (const key of command.keys) boundaries.delete(key);
        data.write(boundaries);
      }
      const born = left.map((one) => ({ region: one, data: restrictedTo(data.clone(), one) }));
      return { state: { region: right, data: restrictedTo(data, right) }, born };
    }
    case 'merge': {
      const merged = mergedRegion(region, command.source);
      if (merged === undefined) return { refused: regionErrors.message('the regions are not adjacent') };
      data.write(command.write);
      return { state: { region: merged, data } };
    }
    case 'freeze':
    case 'thaw': {
      const regionEpoch = { confVer: region.regionEpoch?.confVer ?? 0n, version: versionOf(region) + 1n };
      return { state: { region: { ...region, regionEpoch }, data, frozen: command.kind === 'freeze' } };
    }
  }
}
