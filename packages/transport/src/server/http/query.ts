/** A parsed query string. Values are also available as bytes, because keys can be arbitrary percent-encoded bytes. */
export class HttpQuery {
  readonly #items: readonly (readonly [name: string, value: Uint8Array])[];

  constructor(text: string) {
    const parts = text.split('&').filter((part) => part !== '');
    this.#items = parts.map((part) => {
      const equals = part.indexOf('=');
      const name = equals < 0 ? part : part.slice(0, equals);
      const value = equals < 0 ? '' : part.slice(equals + 1);
      return [Buffer.from(percentDecode(name)).toString(), percentDecode(value)] as const;
    });
  }

  /** Returns whether the parameter is present. */
  has(name: string): boolean {
    return this.#items.some((item) => item[0] === name);
  }

  /** Returns the parameter's first value as bytes, or an empty array if it is absent. */
  bytes(name: string): Uint8Array {
    return this.#items.find((item) => item[0] === name)?.[1] ?? new Uint8Array(0);
  }

  /** Returns the parameter's first value as UTF-8 text, or `''` if it is absent. */
  text(name: string): string {
    return Buffer.from(this.bytes(name)).toString();
  }

  /** Returns all values of the parameter as UTF-8 text. */
  all(name: string): string[] {
    return this.#items.filter((item) => item[0] === name).map((item) => Buffer.from(item[1]).toString());
  }
}

/** Decodes percent-encoded text to bytes. `+` becomes a space, and invalid escapes are kept as they are. */
export function percentDecode(text: string): Uint8Array {
  const source = Buffer.from(text.replaceAll('+', ' '));
  const out = Buffer.alloc(source.length);
  let length = 0;
  for (let at = 0; at < source.length; at += 1) {
    const escape = source[at] === 0x25 ? source.toString('latin1', at + 1, at + 3) : '';
    if (/^[0-9A-Fa-f]{2}$/.test(escape)) {
      out[length] = Number.parseInt(escape, 16);
      at += 2;
    } else {
      out[length] = source[at] ?? 0;
    }
    length += 1;
  }
  return Uint8Array.from(out.subarray(0, length));
}
