import { expect, test } from 'vitest';
import { concatCrc32c, crc32c, crc32cShift } from './crc32c.js';

test.each([0, 1, 255, 256, 65_535, 65_536, 2 ** 24 + 258])('concatenates a CRC with that of %i bytes', (length) => {
  const [first, second] = [Buffer.from('123456789'), Buffer.alloc(length, 'a pattern')];
  expect(crc32c(first)).toBe(0xe306_9283);
  expect(concatCrc32c(crc32c(first), crc32c(second), crc32cShift(length))).toBe(crc32c(second, crc32c(first)));
});
