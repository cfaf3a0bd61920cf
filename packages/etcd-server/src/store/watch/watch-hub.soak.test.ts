import { etcdserverpb as rpc } from '@tikv-client/etcd-proto';
import { systemClock } from '@tikv-client/runtime';
import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { anonymous, StoreDriver } from '../../../test/store-driver.js';
import type { Change } from '../mvcc/key-value-store.js';
import { keyRange } from '../mvcc/key-range.js';
import { turnsOf } from '../work-in-turns.js';
import { storedHistory } from './change-history.js';
import { WatchHub } from './watch-hub.js';
import type { WatchHubDeps } from './watch-hub.js';
import type { Watcher, WatchTarget } from './watcher.js';

const revisions = 8;
const keys = 22;

/** Returns a hub on a store with several transactions, by default of 2.2 MB each, and a function that watches all of them. */
async function watchLargeHistory(
  keyCount = keys,
  valueBytes = 100_000,
): Promise<{
  readonly hub: WatchHub;
  readonly watch: (target: WatchTarget) => Watcher;
}> {
  const driver = await StoreDriver.open();
  const { store } = driver;
  const value = new Uint8Array(valueBytes);
  for (let round = 0; round < revisions; round += 1) {
    const success = Array.from({ length: keyCount }, (_, place) => ({
      request: { $case: 'requestPut', requestPut: { key: Buffer.from(`k${place}`), value } } as const,
    }));
    await driver.apply('txn', rpc.TxnRequest.fromPartial({ success }));
  }
  const { keys: stored } = store.state;
  const hub = new WatchHub(
    {
      history: () => store.history(),
      clock: systemClock,
      compactRevision: () => stored.compactRevision,
      failed: (error) => expect.unreachable(String(error)),
    },
    stored.revision,
  );
  const options = { range: keyRange(Buffer.from('k'), Buffer.from('l')), withoutPuts: false, withoutDeletes: false };
  return { hub, watch: (target) => hub.watch({ ...options, startRevision: 2 }, target, stored.revision) };
}

const whole = Array.from({ length: revisions }, (_, round) => Array<number>(keys).fill(round + 2));

test('history with large values is sent a few megabytes at a time, in whole revisions (etcd-io/etcd#19441)', async () => {
  const { watch } = await watchLargeHistory();
  const batches: (readonly number[])[] = [];
  await new Promise<void>((resolve) => {
    watch({
      isBlocked: false,
      sendEvents: (_watcher, changes) => void batches.push(changes.map(({ main }) => main)),
      sendCompacted: () => expect.unreachable(),
      sendFailure: () => expect.unreachable(),
      caughtUp: () => resolve(),
    });
  });
  expect(batches).toEqual(whole);
});

test('history with small values is sent 4,000 changes at a time', async () => {
  const { watch } = await watchLargeHistory(1000, 1);
  const sizes: number[] = [];
  await new Promise<void>((resolve) => {
    watch({
      isBlocked: false,
      sendEvents: (_watcher, changes) => void sizes.push(changes.length),
      sendCompacted: () => expect.unreachable(),
      sendFailure: () => expect.unreachable(),
      caughtUp: () => resolve(),
    });
  });
  expect(sizes).toEqual([4000, 4000]);
});

test('a watcher that is slightly behind does not wait for an older one', async () => {
  const { hub, watch } = await watchLargeHistory();
  const order: string[] = [];
  await new Promise<void>((resolve) => {
    const target = (name: string): WatchTarget => ({
      isBlocked: false,
      sendEvents: () => void order.push(name),
      sendCompacted: () => expect.unreachable(),
      sendFailure: () => expect.unreachable(),
      caughtUp: () => name === 'old' && resolve(),
    });
    const old = watch(target('old'));
    hub.watch({ ...old, startRevision: revisions + 1 }, target('new'), revisions + 1);
  });
  expect(order.slice(0, 3)).toEqual(['old', 'new', 'old']);
});

test('many watchers of one slow client are sent only what it reads (etcd-io/etcd#16839)', async () => {
  const { hub, watch } = await watchLargeHistory();
  const batches = new Map<Watcher, (readonly number[])[]>();
  let [waiting, peak, behind] = [0, 0, 20];
  await new Promise<void>((resolve) => {
    const target: WatchTarget = {
      get isBlocked() {
        return waiting > 0;
      },
      sendEvents(watcher, changes) {
        batches.set(watcher, [...(batches.get(watcher) ?? []), changes.map(({ main }) => main)]);
        waiting += 1;
        peak = Math.max(peak, waiting);
        systemClock.nextTurn(() => {
          waiting -= 1;
          hub.resume();
        });
      },
      sendCompacted: () => expect.unreachable(),
      sendFailure: () => expect.unreachable(),
      caughtUp() {
        behind -= 1;
        if (behind === 0) resolve();
      },
    };
    for (let count = behind; count > 0; count -= 1) watch(target);
  });
  expect(peak).toBe(1);
  expect([...batches.values()]).toEqual(Array.from({ length: 20 }, () => whole));
});

