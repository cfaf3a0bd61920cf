import { Metadata as GrpcMetadata } from '@grpc/grpc-js';
import type { Metadata } from '@tikv-client/http2';

export function toGrpcMetadata(pairs: Metadata | undefined): GrpcMetadata {
  const metadata = new GrpcMetadata();
  if (pairs === undefined) return metadata;
  for (const [name, value] of pairs) {
    metadata.add(name, typeof value === 'string' ? value : Buffer.from(value));
  }
  return metadata;
}
