import { describe, expect, test } from 'vitest';
import { failure, put, text, values, withTxn } from '../txn/txn-setup.js';
import type { Started, TxnSetup } from '../txn/txn-setup.js';

/** The RPCs that PD has added since 6.5. */
const learned = [
  '/pdpb.PD/AdvanceGCSafePoint',
  '/pdpb.PD/AdvanceTxnSafePoint',
  '/pdpb.PD/BatchScanRegions',
  '/pdpb.PD/GetAllKeyspacesGCStates',
  '/pdpb.PD/GetClusterInfo',
  '/pdpb.PD/GetGCState',
  '/pdpb.PD/GetMinTS',
  '/pdpb.PD/QueryRegion',
  '/pdpb.PD/SetGCBarrier',
];

/** Connects a client to a PD that does not implement those RPCs. */
async function connectToOlder({ setup, cluster }: Pick<Started, 'setup' | 'cluster'>): ReturnType<TxnSetup['connect']> {
  for (const method of learned) cluster.addFault({ method, on: 'request', action: 'error', code: 12 });
  return setup.connect('of an older PD');
}

describe('with a PD of version 6.5', () => {
  test('transactions, historical reads, timestamps and regions work as with a current PD', async () =>
    withTxn(async (started) => {
      const client = await connectToOlder(started);
      await put(client, { a: '1', b: '1', c: '1' });
      const past = await client.snapshot();
      await client.runTransaction(
        async (txn) => {
          const [a, b] = await txn.batchGetForUpdate(['a', 'b']);
          txn.put('c', `${text(a)}${text(b)}`);
        },
        { mode: 'pessimistic' },
      );
      expect(await values(client, 'a', 'b', 'c')).toEqual(['1', '1', '11']);
      expect(text(await past.get('c'))).toBe('1');
      expect((await past.scan({ start: 'a', end: 'z' })).map(({ key }) => text(key))).toEqual(['a', 'b', 'c']);
      expect(await client.pd.getMinTimestamp()).toBeGreaterThan(past.timestamp);
      await client.admin.splitRegions(['b5'], { scatter: 'all' });
      expect(await client.admin.regions({ start: 'b', end: 'c' })).toHaveLength(2);
    }));

  test('garbage is collected as far as every service allows, and older versions can then not be read', async () =>
    withTxn(async (started) => {
      const client = await connectToOlder(started);
      await put(client, { a: 'first' });
      const first = await client.snapshot();
      await put(client, { a: 'second' });
      const second = await client.snapshot();
      await put(client, { a: 'third' });
      await client.pd.updateServiceGcSafePoint({ serviceId: 'backup', safePoint: second.timestamp, ttlSeconds: 60n });

      const collect = async () => client.txn.collectGarbage(client.pd, await client.pd.getTimestamp());
      expect((await collect()).safePoint).toBe(second.timestamp);
      await client.admin.compact();
      await started.setup.sleep(100_000);
      expect(await failure(first.get('a'))).toMatchObject({ code: 'TXN_ABORTED_BY_GC' });
      expect(text(await second.get('a'))).toBe('second');

      // The backup never removed its service safe point, but the TTL has expired by now.
      expect((await collect()).safePoint).toBeGreaterThan(second.timestamp);
      expect(await values(client, 'a')).toEqual(['third']);
    }));
});
