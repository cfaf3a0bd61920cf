import { PdError } from '@tikv-client/errors';
import { pdpb } from '@tikv-client/kvproto';
import type { Keyspace } from '@tikv-client/pd-client';
import { expect, test } from 'vitest';
import { protectHistory } from './history-protection.js';
import type { HistoryPd } from './history-protection.js';

const keyspace = { id: 1, config: new Map([['gc_management_type', 'keyspace_level']]) } as unknown as Keyspace;

test.each([
  ['unimplemented', 'unknown method', 0n, 'protected'],
  ['unreachable', 'no connection', 0n, 'PdError'],
  ['unknown', '[PD:gc:ErrGCBarrierTSBehindTxnSafePoint]', 11n, 'TxnAbortedByGcError'],
] as const)("a keyspace's barrier fails as %s: %s", async (kind, message, laterSafePoint, outcome) => {
  let txnSafePoint = 0n;
  const set = (): Promise<never> => {
    txnSafePoint = laterSafePoint;
    return Promise.reject(new PdError({ kind, message }));
  };
  const pd: HistoryPd = {
    gcBarriers: { set } as unknown as HistoryPd['gcBarriers'],
    updateServiceGcSafePoint: async () => 0n,
    getGcSafePoint: async () => 0n,
    getGcState: async () => pdpb.GCState.fromPartial({ txnSafePoint }),
  };
  const protecting = protectHistory(pd, keyspace, { id: 'export', timestamp: 10n, ttlSeconds: 60n }, {});
  expect(
    await protecting.then(
      () => 'protected',
      ({ name }: Error) => name,
    ),
  ).toBe(outcome);
});
