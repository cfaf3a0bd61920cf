import type { EngineRange, SyncEngineReader } from '@tikv-client/engine';
import { oldestWritingLock } from './inspect/oldest-lock.js';

/**
 * The smallest start timestamp below `bound` among the locks that may still write, or `bound` if there is none.
 * @deprecated Use `oldestWritingLock`.
 */
export function oldestLockTs(reader: SyncEngineReader, range: EngineRange, bound: bigint): bigint {
  return oldestWritingLock(reader, range, bound)?.startTs ?? bound;
}
