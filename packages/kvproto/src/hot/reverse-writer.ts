import { WireError } from '@tikv-client/wire';

const wide = new BigUint64Array(1);
const words = new Uint32Array(wide.buffer);
const little = new Uint8Array(new Uint16Array([1]).buffer)[0] === 1;
const lowWord = little ? 0 : 1;
const highWord = little ? 1 : 0;
/** The most messages that a writer remembers, because `repeat` searches them all. */
const maxRemembered = 16;

/** A message whose bytes were written while the writer's size went from `mark` to `size`. */
interface Written {
  readonly message: object;
  readonly mark: number;
  readonly size: number;
}

/**
 * Writes a message from its last byte to its first. A nested message is complete before its length is prepended, so one
 * pass fills one buffer and no size is computed twice.
 */
export class ReverseWriter {
  private buffer: Uint8Array;
  private start: number;
  private readonly written: Written[] = [];

  /** `hint` is the expected size in bytes. If it is too small, the buffer grows, which costs a copy. */
  constructor(hint: number) {
    this.buffer = Buffer.allocUnsafe(hint);
    this.start = hint;
  }

  /** Bytes written so far. Read it before writing a nested message's content, and pass it to `wrap`. */
  get size(): number {
    return this.buffer.length - this.start;
  }

  /** Prepends a tag and a length to everything written since `mark`. */
  wrap(mark: number, tag: number): void {
    const length = this.size - mark;
    this.reserve(10);
    this.varint(length);
    this.varint(tag);
  }

  /** Remembers everything written since `mark` as the bytes of `message`, which must not change before `finish`. */
  remember(message: object, mark: number): void {
    if (this.written.length < maxRemembered) this.written.push({ message, mark, size: this.size });
  }

  /** Writes the bytes of a remembered message again. For any other message, it writes nothing and returns false. */
  repeat(message: object): boolean {
    for (const { message: known, mark, size } of this.written) {
      if (known !== message) continue;
      this.reserve(size - mark);
      this.start -= size - mark;
      this.buffer.copyWithin(this.start, this.buffer.length - size, this.buffer.length - mark);
      return true;
    }
    return false;
  }

  /** Writes a uint32 field, unless it is zero. */
  uint32Field(tag: number, value: number): void {
    if (value !== 0) this.uint32(tag, value);
  }

  /** Like `uint32Field`, but writes zero too, as a member of a oneof requires. */
  uint32(tag: number, value: number): void {
    this.reserve(10);
    this.varint(value >>> 0);
    this.varint(tag);
  }

  /** Writes an int32 or enum field, unless it is zero. */
  int32Field(tag: number, value: number): void {
    if (value === 0) return;
    this.packedInt32(value);
    this.reserve(5);
    this.varint(tag);
  }

  /** Writes one element of a packed int32 or enum field. */
  packedInt32(value: number): void {
    this.reserve(10);
    if ((value | 0) < 0) this.varint64(value >>> 0, 0xffff_ffff);
    else this.varint(value | 0);
  }

  boolField(tag: number, value: boolean): void {
    if (value) this.uint32(tag, 1);
  }

  /** Writes a uint64 field, unless it is zero. @throws WireError if the value is out of range */
  uint64Field(tag: number, value: bigint): void {
    // A typed array splits the value into two 32-bit words, and testing those for zero is cheaper than comparing with
    // 0n. An out-of-range value wraps around when it is stored, so reading it back detects it.
    wide[0] = value;
    const low = words[lowWord]!;
    const high = words[highWord]!;
    if (wide[0] !== value) throw new WireError('range', `${value} does not fit uint64`);
    if ((low | high) === 0) return;
    this.reserve(15);
    if (high === 0) this.varint(low);
    else this.varint64(low, high);
    this.varint(tag);
  }

  /**
   * Writes one element of a packed uint64 field.
   * @throws WireError unless the value is a non-negative integer below 2^53, or a non-negative bigint below 2^64
   */
  compactUint64(value: number | bigint): void {
    if (typeof value === 'bigint') {
      this.wideInteger(value);
      return;
    }
    if (!Number.isSafeInteger(value) || value < 0) throw new WireError('range', `${value} is not an id below 2^53`);
    this.reserve(10);
    if (value < 0x1_0000_0000) this.varint(value);
    else this.varint64(value >>> 0, Math.floor(value / 0x1_0000_0000));
  }

