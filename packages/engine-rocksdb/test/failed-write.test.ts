import { WriteBatch } from '@tikv-client/engine';
import { expect, test } from 'vitest';
import type { RocksDbDatabase, RocksDbWriteBatch } from '../src/binding.js';
import { FamilyKeys } from '../src/family-keys.js';
import { LogSync } from '../src/log-sync.js';
import { RocksDbEngine } from '../src/rocksdb-engine.js';

test('after a failed write, all later writes are rejected with its cause, and none is left waiting', async () => {
  const full = new Error('no space left on device');
  // Like the binding's error, which has the reason in `cause`.
  const failed = new Error('Batch was not applied', { cause: full });
  const batch: Partial<RocksDbWriteBatch> = { tryPut: () => undefined, flush: () => Promise.reject(failed) };
  const db = { write: () => batch, close: () => Promise.resolve() } as Partial<RocksDbDatabase> as RocksDbDatabase;
  const engine = new RocksDbEngine(db, new LogSync(db, ''), new FamilyKeys(['default']), () => Promise.resolve());
  const put = (): Promise<void> => engine.write(new WriteBatch().put(Buffer.from('k'), Buffer.from('v')));
  for (let write = 0; write < 4; write += 1) {
    let outcome: unknown = 'waits';
    put().catch((error: unknown) => (outcome = error));
    for (let step = 0; step < 20; step += 1) await Promise.resolve();
    expect(outcome).toBe(full);
  }
  await engine.close();
});
