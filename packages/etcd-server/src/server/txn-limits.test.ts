import { etcdserverpb as rpc } from '@tikv-client/etcd-proto';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { checkTxnRequest } from './txn-limits.js';

const name = fc.constantFrom('a', 'a\0', 'b', 'c', 'cc', 'd', 'e', 'f');
const deletion = fc.record({ key: name, end: fc.oneof(fc.constant(''), fc.constant('\0'), name) });

test('a transaction may not put a key that it also deletes', () => {
  fc.assert(
    fc.property(fc.array(deletion, { maxLength: 6 }), name, fc.boolean(), (deletions, key, isNested) => {
      const isDeleted = deletions.some(({ key: start, end }) =>
        end === '' ? key === start : key >= start && key < end,
      );
      const deletes = deletions.map(({ key: start, end }) => {
        const requestDeleteRange = rpc.DeleteRangeRequest.fromPartial({ key: bytes(start), rangeEnd: bytes(end) });
        return { request: { $case: 'requestDeleteRange', requestDeleteRange } } as const;
      });
      const requestTxn = rpc.TxnRequest.fromPartial({ success: deletes });
      const inner = isNested ? [{ request: { $case: 'requestTxn', requestTxn } } as const] : deletes;
      const put = { request: { $case: 'requestPut', requestPut: { key: bytes(key) } } } as const;
      const check = () => checkTxnRequest(rpc.TxnRequest.fromPartial({ success: [...inner, put] }), 128);
      if (isDeleted) expect(check).toThrow('duplicate key');
      else expect(check).not.toThrow();
    }),
    { seed: 20261224, numRuns: 2_000 },
  );
});

function bytes(text: string): Uint8Array {
  return Buffer.from(text);
}
