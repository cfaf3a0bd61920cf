import { ConnectionError, ErrorCode } from '../frames/connection-error.js';
import { huffmanLengths } from './huffman-lengths.js';

const endOfString = 256;

/** The code is canonical: codes of one length follow each other, in the order of their symbols. */
const codes = canonicalCodes();

function canonicalCodes(): Uint32Array {
  const order = Array.from(huffmanLengths.keys()).toSorted((a, b) => lengthOf(a) - lengthOf(b) || a - b);
  const found = new Uint32Array(huffmanLengths.length);
  let code = 0;
  let length = 0;
  for (const symbol of order) {
    code *= 2 ** (lengthOf(symbol) - length);
    length = lengthOf(symbol);
    found[symbol] = code;
    code += 1;
  }
  return found;
}

function lengthOf(symbol: number): number {
  return huffmanLengths[symbol] as number;
}

/** An inner node of the code tree. */
interface Fork {
  readonly state: number;
  /** The child for each bit: another node, or a symbol. */
  readonly next: (Fork | number | undefined)[];
}

/** The entry of `steps` for a step that completes the EOS symbol. */
const dead = -1;
/**
 * The decoder is a state machine that consumes four bits per step. `steps[state * 16 + bits]` holds the next state from
 * bit 10 on. If the step completes a symbol, it also holds that symbol and has bit 8 set. A step completes at most one
 * symbol, because no code is shorter than five bits.
 */
const { steps, padded } = buildSteps();

function buildSteps(): { readonly steps: Int32Array; readonly padded: ReadonlySet<number> } {
  const forks: Fork[] = [];
  const fork = (): Fork => {
    const made: Fork = { state: forks.length, next: [undefined, undefined] };
    forks.push(made);
    return made;
  };
  const root = fork();
  for (const [symbol, length] of huffmanLengths.entries()) {
    let at = root;
    for (let bit = length - 1; bit > 0; bit--) {
      const branch = ((codes[symbol] as number) >>> bit) & 1;
      const next = at.next[branch] ?? fork();
      at.next[branch] = next;
      at = next as Fork;
    }
    at.next[(codes[symbol] as number) & 1] = symbol;
  }
  const table = new Int32Array(forks.length * 16);
  for (const from of forks) {
    for (let bits = 0; bits < 16; bits++) table[from.state * 16 + bits] = step(root, from, bits);
  }
  return { steps: table, padded: paddedStates(root) };
}

function step(root: Fork, from: Fork, bits: number): number {
  let at = from;
  let symbol = 0;
  for (let bit = 3; bit >= 0; bit--) {
    const next = at.next[(bits >>> bit) & 1];
    if (next === endOfString) return dead;
    if (typeof next === 'number') symbol = 256 | next;
    at = typeof next === 'object' ? next : root;
  }
  return (at.state << 10) | symbol;
}

/** Returns the states in which a string may end: after a symbol and up to seven 1 bits of padding. */
function paddedStates(root: Fork): ReadonlySet<number> {
  const states = new Set<number>();
  let at: Fork | number | undefined = root;
  for (let ones = 0; ones < 8 && typeof at === 'object'; ones++) {
    states.add(at.state);
    at = at.next[1];
  }
  return states;
}

/** Decodes `bytes` from `start` to `end` into Latin-1 text. Throws a `ConnectionError` for an invalid code. */
export function decodeHuffman(bytes: Buffer, start: number, end: number): string {
  // The shortest code has five bits.
  const text = Buffer.allocUnsafe(Math.ceil(((end - start) * 8) / 5));
  let length = 0;
  let state = 0;
  for (let at = start; at < end; at++) {
    const byte = bytes[at] as number;
    const high = steps[(state << 4) | (byte >>> 4)] as number;
    if (high === dead)
      throw new ConnectionError(ErrorCode.COMPRESSION_ERROR, 'Huffman-coded string contains the EOS symbol');
    if ((high & 256) !== 0) text[length++] = high;
    const low = steps[((high >>> 10) << 4) | (byte & 15)] as number;
    if (low === dead)
      throw new ConnectionError(ErrorCode.COMPRESSION_ERROR, 'Huffman-coded string contains the EOS symbol');
    if ((low & 256) !== 0) text[length++] = low;
    state = low >>> 10;
  }
  if (!padded.has(state)) throw new ConnectionError(ErrorCode.COMPRESSION_ERROR, 'invalid Huffman padding');
  return text.toString('latin1', 0, length);
}

/** Returns the size of Latin-1 text in Huffman code, in bytes. */
export function huffmanLength(text: string): number {
  let bits = 0;
  for (let i = 0; i < text.length; i++) bits += lengthOf(text.charCodeAt(i) & 255);
  return Math.ceil(bits / 8);
}

/** Writes latin1 text in Huffman code and returns where it ends. */
export function writeHuffman(text: string, bytes: Uint8Array, start: number): number {
  let at = start;
  let byte = 0;
  let free = 8;
  for (let i = 0; i < text.length; i++) {
    const symbol = text.charCodeAt(i) & 255;
    const code = codes[symbol] as number;
    for (let left = lengthOf(symbol); left > 0;) {
      const taken = Math.min(free, left);
      left -= taken;
      free -= taken;
      byte = (byte << taken) | ((code >>> left) & ((1 << taken) - 1));
      if (free > 0) continue;
      bytes[at++] = byte;
      byte = 0;
      free = 8;
    }
  }
  if (free < 8) bytes[at++] = (byte << free) | ((1 << free) - 1);
  return at;
}
