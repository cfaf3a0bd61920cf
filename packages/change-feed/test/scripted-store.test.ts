import { encodeBytes } from '@tikv-client/codec';
import { ConfigError } from '@tikv-client/errors';
import { cdcpb } from '@tikv-client/kvproto';
import { expect, test } from 'vitest';
import type { FeedScan } from '../src/index.js';
import { commit, committed, initialized } from './rows.js';
import { ScriptedStore, nextKeys } from './scripted-store.js';

test('a registration has the form that every supported store accepts', () =>
  ScriptedStore.run(async ({ requests }) => {
    const [startKey, endKey] = ['a', 'c'].map((key) => Buffer.from(encodeBytes(Buffer.from(key))));
    expect(
      requests.map((sent) => ({ ...sent, startKey: Buffer.from(sent.startKey), endKey: Buffer.from(sent.endKey) })),
    ).toEqual([
      {
        ...cdcpb.ChangeDataRequest.fromPartial({ regionId: 1n, requestId: 1n, checkpointTs: 10n }),
        header: { clusterId: 7n, ticdcVersion: '6.5.0' },
        regionEpoch: { version: 4n, confVer: 5n },
        startKey,
        endKey,
      },
    ]);
  }));

test.each<[string, number, (store: ScriptedStore) => void]>([
  ['unmatchedCommit', 0, (store) => store.rows(commit('b', 21, 22, ''))],
  ['duplicateRequest', 0, (store) => store.event({ $case: 'error', error: { duplicateRequest: {} } })],
  ['streamEnded', 0, (store) => store.send(Uint8Array.of(0x0a, 0x7f))],
  ['congested', 500, (store) => store.event({ $case: 'error', error: { congested: {} } })],
  ['silence', 20_000, () => {}],
])('after %s, the feed registers again from its resolved timestamp', (reason, minWaitMs, misbehave) =>
  ScriptedStore.run(async (store, feed) => {
    store.resolve(20n);
    store.rows(committed('a', 21, 22, 'v'));
    const start = store.clock.monotonic();
    misbehave(store);
    await store.registered(2);
    expect(store.clock.monotonic() - start).toBeGreaterThanOrEqual(minWaitMs);
    expect([store.retries, store.dialled.length, store.requests[1]?.checkpointTs]).toEqual([[reason], 2, 20n]);
    store.event({ $case: 'entries', entries: { entries: [committed('a-stale', 21, 22, 'v')] } }, 1n);
    store.rows(committed('a', 21, 22, 'v'), committed('b', 21, 22, 'v'), initialized);
    store.resolve(30n);
    expect(await nextKeys(feed)).toEqual(['a', 'b']);
  }),
);

test('a scan that never ends is requested again', () =>
  ScriptedStore.run(async (store) => {
    store.event({ $case: 'error', error: { regionNotFound: {} } });
    await store.registered(3);
    expect([store.retries, store.clock.monotonic() >= 300_000]).toEqual([['regionNotFound', 'silence'], true]);
  }));

test.each([
  [20n, undefined],
  [21n, 'TXN_ABORTED_BY_GC'],
])(
  'a scan from timestamp 20 fails only if the safe point passes it meanwhile (safe point: %d, error code: %s)',
  (safePoint, code) =>
    ScriptedStore.run(async (store, feed) => {
      store.resolve(20n);
      store.event({ $case: 'error', error: { notLeader: {} } });
      await store.registered(2);
      store.safePoint = safePoint;
      store.rows(committed('a', 21, 22, 'v'), initialized);
      store.resolve(30n);
      expect(await nextKeys(feed).catch((error: unknown) => error)).toMatchObject(
        code === undefined ? ['a'] : { code },
      );
    }),
);

test.each<[string, (store: ScriptedStore) => void]>([
  ['SERVER', (store) => store.rows(committed('a', 11, 20, 'v'))],
  ['CLUSTER_MISMATCH', (store) => store.event({ $case: 'error', error: { clusterIdMismatch: {} } })],
])('a store can end the feed with %s', (code, misbehave) =>
  ScriptedStore.run(async (store, feed) => {
    store.resolve(20n);
    misbehave(store);
    await expect(nextKeys(feed)).rejects.toMatchObject({ code });
  }),
);

