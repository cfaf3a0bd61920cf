import { systemClock, systemRandom, silentLogger } from '@tikv-client/runtime';
import { expect, it } from 'vitest';
import { readOwnership } from '../../../packages/etcd-tikv/src/read/ownership.js';
import { restoreStore } from '../../../packages/etcd-tikv/src/snapshot/restore-store.js';
import { saveStore } from '../../../packages/etcd-tikv/src/snapshot/save-store.js';
import { openScratchFile } from '../../../packages/etcd-tikv/src/snapshot/scratch-file.js';
import { storeKinds, StoreUnderTest } from './store-under-test.js';
import { pairsAt, WrittenHistory } from './written-history.js';

it.each(storeKinds)('a restored snapshot is served, and a takeover keeps the history since then: %j', async (kind) => {
  const store = await StoreUnderTest.create(kind);
  const { layout, tikv } = store;
  const system = { clock: systemClock, random: systemRandom, logger: silentLogger, openScratchFile };
  const deps = { ...system, tikv: tikv.txn, admin: tikv.admin, layout };
  const history = new WrittenHistory();
  const first = await store.start();
  await history.write(first.etcd, 2);
  const saved = await saveStore(deps, (await readOwnership(deps))!, new AbortController().signal);
  const restoredAt = history.revision;
  await first.frontEnd.close();
  await tikv.runTransaction(async (txn) => {
    for (const { key } of await txn.scan({ prefix: layout.prefix })) txn.delete(key);
  });
  await restoreStore(deps, () => saved.pairs(), { maxCommandBytes: 2 ** 26 });
  saved.close();

  const second = await store.start();
  await history.write(second.etcd, 2);
  await second.frontEnd.close();
  const { etcd } = await store.start();
  for (let at = restoredAt; at <= history.revision; at += 1) expect(await pairsAt(etcd, at)).toEqual(history.at(at));
  await expect(pairsAt(etcd, restoredAt - 1)).rejects.toThrow('compacted');
});
