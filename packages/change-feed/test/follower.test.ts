import { DeadlineExceededError, PdError, TxnAbortedByGcError } from '@tikv-client/errors';
import { expect, test } from 'vitest';
import type { FeedScan } from '../src/index.js';
import { initialized } from './rows.js';
import { ScriptedStore } from './scripted-store.js';

const pair = (key: string) => ({ key: Buffer.from(key), value: Buffer.from('v') });
const synced = new Error('synced');

/** Follows a range until its copy is complete or has failed. `scanOf` stands for the snapshot. */
async function copy(scanOf: (store: ScriptedStore) => FeedScan, copies = 1) {
  const reasons = new Set<string>();
  const pages: string[][] = [];
  let outcome: unknown;
  await ScriptedStore.run(async (store, feed, source) => {
    await feed.close();
    const following = source
      .follow(
        { start: Buffer.from('a'), end: Buffer.from('c'), scan: scanOf(store) },
        {
          clear: (reason) => reasons.add(reason),
          apply: ({ changes }) => pages.push(changes.map(({ key }) => Buffer.from(key).toString())),
          onSynced: () => Promise.reject(synced),
        },
      )
      .catch((error: unknown) => error);
    for (let count = 1; count <= copies; count += 1) {
      await store.registered(1 + count);
      store.rows(initialized);
    }
    outcome = await following;
    expect({ holds: store.holds.size, reasons: reasons.size }).toEqual({ holds: 0, reasons: 1 });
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

test.each([new DeadlineExceededError({ what: 'scan' }), new PdError({ kind: 'noLeader', message: 'no leader' })])(
  'a copy continues after a $name, at once and then with a backoff',
  async (outage) => {
    const times: number[] = [];
    expect(await copy(failing(outage, 2, times))).toEqual({ pages: [['a', 'b']], outcome: synced });
    expect(times.map((time) => time > times[0]!)).toEqual([false, false, true]);
  },
);

test('a copy fails with any other error of its scan', async () => {
  const error = new Error('not an outage');
  expect(await copy(failing(error, 1))).toEqual({ pages: [], outcome: error });
});

test('a copy that loses its history starts again with the same reason and hold', async () => {
  expect(await copy(failing(new TxnAbortedByGcError(10n, 11n), 1), 2)).toEqual({
    pages: [['a', 'b']],
    outcome: synced,
  });
});
