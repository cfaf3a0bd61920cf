import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { barrierTtl, forever, GcStates, nullKeyspaceId } from './gc-states.js';
import { KeyspaceTable } from './keyspaces.js';
import { MetaKv } from './meta-kv.js';

const nowMs = 1_000_000;

function states() {
  const keyspaces = new KeyspaceTable(0n);
  keyspaces.create('own', { gc_management_type: 'keyspace_level' }, 0n);
  keyspaces.create('shared', {}, 0n);
  return new GcStates(keyspaces, { maxBarriers: 3 });
}

describe('GcStates', () => {
  test('the txn safe point stops at barriers, and the GC safe point at the txn safe point', () => {
    const gc = states();
    gc.setBarrier(nullKeyspaceId, 'backup', 50n, 10n, nowMs);
    expect(gc.advanceTxnSafePoint(nullKeyspaceId, 80n, nowMs)).toMatchObject({
      before: 0n,
      after: 50n,
      blocker: { id: 'backup' },
    });
    expect(() => gc.advanceGcSafePoint(nullKeyspaceId, 51n)).toThrow('[PD:gc:ErrGCSafePointExceedsTxnSafePoint]');
    expect(gc.advanceGcSafePoint(nullKeyspaceId, 50n)).toEqual({ before: 0n, after: 50n });
    expect(() => gc.advanceGcSafePoint(nullKeyspaceId, 49n)).toThrow('[PD:gc:ErrDecreasingGCSafePoint]');
    expect(() => gc.advanceTxnSafePoint(nullKeyspaceId, 49n, nowMs)).toThrow('[PD:gc:ErrDecreasingTxnSafePoint]');
    expect(() => gc.setBarrier(nullKeyspaceId, 'late', 49n, 10n, nowMs)).toThrow(
      '[PD:gc:ErrGCBarrierTSBehindTxnSafePoint]',
    );
    expect(gc.deleteBarrier(nullKeyspaceId, 'backup')).toMatchObject({ ts: 50n });
    expect(gc.deleteBarrier(nullKeyspaceId, 'backup')).toBeUndefined();
    expect(gc.advanceTxnSafePoint(nullKeyspaceId, 80n, nowMs)).toMatchObject({ after: 80n, blockerDescription: '' });
  });

  test.each([
    [49n, 49n, undefined],
    [50n, 50n, undefined],
    [51n, 50n, 'backup'],
  ])(
    'with a barrier or service safe point at 50, advancing the txn safe point to %s moves it to %s',
    (target, reached, blocker) => {
      for (const protect of [
        (gc: GcStates) => gc.setBarrier(nullKeyspaceId, 'backup', 50n, 10n, nowMs),
        (gc: GcStates) => gc.setGlobalBarrier('backup', 50n, 10n, nowMs),
        (gc: GcStates) => gc.updateServiceSafePoint(nullKeyspaceId, 'backup', 50n, 10n, nowMs),
      ]) {
        const gc = states();
        protect(gc);
        const move = gc.advanceTxnSafePoint(nullKeyspaceId, target, nowMs);
        expect([move.after, move.blocker?.id]).toEqual([reached, blocker]);
        const older = states();
        protect(older);
        const minimum = older.updateServiceSafePoint(nullKeyspaceId, 'gc_worker', target, forever, nowMs);
        expect([minimum.safePoint, minimum.serviceId]).toEqual([reached, blocker ?? 'gc_worker']);
      }
    },
  );

  test('a barrier can be set at the txn safe point, not below', () => {
    const gc = states();
    gc.advanceTxnSafePoint(nullKeyspaceId, 50n, nowMs);
    expect(() => gc.setBarrier(nullKeyspaceId, 'b', 49n, 10n, nowMs)).toThrow('ErrGCBarrierTSBehindTxnSafePoint');
    for (const ts of [50n, 51n]) expect(gc.setBarrier(nullKeyspaceId, 'b', ts, 10n, nowMs).ts).toBe(ts);
    gc.deleteBarrier(nullKeyspaceId, 'b');
    // The legacy call reports no error for a value that is too low. It just does not store it.
    gc.updateServiceSafePoint(nullKeyspaceId, 's', 49n, 10n, nowMs);
    expect(gc.state(nullKeyspaceId).barriers).toEqual([]);
    gc.updateServiceSafePoint(nullKeyspaceId, 's', 50n, 10n, nowMs);
    expect(gc.state(nullKeyspaceId).barriers).toMatchObject([{ id: 's', ts: 50n }]);
  });

  test('collectBelow advances every safe point as far as its barriers allow, and never lowers one', () => {
    const gc = states();
    gc.setBarrier(1, 'backup', 30n, 10n, nowMs);
    const points = () => [gc.gcSafePoints().common, gc.gcSafePoints().keyspaces.get(1)];
    gc.collectBelow(50n, nowMs);
    expect(points()).toEqual([30n, 30n]);
    gc.collectBelow(20n, nowMs);
    expect(points()).toEqual([30n, 30n]);
    gc.deleteBarrier(1, 'backup');
    gc.collectBelow(40n, nowMs);
    expect(points()).toEqual([40n, 40n]);
  });

  test('a barrier expires after its TTL, and stays expired', () => {
    const gc = states();
    const barrier = gc.setBarrier(nullKeyspaceId, 'b', 5n, 10n, nowMs);
    expect(barrierTtl(barrier, nowMs + 2500)).toBe(7n);
    expect(gc.advanceTxnSafePoint(nullKeyspaceId, 6n, nowMs + 10_000).after).toBe(5n);
    expect(gc.advanceTxnSafePoint(nullKeyspaceId, 6n, nowMs + 10_001).after).toBe(6n);
    expect(gc.advanceTxnSafePoint(nullKeyspaceId, 7n, nowMs).after).toBe(7n);
    expect(barrierTtl(gc.setBarrier(nullKeyspaceId, 'ever', 9n, forever, nowMs), nowMs)).toBe(forever);
  });

  test.each([
    ['an empty name', () => states().setBarrier(1, '', 1n, 1n, nowMs), '[PD:common:ErrInvalidArgument]'],
    ['the reserved name', () => states().setBarrier(1, 'gc_worker', 1n, 1n, nowMs), '[PD:gc:ErrReservedGCBarrierID]'],
    ['no time to live', () => states().setBarrier(1, 'b', 1n, 0n, nowMs), '[PD:common:ErrInvalidArgument]'],
    ['an unknown keyspace', () => states().state(99), '[PD:keyspace:ErrKeyspaceNotFound]'],
    [
      'GC of a keyspace without keyspace-level GC',
      () => states().advanceGcSafePoint(2, 1n),
      '[PD:gc:ErrGCOnInvalidKeyspace]',
    ],
    [
      'gc_worker with a finite TTL',
      () => states().updateServiceSafePoint(nullKeyspaceId, 'gc_worker', 1n, 5n, nowMs),
      'must be infinity',
    ],
  ])('%s is rejected', (_, call, text) => {
    expect(call).toThrow(text);
  });

  test('the number of barriers is limited', () => {
    const gc = states();
    for (const id of ['a', 'b', 'c']) {
      gc.setBarrier(nullKeyspaceId, id, 1n, 10n, nowMs);
    }
    gc.setBarrier(nullKeyspaceId, 'a', 2n, 10n, nowMs);
    expect(() => gc.setBarrier(nullKeyspaceId, 'd', 1n, 10n, nowMs)).toThrow('no more than 3');
  });

  test('keyspaces: one has its own state, the others share the unified one, and global barriers block all', () => {
    const gc = states();
    gc.advanceTxnSafePoint(1, 30n, nowMs);
    expect(gc.state(1)).toMatchObject({ keyspaceId: 1, isKeyspaceLevel: true, txnSafePoint: 30n });
    expect(gc.state(2)).toMatchObject({ keyspaceId: nullKeyspaceId, isKeyspaceLevel: false, txnSafePoint: 0n });
    expect(() => gc.setGlobalBarrier('all', 29n, 10n, nowMs)).toThrow('[PD:gc:ErrGlobalGCBarrierTSBehindTxnSafePoint]');
    gc.setGlobalBarrier('all', 40n, 10n, nowMs);
    expect(gc.advanceTxnSafePoint(1, 99n, nowMs)).toMatchObject({ after: 40n, blocker: { id: 'all' } });
    expect(gc.advanceTxnSafePoint(nullKeyspaceId, 99n, nowMs).after).toBe(40n);
    expect(gc.states().map((one) => one.keyspaceId)).toEqual([nullKeyspaceId, 0, 1, 2]);
  });

  test('legacy calls: service safe points hold gc_worker back, and the response has the minimum', () => {
    const gc = states();
    const update = (service: string, ts: bigint, ttl: bigint) =>
      gc.updateServiceSafePoint(nullKeyspaceId, service, ts, ttl, nowMs);
    expect(update('cdc', 10n, 60n)).toMatchObject({ serviceId: 'gc_worker', safePoint: 0n });
    expect(update('gc_worker', 20n, forever)).toMatchObject({ serviceId: 'cdc', safePoint: 10n });
    expect(update('cdc', 0n, 0n)).toMatchObject({ safePoint: 10n });
    expect(update('gc_worker', 20n, forever)).toMatchObject({ serviceId: 'gc_worker', safePoint: 20n });
    // The value is too low and is ignored, which the higher safe point in the response shows.
    expect(update('cdc', 15n, 60n)).toMatchObject({ serviceId: 'gc_worker', safePoint: 20n });
    expect(gc.serviceSafePoints()).toHaveLength(1);
    expect(gc.updateGcSafePoint(nullKeyspaceId, 25n)).toBe(25n);
    expect(gc.updateGcSafePoint(nullKeyspaceId, 0n)).toBe(25n);
    expect(gc.state(nullKeyspaceId)).toMatchObject({ txnSafePoint: 25n, gcSafePoint: 25n });
  });

  test('the txn safe points are stored in etcd, where older GC workers write them and older clients read them', () => {
    const keyspaces = new KeyspaceTable(0n);
    keyspaces.create('own', { gc_management_type: 'keyspace_level' }, 0n);
    const meta = new MetaKv();
    const gc = new GcStates(keyspaces, { meta });
    const unified = Buffer.from('/tidb/store/gcworker/saved_safe_point');
    const own = Buffer.from('/keyspaces/tidb/1/tidb/store/gcworker/saved_safe_point');
    const read = (key: Buffer) => meta.range(key, new Uint8Array(0)).kvs.map((kv) => Buffer.from(kv.value).toString());
    expect([gc.state(nullKeyspaceId).txnSafePoint, read(unified)]).toEqual([0n, []]);
    gc.advanceTxnSafePoint(nullKeyspaceId, 2n ** 63n, nowMs);
    gc.advanceTxnSafePoint(1, 7n, nowMs);
    expect([read(unified), read(own)]).toEqual([['9223372036854775808'], ['7']]);
    meta.put(own, Buffer.from('9'));
    expect(gc.state(1).txnSafePoint).toBe(9n);
    expect(() => gc.advanceTxnSafePoint(1, 8n, nowMs)).toThrow('[PD:gc:ErrDecreasingTxnSafePoint]');
    meta.put(own, Buffer.from('soon'));
    expect(() => gc.state(1)).toThrow('is not a timestamp');
  });

  test('under any calls, safe points never decrease and the GC safe point never exceeds the txn safe point', () => {
    const call = fc.tuple(
      fc.constantFrom('txn', 'gc', 'legacy', 'service', 'worker', 'barrier'),
      fc.bigInt({ min: 0n, max: 30n }),
      fc.constantFrom('a', 'b'),
    );
    fc.assert(
      fc.property(fc.array(call, { maxLength: 40 }), (calls) => {
        const gc = states();
        let before = gc.state(nullKeyspaceId);
        for (const [kind, ts, id] of calls) {
          try {
            const run = {
              txn: () => gc.advanceTxnSafePoint(nullKeyspaceId, ts, nowMs),
              gc: () => gc.advanceGcSafePoint(nullKeyspaceId, ts),
              legacy: () => gc.updateGcSafePoint(nullKeyspaceId, ts),
              service: () => gc.updateServiceSafePoint(nullKeyspaceId, id, ts, ts % 2n, nowMs),
              worker: () => gc.updateServiceSafePoint(nullKeyspaceId, 'gc_worker', ts, forever, nowMs),
              barrier: () => gc.setBarrier(nullKeyspaceId, id, ts, 5n, nowMs),
            }[kind];
            run?.();
          } catch (error) {
            expect(String(error)).toContain('[PD:gc:');
          }
          const after = gc.state(nullKeyspaceId);
          expect(after.txnSafePoint).toBeGreaterThanOrEqual(before.txnSafePoint);
          expect(after.gcSafePoint).toBeGreaterThanOrEqual(before.gcSafePoint);
          expect(after.gcSafePoint).toBeLessThanOrEqual(after.txnSafePoint);
          before = after;
        }
      }),
      { seed: 20261121, numRuns: 200 },
    );
  });
});
