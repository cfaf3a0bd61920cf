import { ConnectionError, ErrorCode } from '../frames/connection-error.js';
import { BlockMemo } from './block-memo.js';
import { DynamicTable } from './dynamic-table.js';
import { HeaderBlock } from './header-block.js';
import { HeaderField } from './header-field.js';
import { decodeHuffman } from './huffman.js';
import { staticFields } from './static-table.js';

const knownFields: readonly HeaderField[] = staticFields.map(([name, value]) => new HeaderField(name, value));

/** A header list that exceeds the limit by this factor is treated as an attack, and fails the connection. */
const bombFactor = 4;

/**
 * Decodes the header blocks of one connection in order (RFC 7541). After it has thrown a `ConnectionError`, its table
 * is invalid.
 */
export class HpackDecoder {
  readonly #tableBytes: number;
  readonly #maxListBytes: number;
  readonly #table: DynamicTable;
  readonly #memo = new BlockMemo();
  #at = 0;
  #end = 0;

  /** `tableBytes` is our SETTINGS_HEADER_TABLE_SIZE. A list above `maxListBytes` is returned without its fields. */
  constructor(tableBytes: number, maxListBytes: number) {
    this.#tableBytes = tableBytes;
    this.#maxListBytes = maxListBytes;
    this.#table = new DynamicTable(tableBytes);
  }

  /** The size of the dynamic table, in bytes. */
  get tableSize(): number {
    return this.#table.size;
  }

  decode(bytes: Buffer, start: number, end: number): HeaderBlock {
    const { version } = this.#table;
    const known = this.#memo.find(bytes, start, end, version);
    if (known !== undefined) return known;
    const block = this.#decode(bytes, start, end);
    if (version === this.#table.version) this.#memo.keep(bytes, start, end, version, block);
    return block;
  }

  #decode(bytes: Buffer, start: number, end: number): HeaderBlock {
    const fields: HeaderField[] = [];
    let size = 0;
    let canResize = true;
    this.#at = start;
    this.#end = end;
    while (this.#at < end) {
      const first = bytes[this.#at] as number;
      if ((first & 0xe0) === 0x20) {
        this.#resize(this.#integer(bytes, 5), canResize);
        continue;
      }
      canResize = false;
      const field = this.#field(bytes, first);
      size += field.size;
      if (size > this.#maxListBytes * bombFactor) {
        throw new ConnectionError(ErrorCode.ENHANCE_YOUR_CALM, `header list exceeds ${this.#maxListBytes} bytes`);
      }
      // Keep decoding an oversized list, so that the table stays correct for the next block.
      if (size <= this.#maxListBytes) fields.push(field);
    }
    return new HeaderBlock(fields, size > this.#maxListBytes);
  }

  #field(bytes: Buffer, first: number): HeaderField {
    if ((first & 0x80) !== 0) return this.#fieldAt(this.#integer(bytes, 7));
    const isIndexed = (first & 0x40) !== 0;
    const index = this.#integer(bytes, isIndexed ? 6 : 4);
    const sameName = index === 0 ? undefined : this.#fieldAt(index);
    const name = sameName?.name ?? this.#text(bytes);
    const field = new HeaderField(name, this.#text(bytes), sameName);
    if (isIndexed) this.#table.insert(field);
    return field;
  }

  #fieldAt(index: number): HeaderField {
    const field = index <= knownFields.length ? knownFields[index - 1] : this.#table.at(index - knownFields.length - 1);
    if (field === undefined)
      throw new ConnectionError(ErrorCode.COMPRESSION_ERROR, `invalid header table index ${index}`);
    return field;
  }

  #resize(capacity: number, isAllowed: boolean): void {
    if (!isAllowed || capacity > this.#tableBytes) {
      throw new ConnectionError(
        ErrorCode.COMPRESSION_ERROR,
        `header table size update to ${capacity} bytes is misplaced or too large`,
      );
    }
    this.#table.resize(capacity);
  }

  #text(bytes: Buffer): string {
    if (this.#at >= this.#end) throw truncated();
    const isHuffman = ((bytes[this.#at] as number) & 0x80) !== 0;
    const length = this.#integer(bytes, 7);
    const start = this.#at;
    if (length > this.#end - start) throw truncated();
    this.#at = start + length;
    return isHuffman ? decodeHuffman(bytes, start, this.#at) : bytes.toString('latin1', start, this.#at);
  }

  /** Reads an integer with a prefix of `bits` bits (section 5.1), up to about 2^28. */
  #integer(bytes: Buffer, bits: number): number {
    const max = (1 << bits) - 1;
    let value = (bytes[this.#at++] as number) & max;
    if (value < max) return value;
    for (let shift = 0; shift < 28; shift += 7) {
      if (this.#at >= this.#end) throw truncated();
      const byte = bytes[this.#at++] as number;
      value += (byte & 0x7f) << shift;
      if (byte < 0x80) return value;
    }
    throw new ConnectionError(ErrorCode.COMPRESSION_ERROR, 'HPACK integer is too large');
  }
}

function truncated(): ConnectionError {
  return new ConnectionError(ErrorCode.COMPRESSION_ERROR, 'header block ends in the middle of a field');
}