test('after a late change, a consumer invalidates its position at once, and then copies again', () =>
  ScriptedStore.run(async (store, feed, source) => {
    await feed.close();
    const calls: string[] = [];
    const done = new Error('cleared');
    const scan: FeedScan = () => expect.unreachable();
    const outcome = source
      .follow(
        { start: Buffer.from('a'), end: Buffer.from('c'), scan },
        {
          after: feed.position,
          clear: (reason) => calls.push(reason) > 0 && Promise.reject(done),
          apply: () => calls.push('apply'),
          save: (position) => calls.push(position.includes('copying') ? 'invalid' : 'valid'),
        },
      )
      .catch((error: unknown) => error);
    await store.registered(2);
    store.rows(initialized);
    store.resolve(20n);
    await store.clock.sleep(100);
    store.rows(committed('a', 11, 20, 'v'));
    await store.registered(3);
    expect(calls).toEqual(['valid', 'invalid']);
    store.rows(initialized);
    expect([await outcome, calls.at(-1)]).toEqual([done, 'lateChange']);
  }));

test.each<[string, string, (store: ScriptedStore) => void]>([
  ['silence', 'follower:1', () => {}],
  ['a broken stream', 'follower:1', (store) => store.send(Uint8Array.of(0x0a, 0x7f))],
  ['a commit without its value', 'leader:1', (store) => store.rows(commit('b', 21, 22, ''))],
])('after %s, the feed connects to %s', (_fault, address, misbehave) =>
  ScriptedStore.run(async (store) => {
    misbehave(store);
    await store.registered(2);
    expect(store.dialled).toEqual(['leader:1', address]);
  }),
);

test('a congested store causes no region lookup', () =>
  ScriptedStore.run(async (store) => {
    store.event({ $case: 'error', error: { congested: {} } });
    await store.registered(2);
    expect(store.regionLookups).toBe(1);
  }));

test('an event of a region without a registration is ignored', () =>
  ScriptedStore.run(async (store, feed) => {
    store.message({ events: [{ regionId: 99n, requestId: 1n, event: { $case: 'error', error: { notLeader: {} } } }] });
    store.rows(committed('a', 21, 22, 'v'));
    store.resolve(30n);
    expect(await nextKeys(feed)).toEqual(['a']);
  }));

test('a lookup that no retry can fix ends the feed', () =>
  ScriptedStore.run(async (store, feed) => {
    store.unsupported = new ConfigError('apiVersion', 'does not match the cluster');
    store.event({ $case: 'error', error: { regionNotFound: {} } });
    await expect(nextKeys(feed)).rejects.toBe(store.unsupported);
  }));

test('a start below the safe point is rejected before any store scans', () =>
  ScriptedStore.run(async (store, feed, source) => {
    store.safePoint = 6n;
    const starting = source.watch({ start: Buffer.from('a'), end: Buffer.from('c') }, { after: 5n });
    await expect(starting).rejects.toMatchObject({ code: 'TXN_ABORTED_BY_GC' });
    expect([store.requests.length, source.debugSnapshot()]).toEqual([1, [feed.debugSnapshot()]]);
  }));

test('the time limit of a scan counts from its own request', () =>
  ScriptedStore.run(async (store) => {
    for (let ts = 11n; ts < 40n; ts += 1n) await store.clock.sleep(10_000).then(() => store.resolve(ts));
    store.event({ $case: 'error', error: { regionNotFound: {} } });
    await store.clock.sleep(60_000);
    expect(store.retries).toEqual(['regionNotFound']);
  }));

test.each([
  ['regionNotFound', [0, 0, 1]],
  ['congested', [0, 0, 0]],
])("repeated %s gives %j warnings about keys that begin with 'r'", (reason, expected) =>
  ScriptedStore.run(async (store) => {
    const counts = [];
    for (const registration of [2, 3, 4]) {
      store.event({ $case: 'error', error: { [reason]: {} } });
      counts.push(store.warnings.filter((warning) => warning.includes("begin with 'r'")).length);
      await store.registered(registration);
      store.rows(initialized);
    }
    expect(counts).toEqual(expected);
  }),
);

test('old values count against the buffer, and a full buffer closes the stream at once', () =>
  ScriptedStore.run(
    async (store, feed) => {
      store.rows(committed('a', 11, 12, 'v', 'o'.repeat(40_000)));
      store.resolve(21n);
      store.rows(committed('b', 21, 22, 'v', 'o'.repeat(40_000)));
      expect(feed.debugSnapshot()).toMatchObject({ paused: true, streams: 0 });
    },
    { bufferBytes: 65_536 },
  ));

test('a scan is checked against the safe point even if the first lookup fails', () =>
  ScriptedStore.run(async (store, feed) => {
    store.event({ $case: 'error', error: { notLeader: {} } });
    await store.registered(2);
    store.safePoint = 11n;
    store.safePointErrors.push(new Error('PD is down'));
    store.rows(committed('a', 21, 22, 'v'), initialized);
    store.resolve(30n);
    await expect(nextKeys(feed)).rejects.toMatchObject({ code: 'TXN_ABORTED_BY_GC' });
  }));
