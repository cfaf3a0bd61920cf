import { etcdserverpb as rpc } from '@tikv-client/etcd-proto';
import { WireError } from '@tikv-client/wire';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { anonymous } from './auth/auth-table.js';
import { decodeCommand, encodeCommand } from './command.js';

/** The size of the header of an anonymous command. */
const headBytes = 12;

const bytes = fc.oneof(
  fc.uint8Array({ maxLength: 20 }),
  // Lengths around the varint boundaries of two and three bytes.
  fc.constantFrom(127, 128, 255, 16_383, 16_384, 20_000).map((length) => new Uint8Array(length).fill(7)),
);
const flag = fc.oneof({ weight: 4, arbitrary: fc.constant(false) }, fc.boolean());
const put = fc.record({
  key: bytes,
  value: bytes,
  lease: fc.oneof({ weight: 2, arbitrary: fc.constant(0n) }, fc.bigInt({ min: -(2n ** 63n), max: 2n ** 63n - 1n })),
  prevKv: flag,
  ignoreValue: flag,
  ignoreLease: flag,
});
const caller = fc.oneof(fc.constant(anonymous), fc.record({ user: fc.string(), authRevision: fc.maxSafeNat() }));

test('a put is encoded and decoded as by the generated code', () => {
  fc.assert(
    fc.property(put, caller, (request, user) => {
      const command = encodeCommand({ kind: 'put', request, caller: user });
      const generated = Buffer.from(rpc.PutRequest.encode(request).finish());
      expect(Buffer.compare(command.subarray(command.length - generated.length), generated)).toBe(0);
      const read = decodeCommand(command);
      expect(read.caller).toEqual(user);
      expect(generated.equals(rpc.PutRequest.encode(read.request as rpc.PutRequest).finish())).toBe(true);
    }),
    { seed: 20261224, numRuns: 500 },
  );
});

test('a truncated put is rejected, unless it ends at a field boundary', () => {
  const request = rpc.PutRequest.fromPartial({ key: Buffer.from('key'), value: new Uint8Array(200) });
  const command = encodeCommand({ kind: 'put', request, caller: anonymous });
  const afterKey = headBytes + 5;
  for (let end = headBytes; end < command.length; end += 1) {
    const read = (): unknown => decodeCommand(command.subarray(0, end));
    if (end === headBytes || end === afterKey) expect(read).not.toThrow();
    else expect(read, `cut at ${end}`).toThrow(WireError);
  }
});
