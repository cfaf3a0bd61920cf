import type { TikvClient } from 'tikv-client';
import { expect, test, vi } from 'vitest';
import { failure } from '../txn/txn-setup.js';
import { onVersion } from './on-version.js';

const range = { start: 'a', end: 'd' };
const rejected = { code: 'INVALID_ARGUMENT', message: expect.stringContaining('of version 8.5.3') };

/** Makes PD report a patch release whose CDC service can panic. The embedded cluster imitates only the last one. */
function reportOldPatch({ pd }: TikvClient): void {
  const getAllStores = pd.getAllStores.bind(pd);
  vi.spyOn(pd, 'getAllStores').mockImplementation(async (options) =>
    (await getAllStores(options)).map((store) => ({ ...store, version: '8.5.3' })),
  );
}

test('watch and follow are rejected on TiKV 8.5.3, and leave no hold', () =>
  onVersion('8.5', async ({ client }) => {
    reportOldPatch(client);
    expect(await failure(client.txn.watch(range, { protect: { id: 'watch' } }))).toMatchObject(rejected);
    const callbacks = { clear() {}, apply() {}, protect: { id: 'follow' } };
    expect(await failure(client.txn.follow(range, callbacks))).toMatchObject(rejected);
    expect(await client.admin.holds()).toEqual([]);
  }));

test('an open feed fails instead of subscribing again after a downgrade to 8.5.3', () =>
  onVersion('8.5', async ({ client, cluster, setup }) => {
    const feed = await client.txn.watch(range);
    const next = failure(feed[Symbol.asyncIterator]().next());
    reportOldPatch(client);
    await setup.sleep(60_000);
    for (const { id } of cluster.stores) await cluster.restartStore(id);
    expect(await next).toMatchObject(rejected);
  }));

test('raw feeds are not affected', () =>
  onVersion(
    '8.5',
    async ({ client }) => {
      reportOldPatch(client);
      await using feed = await client.raw.watch(range);
      await client.raw.put('a', '1');
      expect((await feed[Symbol.asyncIterator]().next()).value).toMatchObject({ changes: { length: 1 } });
    },
    { apiVersion: 'v2' },
    { apiVersion: 'v2' },
  ));
