import { SimulatedClock, silentLogger } from '@tikv-client/runtime';
import { describe, expect, test } from 'vitest';
import { ClusterFeatures } from './cluster-features.js';

const limits = { deadline: Infinity, signal: undefined };

/** A cluster with one store of each version; the version also serves as the store's git hash. */
function clusterOf(...versions: string[]) {
  const clock = new SimulatedClock();
  const state = { versions, reads: 0, probes: 0, isRecent: true, isDown: false, warnings: [] as string[] };
  const features = new ClusterFeatures({
    stores: async () => {
      state.reads += 1;
      if (state.isDown) throw new Error('PD is down');
      return Promise.resolve(state.versions.map((version, i) => ({ id: BigInt(i + 1), version, gitHash: version })));
    },
    isRecentBuild: async () => {
      state.probes += 1;
      return Promise.resolve(state.isRecent);
    },
    clock,
    logger: { ...silentLogger, warn: (message) => state.warnings.push(message) },
  });
  const demandSharedLocks = async (): Promise<void> =>
    features.assertSupported('sharedLocks', 'options.shared', limits);
  return { state, clock, features, demandSharedLocks };
}

describe('shared locks', () => {
  test.each(['6.5.12', 'v7.5.4', '8.1.2', '8.5.0', '8.5.5', '9.0.0-alpha', '9.0.0-beta.1', '9.0.0-beta.2'])(
    'are rejected in a cluster of 8.5.6 with a store of %s',
    async (version) => {
      await expect(clusterOf('8.5.6', version).demandSharedLocks()).rejects.toThrow(`store 2 of version ${version}`);
    },
  );

  test.each(['8.5.6', 'v8.5.10', '8.6.0', '9.0.0-beta.3', '9.0.0', '26.3.0', '', 'nightly'])(
    'are allowed on %s without a probe',
    async (version) => {
      const { state, demandSharedLocks } = clusterOf(version);
      await demandSharedLocks();
      expect(state.probes).toBe(0);
    },
  );

  test('are allowed on 9.0.0-beta.2 only if the build is recent', async () => {
    const { state, demandSharedLocks } = clusterOf('9.0.0-beta.2', '9.0.0-beta.2');
    state.isRecent = false;
    await expect(demandSharedLocks()).rejects.toThrow('from April 2026 or later');
    state.isRecent = true;
    await demandSharedLocks();
    await demandSharedLocks();
    expect(state.probes).toBe(2);
  });

  test('are checked on every call until all stores are upgraded, and then no more', async () => {
    const { state, demandSharedLocks } = clusterOf('8.5.6', '8.1.0');
    await expect(demandSharedLocks()).rejects.toMatchObject({ code: 'INVALID_ARGUMENT', field: 'options.shared' });
    state.versions[1] = '8.5.6';
    for (let i = 0; i < 3; i += 1) await demandSharedLocks();
    expect(state.reads).toBe(2);
  });
});

describe('a feature with a fallback', () => {
  test('is looked up once a minute while it is missing, by all callers together', async () => {
    const { state, clock, features } = clusterOf('7.1.0', '7.0.0');
    const has = async (): Promise<boolean> => features.has('fairLocks', limits);
    expect(await Promise.all([has(), has()])).toEqual([false, false]);
    state.versions[1] = '7.1.0';
    expect(await has()).toBe(false);
    expect(state.reads).toBe(1);
    await clock.runUntil(clock.sleep(60_000));
    expect(await has()).toBe(true);
  });

  test('is looked up again after a failure', async () => {
    const { state, features } = clusterOf('7.1.0');
    state.isDown = true;
    await expect(features.has('fairLocks', limits)).rejects.toThrow('PD is down');
    state.isDown = false;
    expect(await features.has('fairLocks', limits)).toBe(true);
  });
});

test('an unsupported release is logged once', async () => {
  const { state, features } = clusterOf('6.5.2');
  await features.has('fairLocks', limits);
  await features.has('fairLocks', limits);
  expect(state.warnings).toEqual([expect.stringContaining('TiKV before 6.5.3 is not supported')]);
});
