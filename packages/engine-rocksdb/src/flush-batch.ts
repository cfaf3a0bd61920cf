import type { RocksDbWriteBatch } from './binding.js';
import { throwEngineError } from './engine-error.js';

/**
 * Writes a batch. The binding's error is generic, so this throws its cause, which has the reason and code (such as a
 * full disk).
 */
export async function flushBatch(batch: RocksDbWriteBatch): Promise<void> {
  try {
    await batch.flush();
  } catch (error) {
    throwEngineError(error instanceof Error && error.cause instanceof Error ? error.cause : error);
  }
}
