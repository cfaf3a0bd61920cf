import { WireError } from '@tikv-client/wire';
import fc from 'fast-check';
import { describe, expect, it, test } from 'vitest';
import { entrySize } from './entry-size.js';
import {
  confChangeCodec,
  confChangeV2Codec,
  confStateCodec,
  entryCodec,
  hardStateCodec,
  messageCodec,
  snapshotCodec,
} from './codec.js';
import { RaftArgumentError } from '../errors.js';
import { EntryType, MessageType } from './enums.js';
import type { EntryType as AnyEntryType } from './enums.js';
import { createMessage } from './messages.js';
import type { Entry, Message, Snapshot } from './messages.js';

const hex = (bytes: Uint8Array): string => Buffer.from(bytes).toString('hex');
const u64 = fc.oneof(fc.bigInt({ min: 0n, max: 300n }), fc.bigInt({ min: 0n, max: 2n ** 64n - 1n }));
const bytes = fc.uint8Array({ maxLength: 300 });

const entry: fc.Arbitrary<Entry> = fc
  .record({ type: fc.constantFrom<AnyEntryType[]>(0, 1, 2), term: u64, index: u64, data: bytes })
  .map((each) => each);
const ids = fc.array(u64, { maxLength: 4 });
const snapshot: fc.Arbitrary<Snapshot> = fc.record({
  data: bytes,
  metadata: fc.record({
    index: u64,
    term: u64,
    confState: fc.record({
      voters: ids,
      learners: ids,
      votersOutgoing: ids,
      learnersNext: ids,
      autoLeave: fc.boolean(),
    }),
  }),
});
const message = (depth: number): fc.Arbitrary<Message> =>
  fc.record({
    type: fc.constantFrom(...Object.values(MessageType)),
    to: u64,
    from: u64,
    term: u64,
    logTerm: u64,
    index: u64,
    entries: fc.array(entry, { maxLength: 4 }),
    commit: u64,
    vote: u64,
    snapshot: fc.option(snapshot, { nil: undefined }),
    reject: fc.boolean(),
    rejectHint: u64,
    context: bytes,
    responses: depth === 0 ? fc.constant([]) : fc.array(message(depth - 1), { maxLength: 2 }),
  });

/** Normalizes byte arrays, so that a `Buffer` equals a `Uint8Array` with the same contents. */
function plain(value: unknown): unknown {
  return JSON.parse(
    JSON.stringify(value, (_, each: unknown) => {
      if (typeof each === 'bigint') return `${each}n`;
      return each instanceof Uint8Array ? hex(each) : each;
    }),
  );
}

describe('encoding round-trips', () => {
  test('messages', () => {
    fc.assert(
      fc.property(message(2), (each) => {
        expect(plain(messageCodec.decode(messageCodec.encode(each)))).toEqual(plain(each));
      }),
      { numRuns: 100 },
    );
  });

  test('entries, whose entrySize matches the encoding', () => {
    fc.assert(
      fc.property(entry, (each) => {
        const encoded = entryCodec.encode(each);
        expect(encoded.length).toBe(entrySize(each));
        expect(plain(entryCodec.decode(encoded))).toEqual(plain(each));
      }),
    );
  });
});

// The bytes that google.golang.org/protobuf writes for etcd's Raft 3.7. Every set field is written, even if zero.
test.each([
  ['entry', entryCodec.encode({ type: 0, term: 1n, index: 300n, data: Buffer.from('a') }), '100118ac02220161'],
  [
    'rejected change',
    entryCodec.encode({ type: 0, term: 1n, index: 2n, data: Buffer.alloc(0), typeIsWritten: true }),
    '080010011802',
  ],
  ['hard state', hardStateCodec.encode({ term: 5n, vote: 0n, commit: 0n }), '080510001800'],
  ['change', confChangeCodec.encode({ type: 0, nodeId: 3n }), '10001803'],
  ['changes', confChangeV2Codec.encode({ transition: 0, changes: [{ type: 1, nodeId: 3n }] }), '0800120408011003'],
  [
    'members',
    confStateCodec.encode({ voters: [1n, 2n], learners: [3n], votersOutgoing: [], learnersNext: [], autoLeave: false }),
    '0801080210032800',
  ],
])('%s', (_, encoded, expected) => {
  expect(hex(encoded)).toBe(expected);
});

it('reads packed lists of ids, which newer writers may send', () => {
  expect(confStateCodec.decode(Buffer.from('0a020102', 'hex')).voters).toEqual([1n, 2n]);
});

it('reads an entry with explicit zeros, as older members write it', () => {
  const read = entryCodec.decode(Buffer.from('080010001800', 'hex'));
  expect(read).toMatchObject({ type: EntryType.EntryNormal, term: 0n, index: 0n });
});

it('rejects truncated input and out-of-range values', () => {
  const encoded = snapshotCodec.encode({
    data: Buffer.from('state'),
    metadata: {
      index: 1n,
      term: 1n,
      confState: { voters: [1n], learners: [], votersOutgoing: [], learnersNext: [], autoLeave: false },
    },
  });
  expect(() => snapshotCodec.decode(encoded.subarray(0, -1))).toThrow(WireError);
  expect(() => messageCodec.encode(createMessage({ type: MessageType.MsgApp, to: 2n ** 64n }))).toThrow(
    RaftArgumentError,
  );
  expect(() => messageCodec.encode(createMessage({ type: MessageType.MsgApp, to: -1n }))).toThrow(RaftArgumentError);
});
