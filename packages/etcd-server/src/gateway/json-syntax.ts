/** A JSON value with its source location. Numbers remain text, because they may need 64 bits. */
export interface JsonNode {
  /** Offset of its first character. */
  readonly at: number;
  /** Its source text. */
  readonly text: string;
  readonly value:
    | { readonly kind: 'string'; readonly string: string }
    | { readonly kind: 'number' | 'boolean' | 'null' }
    | { readonly kind: 'array'; readonly items: readonly JsonNode[] }
    | { readonly kind: 'object'; readonly members: readonly (readonly [name: JsonNode, value: JsonNode])[] };
}

/** Thrown for invalid JSON, with the messages of Go's decoder. */
export class JsonSyntaxError extends Error {
  override readonly name = 'JsonSyntaxError';
}

/** Each nested transaction takes three levels, and the default `--max-txn-ops` allows 127 of them. */
const maxDepth = 1000;
const blanks = new Set([0x20, 0x09, 0x0d, 0x0a]);
const literal = /true|false|null/y;
const number = /-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?/y;
// The loop is unrolled so that long strings do not overflow the stack.
const string = /"[^"\\]*(?:\\(?:["\\/bfnrt]|u[0-9a-fA-F]{4})[^"\\]*)*"/y;

/** The number of values between two yields. Parsing or encoding them takes a few milliseconds. */
export const valuesPerStep = 2_000;

/**
 * Parses a sequence of JSON values. It yields `undefined` when the caller should yield to the event loop.
 * @throws JsonSyntaxError
 */
export function* parseJson(text: string): Generator<JsonNode | undefined, undefined> {
  const parser = new Parser(text);
  while (!parser.isAtEnd()) yield yield* parser.value(0);
}

class Parser {
  readonly #text: string;
  #at = 0;
  #values = 0;

  constructor(text: string) {
    this.#text = text;
  }

  isAtEnd(): boolean {
    this.#skipBlank();
    return this.#at >= this.#text.length;
  }

  *value(depth: number): Generator<undefined, JsonNode> {
    if (this.#values >= valuesPerStep) {
      this.#values = 0;
      yield;
    }
    const scalar = this.#scalar(depth);
    if (scalar !== undefined) return scalar;
    const at = this.#at;
    const value: JsonNode['value'] =
      this.#text[at] === '{'
        ? { kind: 'object', members: yield* this.#object(depth) }
        : { kind: 'array', items: yield* this.#array(depth) };
    return { at, text: this.#text.slice(at, this.#at), value };
  }

  /**
   * Reads a scalar. Returns `undefined` if the next value is an object or array, or if it is time to yield to the event
   * loop. The caller must then read the value with `value`.
   */
  #scalar(depth: number): JsonNode | undefined {
    if (depth > maxDepth) throw new JsonSyntaxError('exceeded max depth');
    if (this.#values >= valuesPerStep) return undefined;
    this.#values += 1;
    this.#skipBlank();
    const at = this.#at;
    const first = this.#text[at];
    if (first === '{' || first === '[') return undefined;
    const value = this.#scalarValue(first);
    return { at, text: this.#text.slice(at, this.#at), value };
  }

  #scalarValue(first: string | undefined): JsonNode['value'] {
    if (first === '"') return { kind: 'string', string: this.#string() };
    const word = this.#match(literal);
    if (word !== undefined) return { kind: word === 'null' ? 'null' : 'boolean' };
    if (this.#match(number) !== undefined) return { kind: 'number' };
    for (const whole of ['true', 'false', 'null']) if (first === whole[0]) throw this.#misspelt(whole);
    throw this.#unexpected('looking for beginning of value');
  }

  *#object(depth: number): Generator<undefined, (readonly [JsonNode, JsonNode])[]> {
    const members: (readonly [JsonNode, JsonNode])[] = [];
    this.#at += 1;
    if (this.#take('}')) return members;
    for (;;) {
      this.#skipBlank();
      const at = this.#at;
      if (this.#text[at] !== '"') throw this.#unexpected('looking for beginning of object key string');
      const value = { kind: 'string', string: this.#string() } as const;
      const name = { at, text: this.#text.slice(at, this.#at), value };
      if (!this.#take(':')) throw this.#unexpected('after object key');
      members.push([name, this.#scalar(depth + 1) ?? (yield* this.value(depth + 1))]);
      if (this.#take('}')) return members;
      if (!this.#take(',')) throw this.#unexpected('after object key:value pair');
    }
  }

  *#array(depth: number): Generator<undefined, JsonNode[]> {
    const items: JsonNode[] = [];
    this.#at += 1;
    if (this.#take(']')) return items;
    for (;;) {
      items.push(this.#scalar(depth + 1) ?? (yield* this.value(depth + 1)));
      if (this.#take(']')) return items;
      if (!this.#take(',')) throw this.#unexpected('after array element');
    }
  }

  #string(): string {
    const found = this.#match(string);
    try {
      if (found !== undefined) return JSON.parse(found) as string;
    } catch {
      // The string has unescaped control characters.
    }
    const isWhole = found !== undefined || /^"[^"\\]*(?:\\.[^"\\]*)*"/s.test(this.#text.slice(this.#at));
    throw new JsonSyntaxError(isWhole ? 'invalid character in string literal' : 'unexpected EOF');
  }

  #take(character: string): boolean {
    this.#skipBlank();
    if (this.#text[this.#at] !== character) return false;
    this.#at += 1;
    return true;
  }

  #skipBlank(): void {
    while (blanks.has(this.#text.charCodeAt(this.#at))) this.#at += 1;
  }

  #match(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.#at;
    const found = pattern.exec(this.#text)?.[0];
    if (found !== undefined) this.#at += found.length;
    return found;
  }

  /** Returns the error for a literal with a correct first letter, such as `tru`. */
  #misspelt(literal: string): JsonSyntaxError {
    let right = 1;
    while (this.#text[this.#at + right] === literal[right]) right += 1;
    this.#at += right;
    return this.#unexpected(`in literal ${literal} (expecting '${literal[right]}')`);
  }

  #unexpected(where: string): JsonSyntaxError {
    const character = this.#text[this.#at];
    if (character === undefined) return new JsonSyntaxError('unexpected EOF');
    return new JsonSyntaxError(`invalid character '${character}' ${where}`);
  }
}
