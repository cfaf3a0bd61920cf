import { etcdserverpb as rpc, mvccpb } from '@tikv-client/etcd-proto';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { StoredResponse } from '../store/apply/stored-response.js';
import { encodeResponse } from './encode-response.js';

type Operation = NonNullable<rpc.ResponseOp['response']>;
/** One response in two forms: as the store returns it, and as the generated code takes it. */
interface ResponseForms {
  readonly stored: StoredResponse;
  readonly operation: Operation;
}

const noTurn = (): Promise<void> => Promise.reject(new Error('needs no other turn'));
const number = fc.oneof(fc.nat(300), fc.constantFrom(2 ** 31, 2 ** 32, Number.MAX_SAFE_INTEGER));
const header = fc
  .record({ clusterId: fc.constantFrom(0n, 2n ** 64n - 1n), memberId: fc.constantFrom(0n, 1n), revision: number })
  .map((one) => ({ ...one, revision: BigInt(one.revision), raftTerm: one.memberId }));
// Lengths around those at which a varint grows by one byte.
const keyValue = fc
  .oneof(fc.nat(300), fc.integer({ min: 16_300, max: 16_400 }))
  .map((length) =>
    mvccpb.KeyValue.fromPartial({ key: Buffer.from('k'), value: Buffer.alloc(length, 'v'), lease: -1n }),
  );
const keyValues = fc.array(keyValue, { maxLength: 4 });

const { answer } = fc.letrec<{ answer: ResponseForms }>((tie) => ({
  answer: fc.oneof(
    { depthSize: 'small', withCrossShrink: true },
    fc
      .record({ header, kvs: keyValues, more: fc.boolean(), count: number })
      .map(({ kvs, count, ...rest }): ResponseForms => ({
        stored: { kind: 'range', response: { ...rest, records: kvs.map(recordOf), count } },
        operation: { $case: 'responseRange', responseRange: { ...rest, kvs, count: BigInt(count) } },
      })),
    fc.record({ header, prevKv: fc.option(keyValue, { nil: undefined }) }).map((response): ResponseForms => ({
      stored: { kind: 'put', response },
      operation: { $case: 'responsePut', responsePut: response },
    })),
    fc.record({ header, prevKvs: keyValues, deleted: number }).map(({ prevKvs, deleted, ...rest }): ResponseForms => ({
      stored: { kind: 'deleteRange', response: { ...rest, deleted, records: prevKvs.map(recordOf) } },
      operation: {
        $case: 'responseDeleteRange',
        responseDeleteRange: { ...rest, deleted: BigInt(deleted), prevKvs },
      },
    })),
    fc
      .record({ header, succeeded: fc.boolean(), parts: fc.array(tie('answer'), { maxLength: 3 }) })
      .map(({ parts, ...rest }): ResponseForms => ({
        stored: { kind: 'txn', response: { ...rest, responses: parts.map(({ stored }) => stored) } },
        operation: {
          $case: 'responseTxn',
          responseTxn: { ...rest, responses: parts.map(({ operation }) => ({ response: operation })) },
        },
      })),
  ),
}));

test('responses of stored records have the same bytes as from the generated code', () => {
  fc.assert(
    fc.property(answer, ({ stored, operation }) => {
      expect(Buffer.compare(encodeResponse(stored, noTurn) as Uint8Array, generated(operation))).toBe(0);
    }),
    { seed: 20261224, numRuns: 1_000 },
  );
});

test('a large response yields to the event loop, even if each part is small', async () => {
  const kvs = Array.from({ length: 4_000 }, (_, place) =>
    mvccpb.KeyValue.fromPartial({ key: Buffer.from(`${place}`) }),
  );
  const head = { clusterId: 0n, memberId: 0n, revision: 300n, raftTerm: 0n };
  const range = { header: head, more: true, count: 20_000 };
  const response = { ...range, records: kvs.map(recordOf) };
  const responses = [response, response, response].map((one): StoredResponse => ({ kind: 'range', response: one }));
  let turns = 0;
  const nextTurn = async (): Promise<void> => void (turns += 1);
  const encoded = await encodeResponse(
    { kind: 'txn', response: { header: head, succeeded: true, responses } },
    nextTurn,
  );
  expect(turns).toBe(2);
  const operation = { $case: 'responseRange', responseRange: { ...range, kvs, count: 20_000n } } as const;
  const wanted = rpc.TxnResponse.encode({
    header: head,
    succeeded: true,
    responses: [{ response: operation }, { response: operation }, { response: operation }],
  }).finish();
  expect(Buffer.compare(encoded, wanted)).toBe(0);
});

test('a response with large values yields to the event loop', async () => {
  const records = Array.from({ length: 100 }, () => new Uint8Array(256 * 1024));
  const header = { clusterId: 0n, memberId: 0n, revision: 300n, raftTerm: 0n };
  let turns = 0;
  const nextTurn = async (): Promise<void> => void (turns += 1);
  await encodeResponse({ kind: 'range', response: { header, records, more: false, count: 100 } }, nextTurn);
  expect(turns).toBe(2);
});

function recordOf(kv: mvccpb.KeyValue): Uint8Array {
  return mvccpb.KeyValue.encode(kv).finish();
}

function generated(operation: Operation): Uint8Array {
  switch (operation.$case) {
    case 'responseRange':
      return rpc.RangeResponse.encode(operation.responseRange).finish();
    case 'responsePut':
      return rpc.PutResponse.encode(operation.responsePut).finish();
    case 'responseDeleteRange':
      return rpc.DeleteRangeResponse.encode(operation.responseDeleteRange).finish();
    case 'responseTxn':
      return rpc.TxnResponse.encode(operation.responseTxn).finish();
  }
}
