import { DynamicTable } from './dynamic-table.js';
import { HeaderField } from './header-field.js';
import { huffmanLength, writeHuffman } from './huffman.js';
import { staticFields } from './static-table.js';

/** A header name and its value. */
export type HeaderPair = readonly [name: string, value: string];

/** The static table's indexes by name, and then by value. A name alone uses its first entry. */
const knownNames = new Map<string, { readonly index: number; readonly values: Map<string, number> }>();
for (const [i, [name, value]] of staticFields.entries()) {
  const known = knownNames.get(name) ?? { index: i + 1, values: new Map<string, number>() };
  known.values.set(value, i + 1);
  knownNames.set(name, known);
}

/** The fields that must never be indexed, even by proxies (RFC 7541, section 7.1.3). */
const secrets: ReadonlySet<string> = new Set(['authorization', 'cookie', 'proxy-authorization']);

/** The default of SETTINGS_HEADER_TABLE_SIZE. A larger table is never used. */
const largestTable = 4096;
/**
 * A field is added to a full dynamic table at most once in this many header blocks, because each change of the table
 * invalidates every cached encoding.
 */
const blocksPerChange = 1024;

/** A set of header fields that one connection sends repeatedly, with their cached HPACK encoding. */
export class HeaderTemplate {
  /** The fields to send. */
  readonly fields: readonly HeaderPair[];
  /** The cached encoding, maintained by the encoder. */
  bytes: Buffer | undefined;
  /** The version of the encoder's dynamic table for which `bytes` is valid. */
  version = -1;

  constructor(fields: readonly HeaderPair[]) {
    this.fields = fields;
  }
}

/** A name in the dynamic table. */
interface KnownName {
  /** For each value, its entry's ordinal: the number of insertions into the table before that entry. */
  readonly ordinals: Map<string, number>;
  /** The value that was sent most recently. */
  last: string;
}

/** Encodes the header blocks of one connection (RFC 7541). Every encoded block must be sent, in order. */
export class HpackEncoder {
  /** The buffer that holds the last encoded block at offset 0. */
  bytes: Buffer = Buffer.allocUnsafeSlow(512);
  readonly #table = new DynamicTable(largestTable, (field, ordinal) => this.#forget(field, ordinal));
  readonly #names = new Map<string, KnownName>();
  #at = 0;
  #blocks = 0;
  #changeAt = 0;
  /** The smallest capacity since the last block, or `undefined` if no size update is pending. */
  #pendingMinCapacity: number | undefined;

