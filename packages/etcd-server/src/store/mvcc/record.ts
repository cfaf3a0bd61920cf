/**
 * The fields of a record: one stored revision of one key. It is encoded as etcd's `mvccpb.KeyValue`, byte for byte, so
 * that store hashes are comparable with etcd's.
 */
export interface RecordFields {
  readonly key: Uint8Array;
  readonly created: number;
  readonly modified: number;
  readonly version: number;
  readonly value: Uint8Array;
  readonly lease: bigint;
}

/**
 * Encodes the record of a put. It avoids the slower generated encoder, because every put passes here on every member.
 */
export function encodeRecord({ key, created, modified, version, value, lease }: RecordFields): Uint8Array {
  const out = Buffer.allocUnsafe(recordBytes(key, created, modified, version, value, lease));
  let at = bytesField(out, 0, 0x0a, key);
  at = numberField(out, at, 0x10, created);
  at = numberField(out, at, 0x18, modified);
  at = numberField(out, at, 0x20, version);
  if (value.length > 0) at = bytesField(out, at, 0x2a, value);
  if (lease !== 0n) {
    out[at++] = 0x30;
    let rest = BigInt.asUintN(64, lease);
    while (rest > 0x7fn) {
      out[at++] = Number(rest & 0x7fn) | 0x80;
      rest >>= 7n;
    }
    out[at++] = Number(rest);
  }
  return out;
}

/** Encodes a delete: the key alone. */
export function encodeTombstone(key: Uint8Array): Uint8Array {
  const out = Buffer.allocUnsafe(fieldBytes(key));
  bytesField(out, 0, 0x0a, key);
  return out;
}

function recordBytes(
  key: Uint8Array,
  created: number,
  modified: number,
  version: number,
  value: Uint8Array,
  lease: bigint,
): number {
  let bytes = fieldBytes(key) + 3 + varintBytes(created) + varintBytes(modified) + varintBytes(version);
  if (value.length > 0) bytes += fieldBytes(value);
  if (lease === 0n) return bytes;
  bytes += 1;
  for (let rest = BigInt.asUintN(64, lease); rest > 0n; rest >>= 7n) bytes += 1;
  return bytes;
}

function fieldBytes(bytes: Uint8Array): number {
  return 1 + varintBytes(bytes.length) + bytes.length;
}

/** Safe integers only. */
function varintBytes(value: number): number {
  let bytes = 1;
  for (let rest = value; rest > 0x7f; rest = rest > 0x7fff_ffff ? Math.floor(rest / 0x80) : rest >>> 7) bytes += 1;
  return bytes;
}

function bytesField(out: Buffer, at: number, tag: number, bytes: Uint8Array): number {
  out[at] = tag;
  const start = varint(out, at + 1, bytes.length);
  out.set(bytes, start);
  return start + bytes.length;
}

function numberField(out: Buffer, at: number, tag: number, value: number): number {
  out[at] = tag;
  return varint(out, at + 1, value);
}

/** Safe integers only. */
function varint(out: Buffer, at: number, value: number): number {
  let rest = value;
  while (rest > 0x7fff_ffff) {
    out[at++] = (rest % 0x80) | 0x80;
    rest = Math.floor(rest / 0x80);
  }
  while (rest > 0x7f) {
    out[at++] = (rest & 0x7f) | 0x80;
    rest >>>= 7;
  }
  out[at++] = rest;
  return at;
}

/** The first two fields of a record, without decoding the rest. `created` is 0 for a delete. */
export function readRecordHead(record: Uint8Array): { readonly key: Uint8Array; readonly created: number } {
  const length = readVarint(record, 1);
  const keyEnd = length.end + length.value;
  const key = record.subarray(length.end, keyEnd);
  return { key, created: record[keyEnd] === 0x10 ? readVarint(record, keyEnd + 1).value : 0 };
}

/** Reads all fields of a record except its value, which may be large. A tombstone has only a key. */
export function readRecordFields(record: Uint8Array): Omit<RecordFields, 'value'> {
  let key = record;
  let [created, modified, version, lease] = [0, 0, 0, 0n];
  for (let at = 0; at < record.length;) {
    const tag = record[at]!;
    const start = at + 1;
    const { value, end } = readVarint(record, start);
    at = end;
    switch (tag) {
      case 0x0a:
        key = record.subarray(end, end + value);
        at += value;
        break;
      case 0x10:
        created = value;
        break;
      case 0x18:
        modified = value;
        break;
      case 0x20:
        version = value;
        break;
      case 0x2a:
        at += value;
        break;
      case 0x30:
        lease = readInt64(record, start);
        break;
      default:
        throw new Error(`a record has an unknown field ${tag >> 3}`);
    }
  }
  return { key, created, modified, version, lease };
}

/** Returns the value of a record, as a view. */
export function readRecordValue(record: Uint8Array): Uint8Array {
  for (let at = 0; at < record.length;) {
    const tag = record[at]!;
    const { value, end } = readVarint(record, at + 1);
    if (tag === 0x2a) return record.subarray(end, end + value);
    at = tag === 0x0a ? end + value : end;
  }
  return record.subarray(record.length);
}

function readVarint(bytes: Uint8Array, at: number): { readonly value: number; readonly end: number } {
  let value = 0;
  let factor = 1;
  let end = at;
  for (;;) {
    const byte = byteAt(bytes, end++);
    value += (byte & 0x7f) * factor;
    if (byte < 0x80) return { value, end };
    factor *= 0x80;
  }
}

function readInt64(bytes: Uint8Array, at: number): bigint {
  let value = 0n;
  for (let shift = 0n; ; shift += 7n) {
    const byte = byteAt(bytes, at++);
    value |= BigInt(byte & 0x7f) << shift;
    if (byte < 0x80) return BigInt.asIntN(64, value);
  }
}

/** Reads one byte. Without the bounds check, a varint in a truncated record would never end. */
function byteAt(bytes: Uint8Array, at: number): number {
  const byte = bytes[at];
  if (byte === undefined) throw new Error('a record is truncated');
  return byte;
}
