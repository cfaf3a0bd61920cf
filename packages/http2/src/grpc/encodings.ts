import { gunzipSync, inflateSync } from 'node:zlib';

/** Throws a `RangeError` as soon as the output exceeds `maxOutputLength`, and an `Error` for malformed input. */
type Decompress = (message: Buffer, options: { readonly maxOutputLength: number }) => Buffer;

/** By `grpc-encoding`. gRPC's `deflate` is the zlib format (RFC 1950), not raw deflate. */
export const decompressors: ReadonlyMap<string | undefined, Decompress> = new Map([
  ['deflate', inflateSync],
  ['gzip', gunzipSync],
]);

/** The value of `grpc-accept-encoding`. */
export const acceptedEncodings: string = ['identity', ...decompressors.keys()].join(',');

export function isAcceptedEncoding(encoding: string | undefined): boolean {
  return encoding === undefined || encoding === 'identity' || decompressors.has(encoding);
}
