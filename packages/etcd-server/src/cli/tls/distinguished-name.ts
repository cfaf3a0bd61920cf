import { tags } from '@tikv-client/http2/internal';
import type { DerReader } from '@tikv-client/http2/internal';

/** The bytes per character of each string type, by tag. UTF8String has 0. */
const stringWidths = new Map([
  [0x0c, 0],
  [0x12, 1],
  [0x13, 1],
  [0x14, 1],
  [0x16, 1],
  [0x1a, 1],
  [0x1c, 4],
  [0x1e, 2],
]);

/**
 * Reads a distinguished name, and returns a key that is equal for names that match by RFC 5280, section 7.1. String
 * types, case, insignificant spaces and the order within one relative name do not count.
 */
export function readNameKey(reader: DerReader): string {
  const relativeNames: string[][] = [];
  for (const name = reader.enter(); name.tag !== undefined;) {
    const attributes: string[] = [];
    for (const set = name.enter(tags.set); set.tag !== undefined;) attributes.push(readAttribute(set.enter()));
    relativeNames.push(attributes.sort());
  }
  return JSON.stringify(relativeNames);
}

function readAttribute(attribute: DerReader): string {
  const id = attribute.content(tags.objectId).toString('hex');
  const tag = attribute.tag ?? 0;
  const value = attribute.content(tag);
  attribute.end();
  const width = stringWidths.get(tag);
  return width === undefined ? `${id}#${tag}:${value.toString('hex')}` : `${id}=${prepared(decode(value, width))}`;
}

/** Throws a `RangeError` for an incomplete or invalid wide character. */
function decode(value: Buffer, width: number): string {
  if (width === 0) return value.toString('utf8');
  let text = '';
  for (let at = 0; at < value.length; at += width) text += String.fromCodePoint(value.readUIntBE(at, width));
  return text;
}

/** The string preparation of RFC 4518, section 2. Prohibited characters are kept, so that such names still match. */
function prepared(text: string): string {
  return text
    .replaceAll(/[\t-\r\u0085\p{Z}]/gu, ' ')
    .replaceAll(/[\p{Cc}\p{Cf}\p{Variation_Selector}\u1806\ufffc]|\u034f/gu, '')
    .normalize('NFKC')
    .toLowerCase()
    .toUpperCase()
    .normalize('NFKC')
    .replaceAll(/ +/g, ' ')
    .trim();
}
