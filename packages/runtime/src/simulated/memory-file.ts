import type { Random } from '../random.js';

/** An in-memory file that tracks which bytes would survive a power failure. */
export class MemoryFile {
  #bytes: Uint8Array;
  #size: number;
  /** The length of the prefix that is unchanged since the last sync. */
  #kept: number;
  /** The synced bytes after that prefix, if the file has been truncated since. */
  #cutOff = new Uint8Array();
  #syncHasFailed = false;
  /** The maximum number of preallocated zeros that follow the data after a crash. */
  zerosAhead = 0;

  constructor(synced: Uint8Array = new Uint8Array()) {
    this.#bytes = synced;
    this.#size = synced.length;
    this.#kept = synced.length;
  }

  get size(): number {
    return this.#size;
  }

  read(offset: number, length: number): Uint8Array {
    return this.#bytes.slice(offset, Math.min(offset + length, this.#size));
  }

  append(bytes: Uint8Array): void {
    const size = this.#size + bytes.length;
    this.#reserve(size);
    this.#bytes.set(bytes, this.#size);
    this.#size = size;
  }

  truncate(size: number): void {
    if (size < this.#kept) {
      const cut = this.#bytes.slice(size, this.#kept);
      this.#cutOff = concat(cut, this.#cutOff);
      this.#kept = size;
    }
    this.#reserve(size);
    this.#bytes.fill(0, Math.min(size, this.#size), Math.max(size, this.#size));
    this.#size = size;
  }

  /** Flips one bit of the byte at `offset`, to simulate bit rot. */
  flipBit(offset: number, bit: number): void {
    this.#bytes[offset]! ^= 1 << bit;
  }

  sync(): void {
    if (this.#syncHasFailed) return;
    this.#kept = this.#size;
    this.#cutOff = new Uint8Array();
  }

  /** Records a failed sync. The kernel marks the unwritten pages clean, so no later sync writes them. */
  syncFailed(): void {
    this.#syncHasFailed = true;
  }

  /** Returns the file that survives a power failure. Without `random`, everything written survives. */
  survivor(random: Random | undefined): MemoryFile {
    const file = this.#survivor(random);
    if (this.zerosAhead > 0) file.append(new Uint8Array(random?.below(this.zerosAhead + 1) ?? this.zerosAhead));
    file.sync();
    return file;
  }

  #survivor(random: Random | undefined): MemoryFile {
    const written = this.#bytes.slice(0, this.#size);
    if (random === undefined) return new MemoryFile(written);
    const synced = concat(this.#bytes.subarray(0, this.#kept), this.#cutOff);
    if (this.#kept === this.#size && this.#cutOff.length === 0) return new MemoryFile(synced);
    const tornAt = this.#kept + random.below(this.#size - this.#kept + 1);
    switch (random.below(4)) {
      case 0:
        return new MemoryFile(synced);
      case 1:
        return new MemoryFile(written);
      case 2:
        return new MemoryFile(written.slice(0, tornAt));
      default:
        // The new length has reached the disk, but the data has not.
        return new MemoryFile(written.fill(0, tornAt));
    }
  }

  #reserve(size: number): void {
    if (size <= this.#bytes.length) return;
    const grown = new Uint8Array(Math.max(size, 2 * this.#bytes.length));
    grown.set(this.#bytes.subarray(0, this.#size));
    this.#bytes = grown;
  }
}

function concat(first: Uint8Array, second: Uint8Array): Uint8Array<ArrayBuffer> {
  const joined = new Uint8Array(first.length + second.length);
  joined.set(first);
  joined.set(second, first.length);
  return joined;
}
