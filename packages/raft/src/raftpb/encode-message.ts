import { WireError } from '@tikv-client/wire';
import { entrySize } from './entry-size.js';
import type { Message } from './messages.js';

/** The maximum size of a tag and a varint. */
const maxFieldBytes = 11;

/**
 * Encodes a message directly into one buffer, because the general writer is too slow for this hot path. `encodePart`
 * encodes the rare nested parts: snapshots and responses.
 */
export function encodeMessage(
  message: Message,
  encodePart: (part: NonNullable<Message['snapshot']> | Message) => Uint8Array,
): Uint8Array {
  const { entries, snapshot, context, responses } = message;
  const snapshotBytes = snapshot === undefined ? undefined : encodePart(snapshot);
  const responseBytes = responses.map(encodePart);

  let maxBytes = 14 * maxFieldBytes + context.length + (snapshotBytes?.length ?? 0);
  for (const entry of entries) maxBytes += maxFieldBytes + entrySize(entry);
  for (const response of responseBytes) maxBytes += maxFieldBytes + response.length;
  const out = Buffer.allocUnsafe(maxBytes);

  let at = putNumber(out, putTag(out, 0, 0x08), message.type);
  at = putId(out, at, 0x10, message.to);
  at = putId(out, at, 0x18, message.from);
  at = putId(out, at, 0x20, message.term);
  at = putId(out, at, 0x28, message.logTerm);
  at = putId(out, at, 0x30, message.index);
  for (const entry of entries) {
    const { type, term, index, data } = entry;
    at = putNumber(out, putTag(out, at, 0x3a), entrySize(entry));
    if (type !== 0 || entry.typeIsWritten === true) at = putNumber(out, putTag(out, at, 0x08), type);
    at = putBigint(out, putTag(out, at, 0x10), term);
    at = putBigint(out, putTag(out, at, 0x18), index);
    if (data.length > 0) at = putBytes(out, at, 0x22, data);
  }
  at = putId(out, at, 0x40, message.commit);
  if (snapshotBytes !== undefined) at = putBytes(out, at, 0x4a, snapshotBytes);
  if (message.reject) at = putNumber(out, putTag(out, at, 0x50), 1);
  at = putId(out, at, 0x58, message.rejectHint);
  if (context.length > 0) at = putBytes(out, at, 0x62, context);
  at = putId(out, at, 0x68, message.vote);
  for (const response of responseBytes) at = putBytes(out, at, 0x72, response);
  return out.subarray(0, at);
}

function putTag(out: Buffer, at: number, tag: number): number {
  out[at] = tag;
  return at + 1;
}

function putNumber(out: Buffer, at: number, value: number): number {
  let rest = value;
  let next = at;
  for (; rest > 0x7fff_ffff; rest = Math.floor(rest / 0x80)) out[next++] = (rest & 0x7f) | 0x80;
  for (; rest > 0x7f; rest >>>= 7) out[next++] = (rest & 0x7f) | 0x80;
  out[next++] = rest;
  return next;
}

function putBigint(out: Buffer, at: number, value: bigint): number {
  const number = Number(value);
  if (number >= 0 && number <= Number.MAX_SAFE_INTEGER) return putNumber(out, at, number);
  if (BigInt.asUintN(64, value) !== value) throw new WireError('range', `${value} does not fit uint64`);
  // etcd's member IDs use all 64 bits. Split them into numbers, because each bigint operation allocates.
  let low = Number(value & 0xfff_ffffn);
  let next = at;
  for (; next < at + 4; low >>>= 7) out[next++] = (low & 0x7f) | 0x80;
  return putNumber(out, next, Number(value >> 28n));
}

function putId(out: Buffer, at: number, tag: number, value: bigint): number {
  return value === 0n ? at : putBigint(out, putTag(out, at, tag), value);
}

function putBytes(out: Buffer, at: number, tag: number, bytes: Uint8Array): number {
  const from = putNumber(out, putTag(out, at, tag), bytes.length);
  out.set(bytes, from);
  return from + bytes.length;
}
