/** CRC-32C (Castagnoli), eight bytes at a time. `crc` is the sum so far. */
export function crc32c(bytes: Uint8Array, crc = 0): number {
  let sum = ~crc;
  let at = 0;
  for (const end = bytes.length - 7; at < end; at += 8) {
    sum ^= bytes[at]! | (bytes[at + 1]! << 8) | (bytes[at + 2]! << 16) | (bytes[at + 3]! << 24);
    sum =
      tables[0x700 + (sum & 0xff)]! ^
      tables[0x600 + ((sum >>> 8) & 0xff)]! ^
      tables[0x500 + ((sum >>> 16) & 0xff)]! ^
      tables[0x400 + (sum >>> 24)]! ^
      tables[0x300 + bytes[at + 4]!]! ^
      tables[0x200 + bytes[at + 5]!]! ^
      tables[0x100 + bytes[at + 6]!]! ^
      tables[bytes[at + 7]!]!;
  }
  for (; at < bytes.length; at += 1) sum = tables[(sum ^ bytes[at]!) & 0xff]! ^ (sum >>> 8);
  return ~sum >>> 0;
}

const reversedPolynomial = 0x82f6_3b78;
const tables = makeTables();

/** Builds the slicing-by-8 tables. Table n holds the CRC of each byte followed by n zero bytes. */
function makeTables(): Int32Array {
  const made = new Int32Array(8 * 256);
  for (let byte = 0; byte < 256; byte += 1) {
    let sum = byte;
    for (let bit = 0; bit < 8; bit += 1) sum = sum & 1 ? (sum >>> 1) ^ reversedPolynomial : sum >>> 1;
    made[byte] = sum;
  }
  for (let at = 256; at < made.length; at += 1) made[at] = made[made[at - 256]! & 0xff]! ^ (made[at - 256]! >>> 8);
  return made;
}
