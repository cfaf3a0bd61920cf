const maxShownBytes = 200;

/** Formats a key for a message: text as a string, and other bytes in hexadecimal. `...` marks a key that is cut short. */
export function quoted(key: Uint8Array): string {
  const bytes = Buffer.from(key.subarray(0, maxShownBytes));
  const text = bytes.toString();
  const shown = Buffer.from(text).equals(bytes) ? JSON.stringify(text) : `0x${bytes.toString('hex')}`;
  return key.length > maxShownBytes ? `${shown}...` : shown;
}
