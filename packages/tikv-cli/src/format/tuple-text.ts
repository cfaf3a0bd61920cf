// Tuple keys as text: an optional text prefix, then elements in parentheses, such as order/("ada", 42, 1.5, true, null, 0x00ff).
import { concatBytes, equalBytes } from '@tikv-client/codec';
import { DecodeError, decodeTuple, encodeTuple } from 'tikv-client';
import type { TupleElement } from 'tikv-client';
import { asBuffer, escapeBytes, toJson, unescapeBytes } from './escape.js';

const maxPrefixBytes = 256;
const maxDepth = 32;
const token = /\s*("(?:[^"\\]|\\.)*"|[(),]|[^\s(),"]+|\S)/g;
/**
 * Matches text that is probably a tuple written as an array, such as `["ada", 42]`, and would otherwise be parsed as a
 * text key. The bracket begins the key, precedes a string, or is between a separator and a number. Keys such as
 * `list[0]` and `page/[id]` are text.
 */
const inBrackets = /^\[|\[\s*["']|[^\w\]]\[\s*-?\d[\w.]*\s*(?:,.*)?\]\s*$/;
const words = new Map<string, TupleElement>([
  ['true', true],
  ['false', false],
  ['null', null],
  ['Infinity', Infinity],
  ['-Infinity', -Infinity],
]);

/** Renders a key as its shortest printable prefix and a tuple, or as text if it has no such form. `parseTupleKey` is the inverse. */
export function formatTupleKey(key: Uint8Array): string {
  for (let length = 0; length < Math.min(key.length, maxPrefixBytes); length += 1) {
    const elements = canonicalTuple(key.subarray(length));
    if (elements !== undefined) return formatPrefix(key.subarray(0, length)) + formatElement(elements);
    if (key[length]! < 0x20) break;
  }
  return formatPrefix(key);
}

/**
 * Parses a key. `isTuple` is false for text without parentheses.
 *
 * @throws SyntaxError
 */
export function parseTupleKey(text: string): { key: Uint8Array; isTuple: boolean } {
  const opening = text.indexOf('(');
  if (opening < 0) {
    if (inBrackets.test(text)) {
      throw new SyntaxError('write a tuple in parentheses, such as ("ada", 42), and a bracket in text as \\x5b');
    }
    return { key: unescapeBytes(text), isTuple: false };
  }
  const tokens = [...text.slice(opening + 1).matchAll(token)].map((match) => match[1]!).reverse();
  const elements = parseElements(tokens, 1);
  if (tokens.length > 0) throw new SyntaxError(`unexpected ${tokens.at(-1)} after the tuple`);
  return { key: concatBytes(unescapeBytes(text.slice(0, opening)), encodeTuple(elements)), isTuple: true };
}

/** Consumes the tokens up to and including the closing parenthesis. The next token is last in the array. */
function parseElements(tokens: string[], depth: number): TupleElement[] {
  if (depth > maxDepth) throw new SyntaxError(`tuples are nested more than ${maxDepth} deep`);
  const elements: TupleElement[] = [];
  for (let next = tokens.pop(); next !== ')'; next = tokens.pop()) {
    if (next === undefined) throw new SyntaxError('a closing parenthesis is missing');
    elements.push(next === '(' ? parseElements(tokens, depth + 1) : parseScalar(next));
    const after = tokens.at(-1);
    if (after === ',') tokens.pop();
    else if (after !== ')' && after !== undefined) throw new SyntaxError(`a comma is missing before ${after}`);
  }
  return elements;
}

function parseScalar(text: string): TupleElement {
  if (/^".*"$/s.test(text)) return JSON.parse(text) as string;
  if (/^-?\d+$/.test(text)) return BigInt(text);
  if (/^-?\d+(?:\.\d+)?(?:e[+-]?\d+)?$/i.test(text)) return Number(text);
  if (/^0x(?:[0-9a-f]{2})*$/i.test(text)) return Buffer.from(text.slice(2), 'hex');
  const word = words.get(text);
  if (word === undefined) throw new SyntaxError(`${text} is not an element: put a string in double quotes`);
  return word;
}

function formatElement(element: TupleElement): string {
  if (typeof element === 'string') return toJson(element);
  if (element instanceof Uint8Array) return `0x${asBuffer(element).toString('hex')}`;
  if (typeof element === 'object' && element !== null) return `(${element.map(formatElement).join(', ')})`;
  if (typeof element !== 'number') return String(element);
  // A double and an integer of the same value are different keys.
  return Object.is(element, -0) ? '-0.0' : String(element).replace(/^-?\d+$/, '$&.0');
}

function formatPrefix(prefix: Uint8Array): string {
  const text = escapeBytes(prefix).replaceAll('(', '\\x28');
  return inBrackets.test(text) ? text.replaceAll('[', '\\x5b') : text;
}

/** The elements, if their text parses back to exactly these bytes. */
function canonicalTuple(bytes: Uint8Array): TupleElement[] | undefined {
  try {
    const elements = decodeTuple(bytes);
    return equalBytes(parseTupleKey(formatElement(elements)).key, bytes) ? elements : undefined;
  } catch (error) {
    if (error instanceof DecodeError || error instanceof SyntaxError) return undefined;
    throw error;
  }
}