test('large events for many clients are sent over several event-loop iterations', async () => {
  const driver = await StoreDriver.open();
  const { store } = driver;
  const { keys: stored } = store.state;
  const clients = 40;
  const received = new Map<number, number[]>();
  let [turn, bytes, peak] = [0, 0, 0];
  const clock: WatchHubDeps['clock'] = {
    nextTurn: (act) =>
      systemClock.nextTurn(() => {
        turn += 1;
        bytes = 0;
        act();
      }),
  };
  const hub = new WatchHub(
    {
      history: () => store.history(),
      clock,
      compactRevision: () => stored.compactRevision,
      failed: (error) => expect.unreachable(String(error)),
    },
    stored.revision,
  );
  for (let client = 0; client < clients; client += 1) {
    const target: WatchTarget = {
      isBlocked: false,
      sendEvents: (_watcher, changes) => {
        received.set(client, [...(received.get(client) ?? []), ...changes.map(({ main }) => main)]);
        for (const { record } of changes) bytes += record.length;
        peak = Math.max(peak, bytes);
      },
      sendCompacted: () => expect.unreachable(),
      sendFailure: () => expect.unreachable(),
      caughtUp: () => undefined,
    };
    const range = keyRange(Buffer.from('k'), Buffer.from('l'));
    hub.watch({ range, startRevision: 0, withoutPuts: false, withoutDeletes: false }, target, stored.revision);
  }
  const nothing = (): void => undefined;
  store.observe({
    changed: (_revision, changes) => hub.changed(changes),
    applied: () => hub.flush(),
    restored: nothing,
    compacted: nothing,
    leaseGranted: nothing,
    leaseRevoked: nothing,
    assigned: nothing,
    revoked: nothing,
  });
  for (let put = 0; put < 3; put += 1) {
    bytes = 0;
    await driver.apply('put', rpc.PutRequest.fromPartial({ key: Buffer.from('k'), value: new Uint8Array(1_000_000) }));
  }
  while ([...received.values()].flat().length < 3 * clients) {
    await new Promise<void>((resolve) => systemClock.nextTurn(resolve));
  }
  expect([...received.values()]).toEqual(Array.from({ length: clients }, () => [2, 3, 4]));
  expect(turn).toBeGreaterThan(3);
  expect(peak).toBeLessThan(20_000_000);
});

test('a watch from a recent revision gets the same events from the cache, without reading the engine', async () => {
  const driver = await StoreDriver.open();
  const { store } = driver;
  const { keys: stored } = store.state;
  let iterations = 0;
  const deps: WatchHubDeps = {
    history() {
      iterations += 1;
      return store.history();
    },
    clock: systemClock,
    compactRevision: () => stored.compactRevision,
    failed: (error) => expect.unreachable(String(error)),
  };
  const hub = new WatchHub(deps, stored.revision);
  const nothing = (): void => undefined;
  store.observe({
    changed: (_revision, changes) => hub.changed(changes),
    applied: () => hub.flush(),
    restored: () => hub.restored(stored.revision),
    compacted: nothing,
    leaseGranted: nothing,
    leaseRevoked: nothing,
    assigned: nothing,
    revoked: nothing,
  });
  const received = async (by: WatchHub, startRevision: number): Promise<readonly string[]> => {
    const all: string[] = [];
    await new Promise<void>((resolve) => {
      const target: WatchTarget = {
        isBlocked: false,
        sendEvents: (_watcher, changes) => void all.push(...changes.map(formatChange)),
        sendCompacted: () => expect.unreachable(),
        sendFailure: () => expect.unreachable(),
        caughtUp: () => resolve(),
      };
      const range = keyRange(Buffer.from('k'), Buffer.from('l'));
      by.watch({ range, startRevision, withoutPuts: false, withoutDeletes: false }, target, stored.revision);
    });
    return all;
  };
  /** Counts the engine reads of watchers that start these numbers of revisions in the past. */
  const engineReads = async (ago: readonly number[]): Promise<readonly number[]> => {
    const counts: number[] = [];
    for (const startRevision of ago.map((count) => stored.revision + 1 - count)) {
      iterations = 0;
      const changes = await received(hub, startRevision);
      counts.push(iterations);
      // A new hub has an empty cache, and reads everything from the engine.
      expect(changes).toEqual(await received(new WatchHub(deps, stored.revision), startRevision));
    }
    return counts;
  };
  const put = (place: number, value = new Uint8Array(9)): Promise<unknown> =>
    driver.apply('put', rpc.PutRequest.fromPartial({ key: Buffer.from(`k${place % 7}`), value }));
  for (let place = 0; place < 600; place += 1) {
    if (place % 5 !== 4) await put(place);
    else {
      const range = { key: Buffer.from(`k${place % 3}`), rangeEnd: Buffer.from('k5') };
      await driver.apply('deleteRange', rpc.DeleteRangeRequest.fromPartial(range));
    }
  }
  expect(await engineReads([1, 100, 500])).toEqual([0, 0, 1]);
  await put(0, new Uint8Array(1024 * 1024));
  await put(1);
  await put(2);
  expect(await engineReads([1, 2, 3])).toEqual([0, 0, 1]);
});

