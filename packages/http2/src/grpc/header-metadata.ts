import type { HeaderBlock } from '../hpack/header-block.js';
import type { HeaderPair } from '../hpack/hpack-encoder.js';
import type { Metadata } from '../protocol/metadata.js';

/** Belongs to the protocol: a handler or caller never sees it as metadata, and cannot send it. */
const ownNames: ReadonlySet<string> = new Set([
  'accept-encoding',
  'connection',
  'content-length',
  'content-type',
  'date',
  'grpc-accept-encoding',
  'grpc-encoding',
  'grpc-message',
  'grpc-status',
  'grpc-timeout',
  'keep-alive',
  'proxy-connection',
  'te',
  'transfer-encoding',
  'upgrade',
]);

/** Header fields for metadata. Throws an `Error` that names what gRPC does not let through. */
export function fieldsOfMetadata(metadata: Metadata): HeaderPair[] {
  if (!Array.isArray(metadata as unknown)) throw new Error('metadata: must be an array of [name, value] pairs');
  return metadata.map(([given, value]): HeaderPair => {
    const name = given.toLowerCase();
    if (!/^[0-9a-z_.-]+$/.test(name)) throw new Error(`metadata: ${JSON.stringify(given)} is not a valid name`);
    if (ownNames.has(name)) throw new Error(`metadata: ${name} is reserved by the protocol`);
    if (name.endsWith('-bin')) return [name, base64(value)];
    // Peers drop a field whose value begins or ends with a space, which HTTP/2 forbids and gRPC lets everybody strip.
    if (typeof value === 'string' && /^[ -~]*$/.test(value)) return [name, value.trim()];
    throw new Error(
      `metadata: the value of ${name} must be printable ASCII; use a name ending in -bin for binary values`,
    );
  });
}

/** What the other side sent as metadata, without pseudo-headers and the protocol's own. */
export function metadataOfBlock(block: HeaderBlock): Metadata {
  const metadata: (readonly [string, string | Uint8Array])[] = [];
  for (const { name, value } of block.fields) {
    if (name.startsWith(':') || ownNames.has(name)) continue;
    if (!name.endsWith('-bin')) metadata.push([name, value]);
    // Some peers join the values of one name.
    else for (const one of value.split(',')) metadata.push([name, Buffer.from(one, 'base64')]);
  }
  return metadata;
}

/** Without padding, as gRPC sends it. */
function base64(value: string | Uint8Array): string {
  const bytes = typeof value === 'string' ? Buffer.from(value) : value;
  return Buffer.from(bytes).toString('base64').replace(/=+$/, '');
}
