/** One argument of a command: a name, and optionally its values. */
export interface ScriptArg {
  readonly name: string;
  /** The values of `name=value` or `name=(a, b)`. Empty for a bare name. */
  readonly values: readonly string[];
}

/**
 * The arguments of a script command: `name=value`, `name=(a, b)` and positional words. A named argument that the
 * command never reads is an error, which exposes misspellings. An invalid number throws `TypeError`.
 */
export class ScriptArgs {
  /** The arguments without a name, in order. */
  readonly positional: readonly string[];
  readonly #named = new Map<string, string>();
  readonly #twice = new Set<string>();
  readonly #read = new Set<string>();
  readonly #words: readonly string[];

  constructor(words: readonly string[]) {
    this.#words = words;
    const positional: string[] = [];
    for (const word of words) {
      const [, name, value] = /^([\w./-]+)=(.*)$/s.exec(word) ?? [];
      if (name === undefined || value === undefined) positional.push(word);
      else if (this.#named.has(name)) this.#twice.add(name);
      else this.#named.set(name, value);
    }
    this.positional = positional;
  }

  /** Returns all arguments in order and marks them as read, for commands that interpret the list themselves. */
  inOrder(): ScriptArg[] {
    for (const name of this.#named.keys()) this.#read.add(name);
    return this.#words.map((word) => {
      const [, name, value] = /^([^=]+)=(.*)$/s.exec(word) ?? [];
      if (name === undefined || value === undefined) return { name: word, values: [] };
      return { name, values: value.startsWith('(') ? listOf(value) : [value] };
    });
  }

  /** Returns whether the named argument is given. Throws `TypeError` if it is given twice. */
  has(name: string): boolean {
    if (this.#twice.has(name)) throw new TypeError(`argument given twice: ${name}`);
    this.#read.add(name);
    return this.#named.has(name);
  }

  /** Returns the value of a named argument, or undefined if it is absent. */
  text(name: string): string | undefined {
    return this.has(name) ? this.#named.get(name) : undefined;
  }

  /** Returns whether `name=true` is given. */
  flag(name: string): boolean {
    return this.text(name) === 'true';
  }

  /** Returns an unsigned integer of any size, or `absent`. The word `max` means 2^64 - 1. */
  uint(name: string, absent = 0n): bigint {
    const text = this.text(name);
    return text === undefined ? absent : uintOf(text);
  }

  /** Returns the values of `name=(a, b)` or `name=a,b`, or an empty array if the argument is absent. */
  list(name: string): string[] {
    return listOf(this.text(name) ?? '');
  }

  /** Returns a list of unsigned integers, each as `uint` reads it. */
  uints(name: string): bigint[] {
    return this.list(name).map(uintOf);
  }

  /** Returns the names that have not been read. */
  unasked(): string[] {
    return [...this.#named.keys()].filter((name) => !this.#read.has(name));
  }
}

/** Splits at blanks outside of parentheses. */
export function wordsOf(line: string): string[] {
  return line.match(/(?:\([^()]*\)|[^\s()]|[()])+/g) ?? [];
}

function listOf(text: string): string[] {
  const inside = /^\((.*)\)$/s.exec(text)?.[1] ?? text;
  return inside.trim() === '' ? [] : inside.split(',').map((one) => one.trim());
}

function uintOf(text: string): bigint {
  if (text === 'max') return (1n << 64n) - 1n;
  if (!/^(\d+|0x[\da-f]+)$/i.test(text)) throw new TypeError(`expected an unsigned integer, got ${text}`);
  return BigInt(text);
}
