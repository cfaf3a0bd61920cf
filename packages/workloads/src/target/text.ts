/** Encodes a Latin-1 string, in which histories store keys and values, as bytes. */
export function bytesOf(text: string): Uint8Array {
  return Buffer.from(text, 'latin1');
}

/** Decodes bytes as a Latin-1 string, with one character per byte. */
export function textOf(bytes: Uint8Array): string;
/** Decodes bytes as a Latin-1 string, and passes undefined through. */
export function textOf(bytes: Uint8Array | undefined): string | undefined;
export function textOf(bytes: Uint8Array | undefined): string | undefined {
  return bytes === undefined ? undefined : Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString('latin1');
}
