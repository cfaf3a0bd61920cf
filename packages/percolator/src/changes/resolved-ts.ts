import type { EngineRange, SyncEngineReader } from '@tikv-client/engine';
import { startTsOfDataLock } from '../mvcc/lock-codec.js';

/**
 * The resolved timestamp of a range of encoded keys: `bound`, or the start timestamp of the oldest put or delete lock
 * if that is lower. An expired lock counts like any other.
 */
export function resolvedTsOf(reader: SyncEngineReader, range: EngineRange, bound: bigint): bigint {
  let resolved = bound;
  reader.iterate({ ...range, family: 'lock' }, (_key, bytes) => {
    const startTs = startTsOfDataLock(bytes);
    if (startTs !== undefined && startTs < resolved) resolved = startTs;
  });
  return resolved;
}
