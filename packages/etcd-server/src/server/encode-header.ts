import type { etcdserverpb as rpc } from '@tikv-client/etcd-proto';

/** The maximum size of a header field: a tag and a length, then four fields of a tag and up to ten bytes each. */
export const maxHeaderBytes = 2 + 4 * 11;
/** Scratch space for splitting a bigint into 32-bit halves. Bigint arithmetic would allocate at each step. */
const halves = new DataView(new ArrayBuffer(8));

/**
 * Writes a response header at the start of `out`, and returns the end offset. It replaces the generated encoder,
 * which writes the same bytes but would take longer than all other work on a short response.
 */
export function writeHeader(header: rpc.ResponseHeader, out: Uint8Array): number {
  let at = writeBigNumber(out, 2, 0x08, header.clusterId);
  at = writeBigNumber(out, at, 0x10, header.memberId);
  at = writeBigNumber(out, at, 0x18, header.revision);
  at = writeBigNumber(out, at, 0x20, header.raftTerm);
  out[0] = 0x0a;
  out[1] = at - 2;
  return at;
}

/** Encodes a `PutResponse` without a previous value, which consists of only its header. */
export function encodePutResponse(header: rpc.ResponseHeader): Uint8Array {
  const out = Buffer.allocUnsafe(maxHeaderBytes);
  return out.subarray(0, writeHeader(header, out));
}

/** Writes a tag and the varint of a 64-bit integer, or nothing for 0. Returns the end offset. */
export function writeBigNumber(out: Uint8Array, start: number, tag: number, value: bigint): number {
  if (value === 0n) return start;
  let at = start;
  out[at++] = tag;
  halves.setBigUint64(0, value);
  let high = halves.getUint32(0);
  let low = halves.getUint32(4);
  while (high > 0) {
    out[at++] = (low & 0x7f) | 0x80;
    low = ((low >>> 7) | (high << 25)) >>> 0;
    high >>>= 7;
  }
  for (; low > 0x7f; low >>>= 7) out[at++] = (low & 0x7f) | 0x80;
  out[at++] = low;
  return at;
}
