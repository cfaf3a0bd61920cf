/** A value, or the index of a value in a `PackedValues`. */
export type Slot = Uint8Array | number;

/** Longer values are not packed, because the overhead of a separate buffer is small compared with their size. */
export const maxPackedBytes = 4096;
/** The memory that an unpacked short value may retain: its typed array and a share of Node's buffer pool. */
const looseValueBytes = 2048;

/**
 * Short values that are copied into one immutable buffer. Each costs four bytes instead of a typed array, and none
 * keeps unrelated memory alive.
 */
export class PackedValues {
  static readonly empty: PackedValues = new PackedValues(Buffer.allocUnsafeSlow(0), new Uint32Array(1));
  readonly #bytes: Buffer;
  /** Value `i` lies between `#offsets[i]` and `#offsets[i + 1]`. */
  readonly #offsets: Uint32Array;

  private constructor(bytes: Buffer, offsets: Uint32Array) {
    this.#bytes = bytes;
    this.#offsets = offsets;
  }

  read(slot: Slot): Uint8Array {
    if (typeof slot !== 'number') return slot;
    return this.#bytes.subarray(this.#offsets[slot], this.#offsets[slot + 1]);
  }

  /** Returns the length of a value without creating a view. */
  lengthOf(slot: Slot): number {
    return typeof slot === 'number' ? this.#offsets[slot + 1]! - this.#offsets[slot]! : slot.length;
  }

  /**
   * Returns packed values for `slots`, and updates `slots` in place. The values are copied into a new buffer only if
   * that frees more than half as many bytes as it copies, so the amortized cost of a write is constant.
   */
  repack(slots: Slot[]): PackedValues {
    let [packedBytes, looseBytes, looseCount, count] = [0, 0, 0, 0];
    for (const slot of slots) {
      if (typeof slot === 'number') packedBytes += this.lengthOf(slot);
      else if (slot.length > maxPackedBytes) continue;
      else {
        looseBytes += slot.length;
        looseCount += 1;
      }
      count += 1;
    }
    const wastedBytes = this.#bytes.length - packedBytes + looseCount * looseValueBytes;
    if (2 * wastedBytes <= packedBytes + looseBytes) return this;
    const bytes = Buffer.allocUnsafeSlow(packedBytes + looseBytes);
    const offsets = new Uint32Array(count + 1);
    let index = 0;
    for (let at = 0; at < slots.length; at += 1) {
      const value = this.read(slots[at]!);
      if (value.length > maxPackedBytes) continue;
      bytes.set(value, offsets[index]);
      offsets[index + 1] = offsets[index]! + value.length;
      slots[at] = index;
      index += 1;
    }
    return new PackedValues(bytes, offsets);
  }
}
