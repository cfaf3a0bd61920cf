import { PdError } from '@tikv-client/errors';
import type { PdClient } from '@tikv-client/pd-client';
import { expect, test, vi } from 'vitest';
import { ProcessHold } from './process-hold.js';

const behind = new PdError({ kind: 'unknown', message: '[PD:gc:ErrGCBarrierTSBehindTxnSafePoint]' });
const unreachable = new PdError({ kind: 'unreachable', message: 'no connection' });

/** Holds the lowest possible timestamp. Setting a barrier first fails with each of `errors`. */
function renew(ownKeyspaceId: number | undefined, ...errors: Error[]) {
  const barriers: unknown[] = [];
  const pd = {
    getGcState: async (keyspaceId?: number) => ({ txnSafePoint: keyspaceId === undefined ? 5n : 9n, gcSafePoint: 7n }),
    gcBarriers: {
      async set({ timestamp }: { timestamp: bigint }, { keyspaceId }: { keyspaceId?: number }) {
        if (errors.length > 0) throw errors.shift()!;
        barriers.push([keyspaceId, timestamp]);
      },
    },
    updateServiceGcSafePoint: vi.fn<PdClient['updateServiceGcSafePoint']>(async ({ safePoint }) => safePoint + 1n),
  };
  const hold = new ProcessHold(pd as unknown as PdClient, 'process', 60_000, ownKeyspaceId);
  return { pd, barriers, outcome: hold.renew((floor) => floor, {}).catch((error: unknown) => error) };
}

test.each([
  [undefined, 7n, [[undefined, 7n]]],
  [
    3,
    9n,
    [
      [undefined, 7n],
      [3, 9n],
    ],
  ],
])('with the keyspace %s, each barrier is at the higher of its two safe points', async (keyspaceId, held, expected) => {
  const { barriers, outcome } = renew(keyspaceId);
  expect([await outcome, barriers]).toEqual([held, expected]);
});

test('only a barrier that a collector has passed is set again, and at most twice', async () => {
  const outcomes = [[behind, behind], [behind, behind, behind], [unreachable]].map(
    (errors) => renew(undefined, ...errors).outcome,
  );
  expect(await Promise.all(outcomes)).toEqual([7n, behind, unreachable]);
});

test('a service safe point that is passed three times fails', async () => {
  const { pd, outcome } = renew(undefined, new PdError({ kind: 'unimplemented', message: 'unknown method' }));
  expect(await outcome).toMatchObject({ kind: 'invalidValue' });
  expect(pd.updateServiceGcSafePoint.mock.calls.map(([{ safePoint }]) => safePoint)).toEqual([7n, 8n, 9n]);
});
