import { expect, test, vi } from 'vitest';
import type { FeedLocks } from '../src/index.js';
import { committed, prewrite } from './rows.js';
import { ScriptedStore } from './scripted-store.js';

function locksOf(resolveAbandoned: FeedLocks['resolveAbandoned'] = async () => false) {
  return {
    resolveAbandoned: vi.fn<FeedLocks['resolveAbandoned']>(resolveAbandoned),
    checkPrewrite: vi.fn<FeedLocks['checkPrewrite']>(async () => true),
  };
}

/** Runs `send` once a second. */
async function repeat({ clock }: ScriptedStore, seconds: number, send: (second: number) => void): Promise<void> {
  for (let second = 0; second < seconds; second += 1) {
    send(second);
    await clock.sleep(1000);
  }
}

async function startScan(store: ScriptedStore): Promise<void> {
  store.event({ $case: 'error', error: { regionNotFound: {} } });
  await store.registered(2);
}

test('a long scan continues while it sends rows', () =>
  ScriptedStore.run(async (store) => {
    await startScan(store);
    await repeat(store, 400, (second) => store.rows(committed(`a${second}`, 11, 12, 'v')));
    expect(store.retries).toEqual(['regionNotFound']);
  }));

test('a silent scan waits on its leader, and moves once PD reports another one', () =>
  ScriptedStore.run(async (store) => {
    await startScan(store);
    await store.clock.sleep(60_000);
    expect(store.retries).toEqual(['regionNotFound']);
    store.hasLeaderMoved = true;
    await store.clock.sleep(25_000);
    expect([store.retries, store.dialled.at(-1)]).toEqual([['regionNotFound', 'silence'], 'follower:1']);
  }));

test('a region that advances has only its old prewrites checked, every 30 s', () => {
  const locks = locksOf();
  return ScriptedStore.run(
    async (store) => {
      store.rows(prewrite('a', 11, 'v'), prewrite('b', 1000, 'v'));
      await repeat(store, 70, (second) => store.resolve(BigInt(20 + second)));
      expect(locks.checkPrewrite.mock.calls.map(([, startTs]) => startTs)).toEqual([11n, 11n]);
      expect(locks.resolveAbandoned).not.toHaveBeenCalled();
    },
    {},
    locks,
  );
});

test('a region that stands still for a minute without a lock is registered again', () =>
  ScriptedStore.run(
    async (store) => {
      await repeat(store, 55, () => store.resolve(20n));
      expect(store.retries).toEqual([]);
      await repeat(store, 15, () => store.resolve(20n));
      expect(store.retries).toEqual(['silence']);
    },
    {},
    locksOf(),
  ));

test.each<[string, (store: ScriptedStore) => void, string[]]>([
  ['advances', (store) => store.resolve(30n), []],
  ['is lost', (store) => store.event({ $case: 'error', error: { regionNotFound: {} } }), ['regionNotFound']],
])(
  'a stalled region that %s during the last check of its locks does not reopen the stream',
  (_, interrupt, retries) => {
    const locks = locksOf();
    return ScriptedStore.run(
      async (store) => {
        const stuckAt = store.clock.monotonic() + 60_000;
        locks.resolveAbandoned.mockImplementation(async () => {
          if (store.clock.monotonic() >= stuckAt) interrupt(store);
          return false;
        });
        await repeat(store, 64, () => store.resolve(20n));
        expect(store.retries).toEqual(retries);
      },
      {},
      locks,
    );
  },
);

test('a failure to resolve locks is logged, and does not reopen the stream', () =>
  ScriptedStore.run(
    async (store) => {
      await repeat(store, 70, () => store.resolve(20n));
      expect(new Set(store.warnings)).toEqual(
        new Set(['change feed could not resolve locks', 'change feed is held back']),
      );
      expect(store.retries).toEqual([]);
    },
    {},
    locksOf(() => Promise.reject(new Error('no leader'))),
  ));
