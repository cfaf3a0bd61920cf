import { isUtf8 } from 'node:buffer';

const utf8 = new TextDecoder('utf-8', { ignoreBOM: true });

/**
 * Decodes UTF-8 so that different bytes never become the same string. A leading U+FEFF is kept. A byte that is not
 * valid UTF-8 becomes the lone surrogate U+DC00 + byte, which prints as U+FFFD and which the client rejects in
 * arguments. If the byte became U+FFFD, passing the string back to the client would silently address another key.
 */
export function exactText(bytes: Uint8Array): string {
  if (isUtf8(bytes)) return utf8.decode(bytes);
  const parts: string[] = [];
  let validFrom = 0;
  for (let at = 0; at < bytes.length;) {
    const lead = bytes[at] as number;
    const length = lead < 0x80 ? 1 : lead < 0xe0 ? 2 : lead < 0xf0 ? 3 : 4;
    if (length === 1 || isUtf8(bytes.subarray(at, at + length))) {
      at += length;
    } else {
      parts.push(utf8.decode(bytes.subarray(validFrom, at)) + String.fromCharCode(0xdc00 + lead));
      at += 1;
      validFrom = at;
    }
  }
  return parts.join('') + utf8.decode(bytes.subarray(validFrom));
}
