import { DecodeError } from './decode-error.js';
import { EncodeError } from './encode-error.js';

/**
 * Whether a string has no lone surrogate, such as half of an emoji. UTF-8 cannot represent one. Node's encoders replace it with U+FFFD,
 * so different strings would become the same bytes.
 */
export function isWellFormed(text: string): boolean {
  // Node 20 has this method, but the ES2023 types do not.
  return (text as string & { isWellFormed(): boolean }).isWellFormed();
}

/** Returns `text` if UTF-8 can represent it. Otherwise throws an `EncodeError` that names `field`. */
export function wellFormed(text: string, field: string): string {
  if (isWellFormed(text)) return text;
  throw new EncodeError(field, 'well-formed Unicode', 'a lone surrogate');
}

const utf8 = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

/** Decodes UTF-8, and keeps a leading U+FEFF. Throws `DecodeError`. */
export function decodeText(bytes: Uint8Array): string {
  try {
    return utf8.decode(bytes);
  } catch {
    throw new DecodeError('the bytes are not valid UTF-8');
  }
}