  private wideInteger(value: bigint): void {
    wide[0] = value;
    if (wide[0] !== value) throw new WireError('range', `${value} does not fit uint64`);
    this.reserve(10);
    const high = words[highWord]!;
    if (high === 0) this.varint(words[lowWord]!);
    else this.varint64(words[lowWord]!, high);
  }

  bytesField(tag: number, value: Uint8Array): void {
    if (value.length > 0) this.bytes(tag, value);
  }

  /** Like `bytesField`, but writes empty bytes too, as an element of a repeated field requires. */
  bytes(tag: number, value: Uint8Array): void {
    this.raw(value);
    this.reserve(10);
    this.varint(value.length);
    this.varint(tag);
  }

  /** Writes a repeated field of short byte strings. The tag must fit in one byte. */
  manyBytes(tag: number, values: readonly Uint8Array[]): void {
    let maxBytes = 0;
    for (let index = 0; index < values.length; index++) maxBytes += values[index]!.length + 6;
    this.reserve(maxBytes);
    const buffer = this.buffer;
    let from = this.start;
    for (let index = values.length - 1; index >= 0; index--) {
      const value = values[index]!;
      const length = value.length;
      from -= length;
      buffer.set(value, from);
      if (length < 0x80) buffer[--from] = length;
      else {
        this.start = from;
        this.varint(length);
        from = this.start;
      }
      buffer[--from] = tag;
    }
    this.start = from;
  }

  stringField(tag: number, value: string): void {
    const length = value.length;
    if (length === 0) return;
    this.reserve(length + 10);
    const buffer = this.buffer;
    const from = this.start - length;
    for (let index = 0; index < length; index++) {
      const unit = value.charCodeAt(index);
      if (unit >= 0x80) {
        this.bytes(tag, Buffer.from(value, 'utf8'));
        return;
      }
      buffer[from + index] = unit;
    }
    this.start = from;
    this.varint(length);
    this.varint(tag);
  }

  raw(value: Uint8Array): void {
    const length = value.length;
    this.reserve(length);
    const from = this.start - length;
    this.start = from;
    if (length > 8) {
      this.buffer.set(value, from);
      return;
    }
    const buffer = this.buffer;
    for (let index = 0; index < length; index++) buffer[from + index] = value[index]!;
  }

  finish(): Uint8Array {
    return this.buffer.subarray(this.start);
  }

  private reserve(count: number): void {
    if (this.start < count) this.grow(count);
  }

  private grow(count: number): void {
    const size = this.size;
    const next = Buffer.allocUnsafe(Math.max(2 * this.buffer.length, size + count));
    next.set(this.buffer.subarray(this.start), next.length - size);
    this.buffer = next;
    this.start = next.length - size;
  }

  private varint(value: number): void {
    const buffer = this.buffer;
    if (value < 0x80) {
      buffer[--this.start] = value;
      return;
    }
    let from = this.start - (value < 0x4000 ? 2 : value < 0x20_0000 ? 3 : value < 0x1000_0000 ? 4 : 5);
    this.start = from;
    while (value > 0x7f) {
      buffer[from++] = (value & 0x7f) | 0x80;
      value >>>= 7;
    }
    buffer[from] = value;
  }

  private varint64(low: number, high: number): void {
    let length = 5;
    for (let rest = high >>> 3; rest > 0; rest >>>= 7) length++;
    const buffer = this.buffer;
    let from = this.start - length;
    this.start = from;
    while (high > 0) {
      buffer[from++] = (low & 0x7f) | 0x80;
      low = ((low >>> 7) | (high << 25)) >>> 0;
      high >>>= 7;
    }
    while (low > 0x7f) {
      buffer[from++] = (low & 0x7f) | 0x80;
      low >>>= 7;
    }
    buffer[from] = low;
  }
}
