/** Decodes a hex key, or returns Go's error text. */
export function decodeHexKey(digits: string): Uint8Array | string {
  for (const char of digits) {
    if (!/^[0-9A-Fa-f]$/.test(char)) {
      const code = (char.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0');
      return `encoding/hex: invalid byte: U+${code} '${char}'`;
    }
  }
  return digits.length % 2 === 1 ? 'encoding/hex: odd length hex string' : Uint8Array.from(Buffer.from(digits, 'hex'));
}
