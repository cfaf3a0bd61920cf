import { electionMethods, kvMethods } from '@tikv-client/etcd-proto';
import { expect, onTestFinished, test, vi } from 'vitest';
import { ServedStore } from './served-store.js';

const name = Buffer.from('boss');

async function start(): Promise<ServedStore> {
  const served = await ServedStore.start();
  onTestFinished(() => served.close());
  await served.call(kvMethods.Put, { key: Buffer.from('boss/1') });
  return served;
}

test('an observer that leaves while the leader is being read leaves no watcher', async () => {
  const served = await start();
  let respond: (() => void) | undefined;
  const read = served.store.rangeRecords.bind(served.store);
  vi.spyOn(served.store, 'rangeRecords').mockImplementation(async (...request) => {
    const found = await read(...request);
    await new Promise<void>((resolve) => (respond = resolve));
    return found;
  });
  const observer = served.open(electionMethods.Observe);
  observer.send({ name });
  await served.clock.runUntil(() => respond !== undefined);
  observer.cancel();
  await served.clock.advance(100);
  respond!();
  await served.clock.advance(100);
  expect(served.stats.watches.watcherCount).toBe(0);
});

test.each(['client', 'server'])('an observer whose stream the %s ends leaves no watcher', async (side) => {
  const served = await start();
  const observer = served.open(electionMethods.Observe, [['hasleader', 'true']]);
  observer.send({ name });
  await observer.next();
  expect(served.stats.watches.watcherCount).toBe(1);
  if (side === 'client') observer.cancel();
  else served.backend.setLeading(false);
  await observer.end();
  await served.clock.advance(100);
  expect(served.stats.watches.watcherCount).toBe(0);
});
