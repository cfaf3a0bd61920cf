import { DerReader } from '@tikv-client/http2/internal';
import { expect, test } from 'vitest';
import { readNameKey } from './distinguished-name.js';

const der = (tag: number, ...parts: Buffer[]): Buffer => {
  const content = Buffer.concat(parts);
  return Buffer.concat([Buffer.of(tag, content.length), content]);
};
const keyOf = (tag: number, name: Buffer): string =>
  readNameKey(new DerReader(der(0x30, der(0x31, der(0x30, der(0x06, Buffer.of(0x55, 4, 3)), der(tag, name))))));

test.each([
  ['NumericString', 0x12, '31'],
  ['PrintableString', 0x13, '31'],
  ['TeletexString', 0x14, '31'],
  ['IA5String', 0x16, '31'],
  ['VisibleString', 0x1a, '31'],
  ['UniversalString', 0x1c, '00000031'],
  ['BMPString', 0x1e, '0031'],
])('a name in a %s matches the same name in UTF-8, and no other', (_, tag, hex) => {
  const key = keyOf(tag, Buffer.from(hex, 'hex'));
  expect(['1', '2'].map((text) => key === keyOf(0x0c, Buffer.from(text)))).toEqual([true, false]);
});
