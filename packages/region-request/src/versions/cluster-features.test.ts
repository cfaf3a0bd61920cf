import { metapb } from '@tikv-client/kvproto';
import { SimulatedClock, silentLogger } from '@tikv-client/runtime';
import { describe, expect, test } from 'vitest';
import { ClusterFeatures } from './cluster-features.js';

const limits = { deadline: Infinity, signal: undefined };

/** The version also serves as the store's git hash. */
const storeOf = (id: number, version: string, engine = 'tikv') =>
  metapb.Store.fromPartial({ id: BigInt(id), version, gitHash: version, labels: [{ key: 'engine', value: engine }] });

/** A cluster with one store of each version. */
function clusterOf(...versions: string[]) {
  const clock = new SimulatedClock();
  const state = {
    stores: versions.map((version, at) => storeOf(at + 1, version)),
    reads: 0,
    readMs: 0,
    probes: 0,
    isRecent: true,
    isDown: false,
    warnings: [] as string[],
    lookUp: (_store: metapb.Store): void => {},
  };
  const features = new ClusterFeatures({
    stores: {
      onLookup: (listener) => void (state.lookUp = listener),
      list: async () => {
        state.reads += 1;
        if (state.isDown) throw new Error('PD is down');
        const listed = [...state.stores];
        if (state.readMs > 0) await clock.sleep(state.readMs);
        return listed;
      },
    },
    isRecentBuild: async () => {
      state.probes += 1;
      return Promise.resolve(state.isRecent);
    },
    clock,
    logger: { ...silentLogger, warn: (message) => state.warnings.push(message) },
  });
  return {
    state,
    clock,
    features,
    assertSharedLocks: async () => features.assertSupported('sharedLocks', 'options.shared', limits),
    hasFairLocks: async () => features.has('fairLocks', limits),
  };
}

describe('shared locks', () => {
  test.each(['6.5.12', 'v7.5.4', '8.1.2', '8.5.0', '8.5.5', '9.0.0-alpha', '9.0.0-beta.1', '9.0.0-beta.2', 'nightly'])(
    'are rejected in a cluster of 8.5.6 with a store of %s',
    async (version) => {
      await expect(clusterOf('8.5.6', version).assertSharedLocks()).rejects.toThrow(`store 2 of version ${version}`);
    },
  );

  test('are rejected if PD lists no store, or one without a version', async () => {
    await expect(clusterOf().assertSharedLocks()).rejects.toThrow('PD lists no store');
    await expect(clusterOf('').assertSharedLocks()).rejects.toThrow('store 1 of version unknown');
  });

  test.each(['8.5.6', 'v8.5.10', '8.6.0', '9.0.0-beta.3', '9.0.0', '26.3.0'])(
    'are allowed on %s without a probe',
    async (version) => {
      const { state, assertSharedLocks } = clusterOf(version);
      await assertSharedLocks();
      expect(state.probes).toBe(0);
    },
  );

  test('are allowed on 9.0.0-beta.2 only if the build is recent', async () => {
    const { state, clock, assertSharedLocks } = clusterOf('9.0.0-beta.2', '9.0.0-beta.2');
    state.isRecent = false;
    await expect(assertSharedLocks()).rejects.toThrow('from April 2026 or later');
    state.isRecent = true;
    await assertSharedLocks();
    await clock.runUntil(clock.sleep(60_000));
    await assertSharedLocks();
    expect(state.probes).toBe(2);
    for (const store of state.stores) store.gitHash = 'an older build';
    state.isRecent = false;
    await clock.runUntil(clock.sleep(60_000));
    await expect(assertSharedLocks()).rejects.toThrow('from April 2026 or later');
  });

  test('are checked on every call until all stores are upgraded', async () => {
    const { state, assertSharedLocks } = clusterOf('8.5.6', '8.1.0');
    await expect(assertSharedLocks()).rejects.toMatchObject({ code: 'INVALID_ARGUMENT', field: 'options.shared' });
    state.stores[1] = storeOf(2, '8.5.6');
    for (let i = 0; i < 3; i += 1) await assertSharedLocks();
    expect(state.reads).toBe(2);
  });

  test('are rejected a minute after an older store joined unnoticed', async () => {
    const { state, clock, assertSharedLocks } = clusterOf('8.5.7');
    await assertSharedLocks();
    state.stores.push(storeOf(2, '8.5.5'));
    await clock.runUntil(clock.sleep(60_000));
    await expect(assertSharedLocks()).rejects.toThrow('store 2 of version 8.5.5');
  });

  test('never wait for PD while they are in steady use', async () => {
    const { state, clock, assertSharedLocks } = clusterOf('8.5.7');
    await assertSharedLocks();
    state.readMs = 5000;
    for (let seconds = 1; seconds <= 100; seconds += 1) {
      await clock.runUntil(clock.sleep(1000));
      const before = clock.monotonic();
      await clock.runUntil(assertSharedLocks());
      expect(clock.monotonic()).toBe(before);
    }
    expect(state.reads).toBe(4);
  });

  test('outlast a failed renewal, which is not repeated, until the listing expires', async () => {
    const { state, clock, assertSharedLocks } = clusterOf('8.5.7');
    await assertSharedLocks();
    state.isDown = true;
    for (const ms of [31_000, 1000, 27_000]) await clock.runUntil(clock.sleep(ms).then(assertSharedLocks));
    expect(state.reads).toBe(2);
    await clock.runUntil(clock.sleep(1000));
    await expect(assertSharedLocks()).rejects.toThrow('PD is down');
  });

  test.each([
    { what: 'an unknown store', id: 3 },
    { what: 'a downgraded store', id: 1 },
  ])('are rejected as soon as $what is looked up', async ({ id }) => {
    const { state, assertSharedLocks } = clusterOf('8.5.7', '8.5.7');
    await assertSharedLocks();
    state.lookUp((state.stores[id - 1] = storeOf(id, '8.5.5')));
    await expect(assertSharedLocks()).rejects.toThrow(`store ${id} of version 8.5.5`);
  });

  test('are rejected if an older store is looked up while PD is being read', async () => {
    const { state, clock, assertSharedLocks } = clusterOf('8.5.7');
    state.readMs = 10;
    const checked = assertSharedLocks();
    state.lookUp(storeOf(2, '8.5.5'));
    await expect(clock.runUntil(checked)).rejects.toThrow('store 2 of version 8.5.5');
    await clock.runUntil(assertSharedLocks());
  });

  test('do not depend on TiFlash, and lookups of known stores cause no read', async () => {
    const { state, assertSharedLocks } = clusterOf('8.5.7');
    state.stores.push(storeOf(2, 'v7.5.0', 'tiflash'));
    await assertSharedLocks();
    for (const store of state.stores) state.lookUp(store);
    await assertSharedLocks();
    expect(state.reads).toBe(1);
  });
});