/** Returns a hub that has observed every change of its store. `watch` resolves when its watcher has caught up. */
async function listeningHub(puts: number, clock: WatchHubDeps['clock'] = systemClock) {
  const driver = await StoreDriver.open();
  const { store } = driver;
  const { keys: stored } = store.state;
  const reads: number[] = [];
  const records = (): Parameters<typeof storedHistory>[0] => {
    const found = store.records();
    return {
      async iterate(options, visit) {
        reads.push(stored.revision);
        await new Promise<void>((resolve) => systemClock.nextTurn(resolve));
        return found.iterate(options, visit);
      },
      close: () => found.close(),
    };
  };
  const failed = (error: unknown): never => expect.unreachable(String(error));
  const hub = new WatchHub(
    {
      history: () => storedHistory(records(), turnsOf(clock)),
      clock,
      compactRevision: () => stored.compactRevision,
      failed,
    },
    stored.revision,
  );
  const nothing = (): void => undefined;
  store.observe({
    changed: (_revision, changes) => hub.changed(changes),
    applied: () => hub.flush(),
    restored: nothing,
    compacted: nothing,
    leaseGranted: nothing,
    leaseRevoked: nothing,
    assigned: nothing,
    revoked: nothing,
  });
  for (let place = 0; place < puts; place += 1) {
    await driver.apply('put', rpc.PutRequest.fromPartial({ key: Buffer.from(`k${place % 7}`) }));
  }
  /** Watches from `ago` revisions in the past. */
  const watch = (ago: number): Promise<void> =>
    new Promise((resolve) => {
      const target: WatchTarget = {
        isBlocked: false,
        sendEvents: nothing,
        sendCompacted: nothing,
        sendFailure: () => expect.unreachable(),
        caughtUp: () => resolve(),
      };
      const range = keyRange(Buffer.from('k'), Buffer.from('l'));
      const startRevision = stored.revision + 1 - ago;
      hub.watch({ range, startRevision, withoutPuts: false, withoutDeletes: false }, target, stored.revision);
    });
  return { driver, hub, watch, reads };
}

// The hub matches a batch of more than 4,000 changes by its lowest and highest key only.
test.each([
  ['dbf', 1],
  ['dbf', 4001],
  ['fdb', 4001],
  ['d', 4001],
])('every range receives exactly its events from a batch of the keys %s, led by %i puts', async (order, count) => {
  const { driver, hub } = await listeningHub(0);
  const bounds = 'abcdefg'.split('');
  const watches = bounds.flatMap((start) =>
    ['', '\0', ...bounds.filter((end) => end > start)].map((end) => {
      const received: number[] = [];
      const target: WatchTarget = {
        isBlocked: false,
        sendEvents: (_watcher, changes) => void received.push(...changes.map(({ sub }) => sub)),
        sendCompacted: () => expect.unreachable(),
        sendFailure: () => expect.unreachable(),
        caughtUp: () => undefined,
      };
      const range = keyRange(Buffer.from(start), Buffer.from(end));
      hub.watch({ range, startRevision: 0, withoutPuts: false, withoutDeletes: false }, target, 1);
      return { start, end, received };
    }),
  );
  const written = order.padStart(count + order.length - 1, order[0]).split('');
  const success = written.map((key) => ({
    request: { $case: 'requestPut', requestPut: { key: Buffer.from(key) } } as const,
  }));
  await driver.apply('txn', rpc.TxnRequest.fromPartial({ success }));
  expect(hub.unsyncedCount > 0).toBe(count > 4000);
  while (hub.unsyncedCount > 0) await new Promise<void>((resolve) => systemClock.nextTurn(resolve));
  for (const { start, end, received } of watches) {
    const isWatched = (key: string): boolean =>
      end === '' ? key === start : key >= start && (end === '\0' || key < end);
    const expected = written.flatMap((key, at) => (isWatched(key) ? [at] : []));
    expect(received.join(), `${start} to ${JSON.stringify(end)}`).toBe(expected.join());
  }
});

