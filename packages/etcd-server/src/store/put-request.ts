import { etcdserverpb as rpc } from '@tikv-client/etcd-proto';
import { noBytes } from '@tikv-client/wire';

// A fast path for puts, which are the most frequent command and are decoded on every member. The request is written
// directly into the command and read without the generated decoder. The bytes match the generated code's.

const keyTag = 0x0a;
const valueTag = 0x12;

/** Returns whether a put has only a key and a value. Other puts use the generated code. */
export function isPlainPut({ lease, prevKv, ignoreValue, ignoreLease }: rpc.PutRequest): boolean {
  return lease === 0n && !prevKv && !ignoreValue && !ignoreLease;
}

/** Returns the encoded size of a plain put. */
export function plainPutBytes({ key, value }: rpc.PutRequest): number {
  return fieldBytes(key.length) + fieldBytes(value.length);
}

/** Writes a plain put to `out` at `start`. `out` must be large enough. */
export function writePlainPut({ key, value }: rpc.PutRequest, out: Uint8Array, start: number): void {
  writeField(out, writeField(out, start, keyTag, key), valueTag, value);
}

/** Decodes the put that begins at `start`. Its byte fields are views of `data`. */
export function readPut(data: Uint8Array, start: number): rpc.PutRequest {
  let key: Uint8Array = noBytes;
  let value: Uint8Array = noBytes;
  let at = start;
  while (at < data.length) {
    const tag = data[at]!;
    let length = data[at + 1]!;
    let from = at + 2;
    if (length >= 0x80) {
      length = (length & 0x7f) | (data[from]! << 7);
      from += 1;
      // A length of 16 KiB or more takes more than two varint bytes, so leave it to the generated decoder.
      if (length >= 0x4000) return readAny(data, start);
    }
    at = from + length;
    // The negated comparison also catches a missing length, which gives NaN.
    if (!(at <= data.length)) return readAny(data, start);
    if (tag === keyTag) key = view(data, from, length);
    else if (tag === valueTag) value = view(data, from, length);
    else return readAny(data, start);
  }
  return { key, value, lease: 0n, prevKv: false, ignoreValue: false, ignoreLease: false };
}

function readAny(data: Uint8Array, start: number): rpc.PutRequest {
  return rpc.PutRequest.decode(data.subarray(start));
}

function view(data: Uint8Array, from: number, length: number): Buffer {
  return Buffer.from(data.buffer, data.byteOffset + from, length);
}

function fieldBytes(length: number): number {
  return length === 0 ? 0 : 1 + varintBytes(length) + length;
}

function varintBytes(value: number): number {
  let bytes = 1;
  for (let rest = value; rest > 0x7f; rest >>>= 7) bytes += 1;
  return bytes;
}

function writeField(out: Uint8Array, start: number, tag: number, bytes: Uint8Array): number {
  if (bytes.length === 0) return start;
  let at = start;
  out[at++] = tag;
  let rest = bytes.length;
  for (; rest > 0x7f; rest >>>= 7) out[at++] = (rest & 0x7f) | 0x80;
  out[at++] = rest;
  out.set(bytes, at);
  return at + bytes.length;
}
