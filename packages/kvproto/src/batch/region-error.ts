import { Error as RegionError } from '../gen/errorpb.js';
import type { ReverseWriter } from '../hot/reverse-writer.js';

/** Writes a region error as field 1 of a response. */
export function writeRegionError(error: RegionError | undefined, writer: ReverseWriter): void {
  if (error !== undefined) writer.bytes(0x0a, RegionError.encode(error).finish());
}