test('feeds survive a rolling upgrade of 9.0.0-beta.2, and shared locks pause', async () => {
  const { state, features, assertSharedLocks } = clusterOf('9.0.0-beta.2', '9.0.0-beta.2');
  const assertFeeds = async () => features.assertSupported('transactionalFeeds', 'a change feed', limits);
  await assertFeeds();
  state.lookUp((state.stores[0] = { ...storeOf(1, '9.0.0-beta.2'), gitHash: 'the next build' }));
  await assertFeeds();
  expect(state.probes).toBe(0);
  await expect(assertSharedLocks()).rejects.toThrow('must be one build');
});

describe('a feature with a fallback', () => {
  test('is looked up once a minute, by all callers together', async () => {
    const { state, clock, hasFairLocks } = clusterOf('7.5.0', '7.1.0');
    expect(await Promise.all([hasFairLocks(), hasFairLocks()])).toEqual([false, false]);
    state.stores[1] = storeOf(2, '7.5.0');
    expect(await hasFairLocks()).toBe(false);
    expect(state.reads).toBe(1);
    await clock.runUntil(clock.sleep(60_000));
    expect(await hasFairLocks()).toBe(true);
  });

  test('is off while the versions cannot be read', async () => {
    const { state, hasFairLocks, assertSharedLocks } = clusterOf('8.5.7');
    state.isDown = true;
    expect([await hasFairLocks(), await hasFairLocks()]).toEqual([false, false]);
    expect(state.warnings).toEqual([expect.stringContaining("cannot read the stores' versions")]);
    await expect(assertSharedLocks()).rejects.toThrow('PD is down');
    state.isDown = false;
    expect(await hasFairLocks()).toBe(true);
  });

  test("is off after half of the caller's time, and rejects with its signal", async () => {
    const { state, clock, features } = clusterOf('8.5.7');
    state.readMs = 1000;
    const late = features.has('fairLocks', { deadline: clock.monotonic() + 10, signal: undefined });
    const before = clock.monotonic();
    expect(await clock.runUntil(late)).toBe(false);
    expect(clock.monotonic() - before).toBe(5);
    const signal = AbortSignal.abort(new Error('cancelled'));
    await expect(features.has('fairLocks', { deadline: Infinity, signal })).rejects.toThrow('cancelled');
  });
});

test.each([
  ['6.5.2', ['can lose atomicity']],
  ['6.6.0', ['can lose atomicity']],
  ['7.0.0', ['can lose atomicity']],
  ['nightly', ['no version number']],
  ['6.5.3', []],
  ['7.1.0', []],
])('a store of %s is logged once with %j', async (version, warnings) => {
  const { state, clock, hasFairLocks } = clusterOf(version);
  await hasFairLocks();
  await clock.runUntil(clock.sleep(60_000));
  await hasFairLocks();
  expect(state.warnings).toEqual(warnings.map((text) => expect.stringContaining(text)));
});
