import type { kvrpcpb } from '@tikv-client/kvproto';
import { expect, test } from 'vitest';
import { resolveFlushed } from '../src/pipelined/resolve-flushed.js';
import { ScriptedStores, text, utf8 } from './scripted-stores.js';

/** Twenty regions: up to b, b to c, and so on. */
const splits = 'bcdefghijklmnopqrst'.split('');
const range = { start: utf8('a'), end: utf8('z') };

async function resolve(on: ScriptedStores): Promise<number> {
  const begun = on.clock.monotonic();
  await on.run(resolveFlushed(on.components, 5n, 9n, range, on.limits()));
  return on.clock.monotonic() - begun;
}

test('the locks of a large transaction are resolved in eight regions at a time, once in each', async () => {
  const on = new ScriptedStores(splits, () => ({}));
  // A request takes a millisecond.
  expect(await resolve(on)).toBe(3);
  expect(on.seen.map(({ region }) => region)).toEqual(Array.from({ length: 20 }, (_, index) => BigInt(index + 1)));
  expect(on.seen[0]?.request as unknown as kvrpcpb.ResolveLockRequest).toMatchObject({
    startVersion: 5n,
    commitVersion: 9n,
    keys: [],
  });
});

test('a region that has split meanwhile is resolved in all its parts', async () => {
  const on = new ScriptedStores(['m'], () => ({}));
  const { tryLocate } = on.components.requester.cache;
  const before = tryLocate(utf8('a'));
  on.components.requester.cache.tryLocate = (key) => (Buffer.compare(key, utf8('m')) < 0 ? before : tryLocate(key));
  on.split('c', 'f', 'm');
  await resolve(on);
  expect(new Set(on.seen.map(({ region }) => region))).toEqual(new Set([100n, 101n, 102n, 103n]));
  expect(on.seen).toHaveLength(4);
});

test('regions that are not cached are looked up as it proceeds', async () => {
  const on = new ScriptedStores(splits, () => ({}));
  on.components.requester.cache.tryLocate = () => undefined;
  expect(await resolve(on)).toBe(20);
  expect(on.seen).toHaveLength(20);
});

test('a failure is thrown once the requests in flight have finished, and no more are started', async () => {
  const on = new ScriptedStores(splits, ({ region }) => (region === 3n ? new Error('no') : {}));
  await expect(resolve(on)).rejects.toThrow('no');
  expect(on.seen.length).toBeLessThan(12);
});

test('a failure in an uncached region is also thrown after the others have finished', async () => {
  const on = new ScriptedStores(['b', 'c', 'd'], ({ region }) => (region === 3n ? new Error('no') : {}));
  const { cache, send } = on.components.requester;
  const { tryLocate } = cache;
  cache.tryLocate = (key) => (text(key) === 'c' ? undefined : tryLocate(key));
  on.components.requester.send = async (command, request, options, read) => {
    // The first region takes long.
    if (text(options.key) === 'a') await on.clock.sleep(100);
    return send(command, request, options, read);
  };
  await expect(resolve(on)).rejects.toThrow('no');
  expect(on.seen.map(({ region }) => region)).toEqual([2n, 3n, 1n]);
});
