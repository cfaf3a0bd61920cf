import { keyFromString, keyToString } from '@tikv-client/etcd-server/internal/state';
import type { KeyString } from '@tikv-client/etcd-server/internal/state';
import type { Member } from '@tikv-client/replication';
import { BinaryReader, BinaryWriter, noBytes } from '@tikv-client/wire';
import { decodeHead, encodeHead } from '../format/head.js';
import { decodeLogRow, encodeLogRow } from '../format/log-row.js';
import type { BatchChanges } from '../read/recent-batches.js';
import type { SmallRows } from '../state/small-tables.js';
import type { Update } from '../store/update.js';

/**
 * The gRPC path of the one stream between a front end and the sequencer. The sequencer sends the state update of a
 * batch before the batch's responses, so a front end's reads include a write by the time it responds to its client. The
 * path carries the protocol's version.
 */
export const followPath = '/etcdtikv.v1.Sequencer/Follow';

/** The gRPC path of the unary call with which a front end checks that a sequencer serves the same store. */
export const challengePath = '/etcdtikv.v1.Sequencer/Challenge';

/** The largest message on the stream, in bytes. */
export const maxMessageBytes = 256 * 1024 * 1024;

export const frameKinds = {
  // To the sequencer.
  hello: 1,
  propose: 2,
  confirm: 3,
  leaseRequest: 4,
  alive: 5,
  // From the sequencer.
  update: 16,
  members: 17,
  /** Its payload is the byte 1 while the sequencer's writes are failing. */
  ping: 18,
  response: 19,
  error: 20,
} as const;

/** A message. A receiver ignores kinds that it does not know. */
export interface Frame {
  readonly kind: number;
  /** Matches a response to its request. */
  readonly id: number;
  /** The time left until a proposal's deadline, in milliseconds. 0 in other frames. */
  readonly timeoutMs: number;
  readonly payload: Uint8Array;
}

const frameHeaderBytes = 9;

export function encodeFrame(kind: number, payload: Uint8Array = noBytes, id = 0, timeoutMs = 0): Uint8Array {
  const bytes = Buffer.allocUnsafe(frameHeaderBytes + payload.length);
  bytes[0] = kind;
  bytes.writeUInt32BE(id, 1);
  bytes.writeUInt32BE(timeoutMs, 5);
  bytes.set(payload, frameHeaderBytes);
  return bytes;
}

/** Decodes a message into a copy, because a view would keep a whole network buffer alive. */
export function decodeFrame(message: Uint8Array): Frame {
  const bytes = Buffer.from(message);
  const payload = bytes.subarray(frameHeaderBytes);
  return { kind: bytes.readUInt8(0), id: bytes.readUInt32BE(1), timeoutMs: bytes.readUInt32BE(5), payload };
}

/** The first message to a sequencer. */
export interface Hello {
  readonly member: Member;
  /** The secret in the store's owner row. */
  readonly secret: Uint8Array;
}

export function encodeHello({ member, secret }: Hello): Uint8Array {
  return new BinaryWriter()
    .bytes(secret)
    .bytes(encodeMembers([member]))
    .finish();
}

export function decodeHello(bytes: Uint8Array): Hello {
  const reader = new BinaryReader(bytes);
  return { secret: reader.bytes(), member: decodeMembers(reader.bytes())[0]! };
}

/** The request of the challenge RPC. */
export interface Challenge {
  /** The secret in the store's owner row. */
  readonly secret: Uint8Array;
  /** The name of the row to find. Empty if the caller only checks that it reaches the sequencer. */
  readonly name: Uint8Array;
}

export function encodeChallenge({ secret, name }: Challenge): Uint8Array {
  return new BinaryWriter().bytes(secret).bytes(name).finish();
}

export function decodeChallenge(bytes: Uint8Array): Challenge {
  const reader = new BinaryReader(bytes);
  return { secret: reader.bytes(), name: reader.bytes() };
}

export function encodeMembers(members: readonly Member[]): Uint8Array {
  return Buffer.from(JSON.stringify(members.map((member) => ({ ...member, id: String(member.id) }))));
}

export function decodeMembers(bytes: Uint8Array): Member[] {
  const members = JSON.parse(Buffer.from(bytes).toString()) as (Omit<Member, 'id'> & { readonly id: string })[];
  return members.map((member) => ({ ...member, id: BigInt(member.id) }));
}

export function encodeUpdate({ position, batch, tables }: Update): Uint8Array {
  const writer = new BinaryWriter()
    .bytes(encodeHead(position))
    .fixed64(position.readTs)
    .bool(batch !== undefined);
  if (batch !== undefined) {
    writer.bytes(encodeLogRow(batch));
    for (const record of batch.previous) writer.bytes(record ?? noBytes);
  }
  writer.bool(tables !== undefined);
  if (tables !== undefined) {
    writer.uint32(tables.size);
    for (const [name, value] of tables) writer.bytes(keyFromString(name)).bytes(value);
  }
  return writer.finish();
}

export function decodeUpdate(bytes: Uint8Array): Update {
  const reader = new BinaryReader(bytes);
  const position = { ...decodeHead(reader.bytes()), readTs: reader.fixed64() };
  const batch = reader.bool() ? decodeBatch(reader) : undefined;
  return { position, batch, tables: reader.bool() ? decodeTables(reader) : undefined };
}

function decodeBatch(reader: BinaryReader): BatchChanges {
  // Copy the row: watchers may hold the changes for longer than the previous records, and a view would retain the whole
  // message.
  const row = decodeLogRow(Buffer.from(reader.bytes()));
  const previous = row.changes.map(() => {
    const record = reader.bytes();
    return record.length === 0 ? undefined : record;
  });
  return { ...row, previous };
}

function decodeTables(reader: BinaryReader): SmallRows {
  const rows = new Map<KeyString, Uint8Array>();
  for (let left = reader.uint32(); left > 0; left -= 1) {
    rows.set(keyToString(reader.bytes()), Uint8Array.from(reader.bytes()));
  }
  return rows;
}
