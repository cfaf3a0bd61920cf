/** The tags of DER's universal types. */
export const tags = {
  boolean: 0x01,
  integer: 0x02,
  bitString: 0x03,
  octetString: 0x04,
  objectId: 0x06,
  utcTime: 0x17,
  generalizedTime: 0x18,
  sequence: 0x30,
  set: 0x31,
} as const;

/** Returns the offset of the content of the DER element at `at`, and the offset after it, which may be out of range. */
export function elementBounds(bytes: Buffer, at: number): { readonly start: number; readonly end: number } {
  const first = bytes[at + 1] ?? 0;
  const start = at + 2 + Math.max(0, first - 0x80);
  let length = first < 0x80 ? first : 0;
  for (let next = at + 2; next < start; next++) length = length * 256 + (bytes[next] ?? 0);
  return { start, end: start + length };
}

/** Reads consecutive DER elements. Throws a `RangeError` if they are truncated or not DER. */
export class DerReader {
  readonly #bytes: Buffer;
  #at = 0;

  constructor(bytes: Buffer) {
    this.#bytes = bytes;
  }

  /** The tag of the next element, or `undefined` at the end. */
  get tag(): number | undefined {
    return this.#bytes[this.#at];
  }

  isAt(...expected: readonly number[]): boolean {
    return expected.includes(this.tag ?? -1);
  }

  /** Returns the next element, with its header. It must have one of the expected tags. */
  take(...expected: readonly number[]): Buffer {
    const at = this.#at;
    const { end } = elementBounds(this.#bytes, at);
    // Neither a tag of several bytes nor BER's indefinite length occurs in X.509.
    const isUnsupported = (this.#bytes[at]! & 0x1f) === 0x1f || this.#bytes[at + 1] === 0x80;
    if (isUnsupported || !this.isAt(...expected) || end > this.#bytes.length) throw damaged();
    this.#at = end;
    return this.#bytes.subarray(at, end);
  }

  /** Returns the content of the next element, which must have this tag. */
  content(tag: number): Buffer {
    const element = this.take(tag);
    return element.subarray(elementBounds(element, 0).start);
  }

  /** Returns a reader of the members of the next element, which must have this tag. */
  enter(tag: number = tags.sequence): DerReader {
    return new DerReader(this.content(tag));
  }

  /** Throws if elements remain, because they could be entries that would be missed. */
  end(): void {
    if (this.#at !== this.#bytes.length) throw damaged();
  }
}

function damaged(): Error {
  return new RangeError('a certificate revocation list or a certificate is damaged');
}

/** One element of DER, the encoding of X.509. `content` is a view. */
export interface DerElement {
  readonly tag: number;
  readonly content: Buffer;
}

/** Splits `bytes` into consecutive elements. Throws a `RangeError` if they are truncated or not DER. */
export function readElements(bytes: Buffer): DerElement[] {
  const elements: DerElement[] = [];
  for (const reader = new DerReader(bytes); reader.tag !== undefined;) {
    elements.push({ tag: reader.tag, content: reader.content(reader.tag) });
  }
  return elements;
}

/** The members of the one `SEQUENCE` in `bytes`. Throws a `RangeError` for anything else. */
export function readSequence(bytes: Buffer): DerElement[] {
  const [sequence, ...rest] = readElements(bytes);
  if (sequence?.tag !== 0x30 || rest.length > 0) throw new RangeError('expected one DER sequence');
  return readElements(sequence.content);
}
