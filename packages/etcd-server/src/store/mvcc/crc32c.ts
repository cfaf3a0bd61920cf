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

/** Returns the CRC of two byte strings in a row, from their CRCs and the `crc32cShift` of the second one's length. */
export function concatCrc32c(first: number, second: number, shift: number): number {
  return (multiply(shift, first) ^ second) >>> 0;
}

/** Returns the factor by which `length` more bytes multiply a CRC: x to the power of their number of bits. */
export function crc32cShift(length: number): number {
  shifts ??= makeShifts();
  let shift = shifts[length & 0xff]!;
  for (let rest = length >>> 8, table = 256; rest > 0; rest >>>= 8, table += 256) {
    shift = multiply(shifts[table + (rest & 0xff)]!, shift);
  }
  return shift;
}

const reversedPolynomial = 0x82f6_3b78 | 0;
/** The polynomial 1. A CRC has the lowest power in its highest bit. */
const one = 1 << 31;
const tables = makeTables();
let shifts: Int32Array | undefined;

/** Multiplies two polynomials modulo the CRC's. */
function multiply(left: number, right: number): number {
  let product = 0;
  for (let bits = left | 0, term = right | 0; bits !== 0; bits <<= 1) {
    product ^= term & (bits >> 31);
    term = (term >>> 1) ^ (reversedPolynomial & -(term & 1));
  }
  return product;
}

/** Builds four tables. Table n holds the shift of each length `byte * 256 ** n`. */
function makeShifts(): Int32Array {
  const made = new Int32Array(4 * 256);
  for (let table = 0, step = one >>> 8; table < made.length; table += 256) {
    made[table] = one;
    for (let byte = 1; byte < 256; byte += 1) made[table + byte] = multiply(made[table + byte - 1]!, step);
    step = multiply(made[table + 255]!, step);
  }
  return made;
}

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
