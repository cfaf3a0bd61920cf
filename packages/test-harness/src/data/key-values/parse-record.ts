import { checkNesting, TextFileError } from '@tikv-client/text-file';
import type { Pair } from '@tikv-client/workloads';
import { findNodeAtLocation, parseTree } from 'jsonc-parser';
import type { ParseError } from 'jsonc-parser';
import { wordsOf } from '../parse-json.js';
import { widthOf } from './header.js';
import type { Columns } from './header.js';
import type { Flaw } from './record-error.js';

/**
 * Parses a UTF-8 line of the form `{"key": "…", "value": "…"}`, ignoring other members. Returns undefined if it is
 * invalid.
 */
export function parseJsonRecord(line: Uint8Array): Pair | undefined {
  const text = textOf(line);
  if (text === undefined) return undefined;
  let record: unknown;
  try {
    record = JSON.parse(text);
  } catch {
    return undefined;
  }
  if (typeof record !== 'object' || record === null || !('key' in record && 'value' in record)) return undefined;
  const { key, value } = record;
  if (typeof key !== 'string' || key === '' || typeof value !== 'string') return undefined;
  return { key: Buffer.from(key), value: Buffer.from(value) };
}

/** Explains why `parseJsonRecord` rejected a line. */
export function flawOfJson(line: Uint8Array): Flaw {
  const text = textOf(line);
  if (text === undefined) return { at: endOfText(line), problem: 'invalid UTF-8' };
  const tooDeep = nestingFlaw(text);
  if (tooDeep !== undefined) return tooDeep;
  const errors: ParseError[] = [];
  const tree = parseTree(text, errors, { disallowComments: true });
  const [error] = errors;
  if (error !== undefined) return { at: error.offset, problem: `invalid JSON: ${wordsOf(error)}` };
  if (tree?.type !== 'object')
    return { at: tree?.offset ?? 0, problem: 'expected an object with the strings "key" and "value"' };
  for (const name of ['key', 'value']) {
    const node = findNodeAtLocation(tree, [name]);
    if (node === undefined) return { at: tree.offset, problem: `the object has no "${name}"` };
    if (node.type !== 'string') return { at: node.offset, problem: `${name} must be a string, got ${node.type}` };
    if (name === 'key' && node.value === '') return { at: node.offset, problem: 'key must not be empty' };
  }
  return { at: 0, problem: 'invalid record' };
}

/** Reports excessive nesting. `JSON.parse` accepts any depth, but the parser that explains errors is recursive. */
function nestingFlaw(text: string): Flaw | undefined {
  const maxDepth = 64;
  try {
    checkNesting(text, '', 'json', maxDepth);
    return undefined;
  } catch (error) {
    if (!(error instanceof TextFileError)) throw error;
    return { at: (error.position?.column ?? 1) - 1, problem: `nested more than ${maxDepth} levels deep` };
  }
}

const [tab, backslash] = [0x09, 0x5c];
const escapes: Readonly<Record<string, number>> = { t: 0x09, n: 0x0a, r: 0x0d, '"': 0x22, '\\': 0x5c };

/**
 * Parses a key, a tab and a value as raw bytes, with the escapes `\t`, `\r`, `\"`, `\\` and `\n`.
 * `header` is the file's header, if it has one.
 */
export function parseTabbedRecord(line: Uint8Array, header: Columns | undefined): Pair | undefined {
  const fields = fieldsOf(line);
  const [name, content] = [fields[header?.key ?? 0], fields[header?.value ?? 1]];
  if (name === undefined || content === undefined || name.length === 0) return undefined;
  if (isTooWide(fields, header) || fields.some(isQuoted)) return undefined;
  const key = unescaped(name);
  const value = unescaped(content);
  return key === undefined || value === undefined ? undefined : { key, value };
}

function fieldsOf(line: Uint8Array): Buffer[] {
  const bytes = Buffer.from(line.buffer, line.byteOffset, line.length);
  const fields: Buffer[] = [];
  let from = 0;
  for (let to = bytes.indexOf(tab); to >= 0; to = bytes.indexOf(tab, from)) {
    fields.push(bytes.subarray(from, to));
    from = to + 1;
  }
  return [...fields, bytes.subarray(from)];
}

function isTooWide(fields: readonly Buffer[], header: Columns | undefined): boolean {
  return header === undefined ? fields.length > 2 : widthOf(fields) > header.width;
}

/** Explains why `parseTabbedRecord` rejected a line. */
export function flawOfTabbed(line: Uint8Array, header: Columns | undefined): Flaw {
  const bytes = Buffer.from(line.buffer, line.byteOffset, line.length);
  const at = (place: number): number => bytes.toString('utf8', 0, place).length;
  const fields = fieldsOf(line);
  const startOf = (field: number): number => at((fields[field]?.byteOffset ?? 0) - bytes.byteOffset);
  const { key, value, width } = header ?? { key: 0, value: 1, width: 2 };
  if (fields.length <= Math.max(key, value))
    return { at: at(bytes.length), problem: 'the line ends without a tab between key and value' };
  if (fields[key]?.length === 0) return { at: startOf(key), problem: 'the key must not be empty' };
  if (isTooWide(fields, header))
    return {
      at: startOf(width) - 1,
      problem: String.raw`unexpected ${width === 2 ? 'second tab' : `tab after ${width} fields`}; inside a value, write it as \t`,
    };
  if (fields.some(isQuoted))
    return {
      at: startOf(fields.findIndex(isQuoted)),
      problem: String.raw`the field is in spreadsheet-style quotes; remove them, or write \" if they are part of the data`,
    };
  for (let place = bytes.indexOf(backslash); place >= 0; place = bytes.indexOf(backslash, place + 2))
    if (escapes[String.fromCharCode(bytes[place + 1] ?? 0)] === undefined)
      return { at: at(place), problem: String.raw`a backslash must start \t, \n, \r, \" or \\` };
  return { at: 0, problem: 'invalid record' };
}

const quote = 0x22;

/** Whether a spreadsheet may have quoted the field, which makes its quotes ambiguous. */
function isQuoted(bytes: Buffer): boolean {
  if (bytes.length < 2 || bytes[0] !== quote || bytes.at(-1) !== quote) return false;
  const inside = bytes.subarray(1, -1);
  if (!inside.includes(quote)) return true;
  return !inside.toString('latin1').replaceAll('""', '').includes('"');
}

function unescaped(bytes: Buffer): Uint8Array | undefined {
  if (!bytes.includes(backslash)) return Uint8Array.from(bytes);
  const plain: number[] = [];
  for (let place = 0; place < bytes.length; place++) {
    const byte = bytes[place]!;
    const meant = byte === backslash ? escapes[String.fromCharCode(bytes[++place] ?? 0)] : byte;
    if (meant === undefined) return undefined;
    plain.push(meant);
  }
  return Uint8Array.from(plain);
}

const strict = new TextDecoder('utf-8', { fatal: true });

function textOf(line: Uint8Array): string | undefined {
  try {
    return strict.decode(line);
  } catch {
    return undefined;
  }
}

/** The number of characters before the first invalid byte. */
function endOfText(line: Uint8Array): number {
  let [whole, broken] = [0, line.length];
  while (broken - whole > 1) {
    const middle = (whole + broken) >>> 1;
    // With `stream: true`, a character that is cut off at the end of the prefix is not an error.
    try {
      new TextDecoder('utf-8', { fatal: true }).decode(line.subarray(0, middle), { stream: true });
      whole = middle;
    } catch {
      broken = middle;
    }
  }
  return new TextDecoder().decode(line.subarray(0, whole), { stream: true }).length;
}
