import { etcdserverpb as rpc } from '@tikv-client/etcd-proto';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { encodePutResponse } from './encode-header.js';

const number = fc.oneof(
  fc.bigInt({ min: 0n, max: 2n ** 64n - 1n }),
  // The values at which a varint grows by one byte.
  fc.tuple(fc.nat(9), fc.constantFrom(-1n, 0n)).map(([bytes, less]) => 2n ** BigInt(7 * bytes) + less),
);

test('a put response has the same bytes as from the generated code', () => {
  const header = fc.record({
    clusterId: number,
    memberId: number,
    revision: number.map((revision) => revision / 2n),
    raftTerm: number,
  });
  fc.assert(
    fc.property(header, (one) => {
      const generated = rpc.PutResponse.encode({ header: one, prevKv: undefined }).finish();
      expect(Buffer.from(encodePutResponse(one))).toEqual(Buffer.from(generated));
    }),
    { seed: 20261224, numRuns: 1_000 },
  );
});
