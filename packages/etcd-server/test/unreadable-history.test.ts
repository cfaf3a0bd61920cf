import { createMemoryEngine } from '@tikv-client/engine';
import type { EngineSnapshot } from '@tikv-client/engine';
import { kvMethods, watchMethods } from '@tikv-client/etcd-proto';
import { StatusCode } from '@tikv-client/transport';
import { expect, test } from 'vitest';
import { engineFamilies } from '../src/store/store-space.js';
import { AsyncEngine } from './async-engine.js';
import { ServedStore } from './served-store.js';

/** An engine whose range reads fail while `isCorrupt` is set. */
class CorruptEngine extends AsyncEngine {
  isCorrupt = false;

  override snapshot(): EngineSnapshot {
    const snapshot = super.snapshot();
    if (this.isCorrupt) snapshot.iterate = () => Promise.reject(new Error('a block is damaged'));
    return snapshot;
  }
}

test('a watch whose history cannot be read fails with UNAVAILABLE', async () => {
  const engine = new CorruptEngine(createMemoryEngine({ families: engineFamilies }));
  const served = await ServedStore.start({}, engine);
  const key = Buffer.from('k');
  // Too large for the cache of recent changes.
  const value = new Uint8Array(700_000);
  for (let put = 0; put < 2; put += 1) await served.call(kvMethods.Put, { key, value });
  engine.isCorrupt = true;
  const watch = served.open(watchMethods.Watch);
  watch.send({ requestUnion: { $case: 'createRequest', createRequest: { key, startRevision: 2n } } });
  expect((await watch.next()).created).toBe(true);
  expect(await watch.end()).toMatchObject({
    code: StatusCode.UNAVAILABLE,
    message: 'etcdserver: history cannot be read: Error: a block is damaged',
  });
  await served.close();
});
