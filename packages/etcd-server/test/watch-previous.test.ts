import { createMemoryEngine } from '@tikv-client/engine';
import { kvMethods, watchMethods } from '@tikv-client/etcd-proto';
import { expect, test } from 'vitest';
import { engineFamilies } from '../src/store/store-space.js';
import { AsyncEngine } from './async-engine.js';
import { ServedStore } from './served-store.js';

/** An engine that blocks record reads while `holds` is set, until `release` is called. */
class HeldReads extends AsyncEngine {
  holds = false;
  isBlocking = false;
  release!: () => void;
  readonly #released = new Promise<void>((resolve) => (this.release = resolve));

  override async getMany(keys: readonly Uint8Array[], family?: string): Promise<(Uint8Array | undefined)[]> {
    if (this.holds) {
      this.isBlocking = true;
      await this.#released;
    }
    return super.getMany(keys, family);
  }
}

test('a watch omits a previous value that is compacted while it is being read', async () => {
  const engine = new HeldReads(createMemoryEngine({ families: engineFamilies }));
  const served = await ServedStore.start({}, engine);
  const key = Buffer.from('k');
  for (const value of ['1', '2', '3']) await served.call(kvMethods.Put, { key, value: Buffer.from(value) });
  engine.holds = true;
  const watch = served.open(watchMethods.Watch);
  const createRequest = { key, startRevision: 4n, prevKv: true };
  watch.send({ requestUnion: { $case: 'createRequest', createRequest } });
  await served.clock.runUntil(() => engine.isBlocking);
  await served.call(kvMethods.Compact, { revision: 4n, physical: true });
  engine.release();
  expect((await watch.next()).created).toBe(true);
  const { events } = await watch.next();
  expect(events.map(({ kv, prevKv }) => [Buffer.from(kv!.value).toString(), prevKv])).toEqual([['3', undefined]]);
  await served.close();
});
