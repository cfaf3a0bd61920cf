import { DeadlineExceededError } from '@tikv-client/errors';
import { expect, test } from 'vitest';
import type { FeedScan } from '../src/index.js';
import { initialized } from './rows.js';
import { ScriptedStore } from './scripted-store.js';

const pair = (key: string) => ({ key: Buffer.from(key), value: Buffer.from('v') });
const synced = new Error('synced');

/** Follows a range until its copy is complete or has failed. `scanOf` stands for the snapshot. */
async function copy(scanOf: (store: ScriptedStore) => FeedScan) {
  const pages: string[][] = [];
  let outcome: unknown;
  await ScriptedStore.run(async (store, feed, source) => {
    await feed.close();
    const following = source
      .follow(
        { start: Buffer.from('a'), end: Buffer.from('c'), scan: scanOf(store) },
        {
          clear: () => {},
          apply: ({ changes }) => pages.push(changes.map(({ key }) => Buffer.from(key).toString())),
          onSynced: () => Promise.reject(synced),
        },
      )
      .catch((error: unknown) => error);
    await store.registered(2);
    store.rows(initialized);
    outcome = await following;
  });
  return { pages, outcome };
}

/** A scan of the keys `a` and `b` that fails between them, `count` times. It records the time of each attempt. */
const failing =
  (error: Error, count: number, times: number[] = []) =>
  (store: ScriptedStore): FeedScan =>
    async function* (_timestamp, from) {
      if (from === undefined) yield pair('a');
      if (times.push(store.clock.monotonic()) <= count) throw error;
      yield pair('b');
    };

test('the copy of an empty range applies nothing', async () => {
  expect(await copy(() => async function* () {})).toEqual({ pages: [], outcome: synced });
});

test('a copy continues after an outage, at once and then with a backoff', async () => {
  const times: number[] = [];
  const outage = new DeadlineExceededError({ what: 'scan' });
  expect(await copy(failing(outage, 2, times))).toEqual({ pages: [['a', 'b']], outcome: synced });
  expect(times.map((time) => time > times[0]!)).toEqual([false, false, true]);
});

test('a copy fails with any other error of its scan', async () => {
  const error = new Error('not an outage');
  expect(await copy(failing(error, 1))).toEqual({ pages: [], outcome: error });
});
