import type { TestContext } from 'vitest';
import { rocksDbUnavailable } from '../src/index.js';

/**
 * For `beforeEach`: skips a test, with the reason, if RocksDB cannot be loaded. With ROCKSDB_REQUIRED=1 it fails
 * instead.
 */
export function needRocksDb(context: TestContext): void {
  const reason = process.env['ROCKSDB_REQUIRED'] === '1' ? undefined : rocksDbUnavailable();
  if (reason !== undefined) context.skip(reason);
}