  /** Follows the peer's SETTINGS_HEADER_TABLE_SIZE. */
  limitTable(bytes: number): void {
    const capacity = Math.min(bytes, largestTable);
    if (capacity === this.#table.capacity) return;
    this.#pendingMinCapacity = Math.min(this.#pendingMinCapacity ?? capacity, capacity);
    this.#table.resize(capacity);
  }

  /** Encodes the template's fields and the call's `extra` fields into `bytes`. Returns the block's length. */
  encode(template: HeaderTemplate, extra?: readonly HeaderPair[]): number {
    this.#at = 0;
    this.#blocks += 1;
    if (this.#pendingMinCapacity !== undefined) this.#writeSizeUpdate(this.#pendingMinCapacity);
    if (template.bytes !== undefined && template.version === this.#table.version) this.#copy(template.bytes);
    else this.#encodeTemplate(template);
    if (extra !== undefined) {
      for (const [name, value] of extra) this.#field(name, value, this.#mayRepeat(name, value));
    }
    return this.#at;
  }

  #copy(block: Buffer): void {
    this.#reserve(block.length);
    for (let i = 0; i < block.length; i++) this.bytes[this.#at + i] = block[i] as number;
    this.#at += block.length;
  }

  #encodeTemplate(template: HeaderTemplate): void {
    const { version } = this.#table;
    const start = this.#at;
    for (const [name, value] of template.fields) this.#field(name, value, true);
    if (version !== this.#table.version) return;
    template.version = version;
    template.bytes = Buffer.from(this.bytes.subarray(start, this.#at));
  }

  #writeSizeUpdate(smallest: number): void {
    this.#pendingMinCapacity = undefined;
    const { capacity } = this.#table;
    if (smallest < capacity) this.#integer(0x20, 5, smallest);
    this.#integer(0x20, 5, capacity);
  }

  /**
   * Whether to add a per-call field to the dynamic table. It is added if the table does not have its name yet, or if
   * the same value is sent twice in a row.
   */
  #mayRepeat(name: string, value: string): boolean {
    const known = this.#names.get(name);
    if (known === undefined) return true;
    const repeats = known.last === value;
    known.last = value;
    return repeats;
  }

  #field(name: string, value: string, mayEnter: boolean): void {
    const known = knownNames.get(name);
    const entered = this.#names.get(name);
    const index = known?.values.get(value) ?? this.#indexOf(entered?.ordinals.get(value));
    this.#reserve(name.length + value.length + 16);
    if (index !== undefined) {
      this.#integer(0x80, 7, index);
      return;
    }
    const enters = mayEnter && !secrets.has(name) && this.#canIndex(name, value);
    const nameIndex = known?.index ?? this.#indexOf(entered?.ordinals.values().next().value) ?? 0;
    if (enters) this.#integer(0x40, 6, nameIndex);
    else this.#integer(secrets.has(name) ? 0x10 : 0, 4, nameIndex);
    if (nameIndex === 0) this.#text(name, enters);
    this.#text(value, enters);
    if (enters) this.#enter(new HeaderField(name, value));
  }

  #canIndex(name: string, value: string): boolean {
    const size = name.length + value.length + 32;
    if (size > this.#table.capacity / 4) return false;
    if (this.#table.size + size <= this.#table.capacity) return true;
    return this.#blocks - this.#changeAt >= blocksPerChange;
  }

  #enter(field: HeaderField): void {
    this.#changeAt = this.#blocks;
    const ordinal = this.#table.inserted;
    this.#table.insert(field);
    const known = this.#names.get(field.name);
    if (known === undefined)
      this.#names.set(field.name, { ordinals: new Map([[field.value, ordinal]]), last: field.value });
    else known.ordinals.set(field.value, ordinal);
  }

  #forget(field: HeaderField, ordinal: number): void {
    const known = this.#names.get(field.name);
    if (known?.ordinals.get(field.value) !== ordinal) return;
    known.ordinals.delete(field.value);
    if (known.ordinals.size === 0) this.#names.delete(field.name);
  }

  #indexOf(ordinal: number | undefined): number | undefined {
    return ordinal === undefined ? undefined : staticFields.length + this.#table.inserted - ordinal;
  }

  /**
   * Writes a string. Huffman coding is shorter but slower, so it is used only for indexed fields, which are sent once.
   */
  #text(text: string, isOnce: boolean): void {
    const length = isOnce ? huffmanLength(text) : text.length;
    if (isOnce && length < text.length) {
      this.#integer(0x80, 7, length);
      this.#at = writeHuffman(text, this.bytes, this.#at);
      return;
    }
    this.#integer(0, 7, text.length);
    this.#at += this.bytes.write(text, this.#at, 'latin1');
  }

  #integer(first: number, bits: number, value: number): void {
    const max = (1 << bits) - 1;
    if (value < max) {
      this.bytes[this.#at++] = first | value;
      return;
    }
    this.bytes[this.#at++] = first | max;
    let rest = value - max;
    for (; rest > 0x7f; rest >>>= 7) this.bytes[this.#at++] = (rest & 0x7f) | 0x80;
    this.bytes[this.#at++] = rest;
  }

  #reserve(length: number): void {
    if (this.#at + length <= this.bytes.length) return;
    const wider = Buffer.allocUnsafeSlow(Math.max(this.bytes.length * 2, this.#at + length));
    this.bytes.copy(wider, 0, 0, this.#at);
    this.bytes = wider;
  }
}
