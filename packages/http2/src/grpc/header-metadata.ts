import type { HeaderBlock } from '../hpack/header-block.js';
import type { HeaderPair } from '../hpack/hpack-encoder.js';
import type { Metadata } from '../protocol/metadata.js';

/**
 * The header names that the protocol reserves. They are hidden from received metadata, and cannot be sent as metadata.
 */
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

/** Converts metadata to header fields. Throws an `Error` that names an entry that gRPC does not allow. */
export function fieldsOfMetadata(metadata: Metadata): HeaderPair[] {
  if (!Array.isArray(metadata as unknown)) throw new Error('metadata: must be an array of [name, value] pairs');
  return metadata.map(([given, value]): HeaderPair => {
    const name = given.toLowerCase();
    if (!/^[0-9a-z_.-]+$/.test(name)) throw new Error(`metadata: ${JSON.stringify(given)} is not a valid name`);
    if (ownNames.has(name)) throw new Error(`metadata: ${name} is reserved by the protocol`);
    if (name.endsWith('-bin')) return [name, base64(value)];
    // HTTP/2 forbids leading and trailing spaces, and peers drop such fields. gRPC allows stripping them.
    if (typeof value === 'string' && /^[ -~]*$/.test(value)) return [name, value.trim()];
    throw new Error(
      `metadata: the value of ${name} must be printable ASCII; use a name ending in -bin for binary values`,
    );
  });
}

/** Returns the metadata in a header block, without pseudo-headers and reserved fields. */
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

/** Encodes base64 without padding, as gRPC sends it. */
function base64(value: string | Uint8Array): string {
  const bytes = typeof value === 'string' ? Buffer.from(value) : value;
  return Buffer.from(bytes).toString('base64').replace(/=+$/, '');
}
