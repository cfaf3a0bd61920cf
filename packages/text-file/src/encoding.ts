export type Encoding = 'utf-8' | 'utf-16le' | 'utf-16be' | 'utf-32';

/** How many bytes at the start of a file `detectEncoding` reads. */
export const detectionBytes = 1024;

const byteOrderMarks: readonly (readonly [Encoding, readonly number[]])[] = [
  ['utf-32', [0xff, 0xfe, 0, 0]],
  ['utf-32', [0, 0, 0xfe, 0xff]],
  ['utf-16le', [0xff, 0xfe]],
  ['utf-16be', [0xfe, 0xff]],
];

/** Detects UTF-16 and UTF-32 by the byte order mark or, without one, by the zero bytes of ASCII characters. */
export function detectEncoding(bytes: Uint8Array): Encoding {
  const marked = byteOrderMarks.find(([, mark]) => mark.every((byte, at) => bytes[at] === byte));
  if (marked !== undefined) return marked[0];
  const head = bytes.subarray(0, detectionBytes);
  const zerosAt = (parity: number): number => head.filter((byte, at) => byte === 0 && at % 2 === parity).length;
  const [even, odd] = [zerosAt(0), zerosAt(1)];
  if (odd > head.length / 4 && even * 8 <= odd) return 'utf-16le';
  return even > head.length / 4 && odd * 8 <= even ? 'utf-16be' : 'utf-8';
}

/** The text before the first byte sequence that is invalid in this encoding. */
export function validPrefix(bytes: Uint8Array, encoding: Encoding): string {
  // Streaming mode accepts a character that the end of the input cuts in two.
  const decode = (length: number): string =>
    new TextDecoder(encoding, { fatal: true }).decode(bytes.subarray(0, length), { stream: true });
  let [valid, invalid] = [0, bytes.length + 1];
  while (invalid - valid > 1) {
    const middle = (valid + invalid) >>> 1;
    try {
      decode(middle);
      valid = middle;
    } catch {
      invalid = middle;
    }
  }
  return decode(valid);
}

export const encodingProblems: Readonly<Record<Encoding, string>> = {
  'utf-8': 'invalid UTF-8. The file is probably in a legacy encoding such as Windows-1252; save it as UTF-8',
  'utf-16le': 'invalid UTF-16; save the file as UTF-8',
  'utf-16be': 'invalid UTF-16; save the file as UTF-8',
  'utf-32': 'UTF-32 is not supported; save the file as UTF-8',
};