test('a watcher that the cache can serve does not wait for one that reads all history', async () => {
  const { watch, reads } = await listeningHub(1_000);
  const far = watch(1_000);
  await watch(3);
  expect(reads).toEqual([]);
  await far;
  expect(reads.length).toBeGreaterThan(0);
});

test('a watcher that is added while the last catch-up pass completes is served', async () => {
  for (let step = 0; step < 14; step += 1) {
    let then: (() => void) | undefined;
    const nextTurn = (action: () => void): void =>
      systemClock.nextTurn(() => {
        action();
        then?.();
        then = undefined;
      });
    const { watch } = await listeningHub(20, { nextTurn });
    const late = new Promise<void>((resolve) => {
      then = () => {
        let moment = Promise.resolve();
        for (let waited = 0; waited < step; waited += 1) moment = moment.then(() => undefined);
        void moment.then(() => watch(3)).then(resolve);
      };
    });
    await watch(5);
    await late;
  }
});

// Deleting a range and compacting right afterwards must not cancel its watchers before they receive the deletions.
test('a watcher that has just fallen behind survives one compaction, but not the next', async () => {
  const driver = await StoreDriver.open();
  const { store } = driver;
  const { keys: stored } = store.state;
  let open = 0;
  const records = (): Parameters<typeof storedHistory>[0] => {
    const found = store.records();
    open += 1;
    return {
      iterate: (options, visit) => found.iterate(options, visit),
      close() {
        open -= 1;
        found.close();
      },
    };
  };
  const failed = (error: unknown): never => expect.unreachable(String(error));
  const deps = {
    history: () => storedHistory(records(), turnsOf(systemClock)),
    clock: systemClock,
    compactRevision: () => stored.compactRevision,
    failed,
  };
  const hub = new WatchHub(deps, stored.revision);
  const nothing = (): void => undefined;
  store.observe({
    changed: (_revision, changes) => hub.changed(changes),
    applied: () => hub.flush(),
    restored: nothing,
    compacted: () => hub.compacted(),
    leaseGranted: nothing,
    leaseRevoked: nothing,
    assigned: nothing,
    revoked: nothing,
  });
  const put = (key: string): Promise<unknown> =>
    driver.apply('put', rpc.PutRequest.fromPartial({ key: Buffer.from(key) }));
  const compact = (): Promise<unknown> =>
    driver.apply('compact', rpc.CompactionRequest.fromPartial({ revision: BigInt(stored.revision) }));
  const range = keyRange(Buffer.from('k'), Buffer.from('l'));
  const options = { range, withoutPuts: false, withoutDeletes: false };
  const watch = (startRevision: number, isBlocked = false) => {
    const received: string[] = [];
    const target = {
      isBlocked,
      sendEvents: (_watcher: Watcher, changes: readonly Change[]) =>
        void received.push(...changes.map(({ key }) => key)),
      sendCompacted: () => void received.push('compacted'),
      sendFailure: () => expect.unreachable(),
      caughtUp: nothing,
    };
    return { received, target, watcher: hub.watch({ ...options, startRevision }, target, stored.revision) };
  };
  const keys = Array.from({ length: 5_000 }, (_, place) => `k${String(place).padStart(4, '0')}`);
  for (const key of keys) await put(key);
  const reader = watch(0);
  const slow = watch(0, true);
  const gone = watch(0, true);
  const rangeOf = rpc.DeleteRangeRequest.fromPartial({ key: Buffer.from('k'), rangeEnd: Buffer.from('l') });
  await driver.applyAll([
    { kind: 'deleteRange', request: rangeOf, caller: anonymous },
    { kind: 'put', request: rpc.PutRequest.fromPartial({ key: Buffer.from('x') }), caller: anonymous },
    {
      kind: 'compact',
      request: rpc.CompactionRequest.fromPartial({ revision: BigInt(stored.revision + 2) }),
      caller: anonymous,
    },
  ]);
  await store.compacted();
  const late = watch(2);
  while (reader.received.length < keys.length || late.received.length === 0) {
    await new Promise<void>((resolve) => systemClock.nextTurn(resolve));
  }
  expect(reader.received).toEqual(keys);
  expect(late.received).toEqual(['compacted']);
  expect(open).toBe(1);
  await put('x');
  hub.cancel(gone.watcher);
  await compact();
  slow.target.isBlocked = false;
  hub.resume();
  while (slow.received.length === 0) await new Promise<void>((resolve) => systemClock.nextTurn(resolve));
  expect(slow.received).toEqual(['compacted']);
  expect(open).toBe(0);
});

function formatChange({ key, main, sub, deleted, created, record }: Change): string {
  return `${key} ${main}/${sub} ${deleted} ${created} ${createHash('sha256').update(record).digest('hex')}`;
}
