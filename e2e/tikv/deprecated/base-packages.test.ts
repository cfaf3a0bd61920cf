import { DecodeError } from '@tikv-client/codec';
import { createMemoryEngine } from '@tikv-client/engine';
import { commands, emptyCommand, kvrpcpb, metapb } from '@tikv-client/kvproto';
import { oldestLockTs, prewrite } from '@tikv-client/percolator';
import { Region, ReplicaSelector, Store } from '@tikv-client/region-cache';
import { SeededRandom } from '@tikv-client/runtime';
import { shrinkSchedule, Trace } from '@tikv-client/simulator';
import { AbortError, KeyExistsError, TxnAbortedError } from 'tikv-client';
import type { RawRange, TikvErrorCode, TxnRange } from 'tikv-client';
import { describe, expect, expectTypeOf, test } from 'vitest';

test('AbortError is TxnAbortedError, and KEY_ABORT is only a type', () => {
  const error: AbortError = new TxnAbortedError('why');
  expect(error).toBeInstanceOf(AbortError);
  expect(new KeyExistsError({ key: Uint8Array.of(1) })).not.toBeInstanceOf(AbortError);
  expect(new AbortError('why').code).toBe('KEY_TXN_ABORTED');
  expectTypeOf<'KEY_ABORT'>().toExtend<TikvErrorCode>();
});

test('the mode property of every command equals its access property', () => {
  for (const { mode, access } of [...Object.values(commands), emptyCommand]) expect(mode).toBe(access);
  expectTypeOf(commands.RawPut.mode).toEqualTypeOf<'read' | 'write'>();
});

test('start and end can be read from a range without narrowing it', () => {
  const boundsOf = (range: RawRange | TxnRange): unknown[] => [range.start, range.end];
  expect(boundsOf({ start: 'a', end: 'b' })).toEqual(['a', 'b']);
});

test('a DecodeError needs no message', () => {
  expect(new DecodeError()).toMatchObject({ code: 'DECODE', message: '' });
});

test('oldestLockTs returns the oldest lock below the bound, or the bound', () => {
  const engine = createMemoryEngine({ families: ['default', 'lock', 'write'] });
  for (const startVersion of [30n, 20n]) {
    const key = Buffer.from(`k${startVersion}`);
    const mutations = [{ op: kvrpcpb.Op.Put, key, value: key }];
    const request = kvrpcpb.PrewriteRequest.fromPartial({ mutations, primaryLock: key, startVersion, lockTtl: 1n });
    engine.write(prewrite({ reader: engine }, request, { maxTs: 0n }).batch);
  }
  expect([oldestLockTs(engine, {}, 50n), oldestLockTs(engine, {}, 7n)]).toEqual([20n, 7n]);
});

test('shrinkSchedule keeps only the actions that a failure needs', async () => {
  const schedule = [1, 2, 3, 4, 5, 6].map((action) => ({ atMs: action, action }));
  const part = await shrinkSchedule(
    schedule,
    async (tried) => tried.filter(({ action }) => action % 3 === 0).length > 1,
  );
  expect(part.map(({ action }) => action)).toEqual([3, 6]);
});

test('a Trace takes the number of lines to keep', () => {
  const trace = new Trace(2);
  for (const time of [1, 2, 3]) trace.add(time, 'event');
  expect(trace.tail()).toEqual(['2.000 event', '3.000 event']);
});

describe('region cache', () => {
  const peers = [1n, 2n, 3n].map((storeId) => metapb.Peer.fromPartial({ id: storeId + 10n, storeId }));
  const meta = metapb.Region.fromPartial({
    id: 7n,
    startKey: Uint8Array.of(1),
    endKey: Uint8Array.of(2),
    regionEpoch: { confVer: 3n, version: 4n },
    peers,
  });
  const newRegion = (): Region => {
    const replicas = peers.map((peer) => ({ peer, store: new Store(peer.storeId), storeEpoch: 0 }));
    return new Region({ meta, replicas, leader: 0, buckets: undefined });
  };

  test('a region has its meta', () => {
    expect(newRegion().meta).toEqual(meta);
  });

  test('a store can be marked slow, and bury() needs no time argument', () => {
    const store = new Store(1n);
    store.slow = true;
    expect(store.health.isSlow).toBe(true);
    store.slow = false;
    expect(store.health.isSlow).toBe(false);
    store.bury();
    expect(store).toMatchObject({ state: 'tombstone', buriedAt: Infinity });
  });

  test('a selector reports repeated errors and busy responses', () => {
    const selector = new ReplicaSelector(newRegion(), { read: false }, new SeededRandom(1));
    expect([selector.noteError(0, 'staleCommand'), selector.noteError(0, 'staleCommand')]).toEqual([false, true]);
    expect([selector.noteLeaderBusy(0), selector.noteLeaderBusy(0)]).toEqual([false, true]);
  });

  test('a time passed to canFastRetry is not treated as an estimate', () => {
    const selector = new ReplicaSelector(newRegion(), { read: true, busyThresholdMs: 10 }, new SeededRandom(1));
    expect([selector.canFastRetry(0, 1234), selector.canFastRetry(0, true)]).toEqual([false, true]);
  });

  test('restrictToLeader sends a follower read to the leader', () => {
    const selector = new ReplicaSelector(newRegion(), { read: true, replicaRead: 'follower' }, new SeededRandom(1));
    selector.restrictToLeader(false);
    expect(selector.next(0)?.index).toBe(0);
  });
});
