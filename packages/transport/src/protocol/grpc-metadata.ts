import type { Metadata as GrpcMetadata } from '@grpc/grpc-js';
import type { Metadata } from '@tikv-client/http2';

/** The header names that the transport reserves. They are hidden from received metadata. */
const reservedNames = new Set([
  'content-type',
  'date',
  'grpc-encoding',
  'grpc-accept-encoding',
  'grpc-status',
  'grpc-message',
]);

export function fromGrpcMetadata(metadata: GrpcMetadata): Metadata {
  const pairs: (readonly [string, string | Uint8Array])[] = [];
  for (const name of Object.keys(metadata.getMap())) {
    if (reservedNames.has(name)) continue;
    for (const value of metadata.get(name)) pairs.push([name, value]);
  }
  return pairs;
}

/** Returns a `Buffer` view of the bytes, which grpc-js requires. */
export function asBuffer(bytes: Uint8Array): Buffer {
  return bytes instanceof Buffer ? bytes : Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}
