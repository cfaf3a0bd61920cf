import { etcdserverpb as rpc, kvMethods, watchMethods } from '@tikv-client/etcd-proto';
import { systemClock } from '@tikv-client/runtime';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { KeyRange } from '../src/store/mvcc/key-range.js';
import { WatchHub } from '../src/store/watch/watch-hub.js';
import type { WatchTarget } from '../src/store/watch/watcher.js';
import { ServedStore } from './served-store.js';
import { anonymous, StoreDriver } from './store-driver.js';

const quiet: WatchTarget = {
  isBlocked: false,
  sendEvents: () => undefined,
  sendCompacted: () => expect.unreachable(),
  sendFailure: () => expect.unreachable(),
  caughtUp: () => undefined,
};

/** Returns a hub on a store with `puts` revisions of the key `k`. */
async function openHub(puts: number) {
  const driver = await StoreDriver.open();
  const request = rpc.PutRequest.fromPartial({ key: Buffer.from('k') });
  await driver.applyAll(Array.from({ length: puts }, () => ({ kind: 'put', request, caller: anonymous })));
  const { store } = driver;
  const failed = (error: unknown): never => expect.unreachable(String(error));
  const hub = new WatchHub(
    { history: () => store.history(), clock: systemClock, compactRevision: () => -1, failed },
    store.state.keys.revision,
  );
  const watch = (range: KeyRange, startRevision: number, target = quiet) =>
    hub.watch({ range, startRevision, withoutPuts: false, withoutDeletes: false }, target, hub.revision);
  return { hub, watch };
}

/** Counts how often the bounds of its ranges are compared or concatenated. */
class CountedPrefixes {
  uses = 0;

  range(prefix: string): KeyRange {
    const counted = (text: string): string => {
      const valueOf = (): string => {
        this.uses += 1;
        return text;
      };
      return Object.assign(Object(text) as string, { valueOf });
    };
    return { single: false, start: counted(`${prefix}/`), end: counted(`${prefix}0`) };
  }
}

test('a prefix watch that comes and goes around a write does not touch every other range', async () => {
  const { hub, watch } = await openHub(0);
  const prefixes = new CountedPrefixes();
  // A range that covers all others defeats an index that only knows the greatest end so far.
  watch({ single: false, start: '', end: undefined }, 0);
  for (let tenant = 0; tenant < 5_000; tenant += 1) watch(prefixes.range(`tenant/${tenant}`), 0);
  prefixes.uses = 0;
  const sendEvents = vi.fn<WatchTarget['sendEvents']>();
  const watcher = watch({ single: false, start: 'work/', end: 'work0' }, 0, { ...quiet, sendEvents });
  hub.changed([{ key: 'work/1', main: 2, sub: 0, deleted: false, created: 2, record: new Uint8Array(1) }]);
  hub.flush();
  hub.cancel(watcher);
  expect(sendEvents).toHaveBeenCalledOnce();
  expect(prefixes.uses).toBeLessThan(500);
});

test('watchers that read a long history are indexed once, not for each part of it', async () => {
  const usesFor = async (puts: number): Promise<number> => {
    const { hub, watch } = await openHub(puts);
    const prefixes = new CountedPrefixes();
    const { promise, resolve } = withResolvers();
    const target = { ...quiet, caughtUp: () => (hub.unsyncedCount === 0 ? resolve() : undefined) };
    // The ranges sort before the key, so a lookup stops at the root.
    for (let tenant = 0; tenant < 1_000; tenant += 1) watch(prefixes.range(`a/${tenant}`), 2, target);
    await promise;
    return prefixes.uses - puts;
  };
  expect(await usesFor(9_000)).toBe(await usesFor(1_000));
});

test('many watchers of one key read history in chunks, with a limit on the total events of a chunk across all watchers', async () => {
  const { hub, watch } = await openHub(2_000);
  const watchers = 1_000;
  const { promise, resolve } = withResolvers();
  let firstPart = 0;
  const target = {
    ...quiet,
    sendEvents: (_watcher, changes) => {
      firstPart ||= changes.length;
      resolve();
    },
  } satisfies WatchTarget;
  const all = Array.from({ length: watchers }, () => watch({ single: true, start: 'k' }, 2, target));
  await promise;
  for (const watcher of all) hub.cancel(watcher);
  expect(firstPart * watchers).toBeLessThanOrEqual(250_000);
});

test('a tiny change for very many watchers is not sent to all in one event-loop iteration', async () => {
  const { hub, watch } = await openHub(0);
  const watchers = 60_000;
  const { promise, resolve } = withResolvers();
  const target = { ...quiet, caughtUp: () => (hub.unsyncedCount === 0 ? resolve() : undefined) };
  for (let count = 0; count < watchers; count += 1) watch({ single: true, start: 'k' }, 0, target);
  hub.changed([{ key: 'k', main: 2, sub: 0, deleted: false, created: 2, record: new Uint8Array(10) }]);
  hub.flush();
  expect(hub.sentEvents).toBeLessThan(watchers);
  await promise;
  expect(hub.sentEvents).toBe(watchers);
});

test('a pending progress request does not check all watchers each time one catches up', async () => {
  const served = await ServedStore.start();
  onTestFinished(() => served.close());
  await served.call(kvMethods.Put, { key: Buffer.from('other') });
  const isCurrent = vi.spyOn(WatchHub.prototype, 'isCurrent');
  onTestFinished(() => isCurrent.mockRestore());
  const stream = served.open(watchMethods.Watch);
  const watchers = 500;
  const createRequest = { key: Buffer.from('k'), startRevision: 1n };
  for (let count = 0; count < watchers; count += 1) {
    stream.send({ requestUnion: { $case: 'createRequest', createRequest } });
  }
  stream.send({ requestUnion: { $case: 'progressRequest', progressRequest: {} } });
  for (let count = 0; count < watchers; count += 1) expect((await stream.next()).created).toBe(true);
  expect(await stream.next()).toMatchObject({ watchId: -1n, header: { revision: 2n } });
  expect(isCurrent.mock.calls.length).toBeLessThan(5 * watchers);
});

function withResolvers(): { readonly promise: Promise<void>; readonly resolve: () => void } {
  let resolve!: () => void;
  const promise = new Promise<void>((done) => (resolve = done));
  return { promise, resolve };
}
