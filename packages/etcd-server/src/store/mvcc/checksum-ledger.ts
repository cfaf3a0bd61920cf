import type { NextTurn } from '../work-in-turns.js';
import { concatCrc32c, crc32cShift } from './crc32c.js';
import type { Revision } from './revision.js';

/** The ledger grows and shrinks by blocks of this many entries, so that it is never copied as a whole. */
const blockBits = 10;
const blockEntries = 1 << blockBits;
export const checksumBytes = 21;

interface Block {
  readonly mains: Float64Array;
  readonly subs: Uint32Array;
  readonly checksums: Int32Array;
  /** The `crc32cShift` of each record's length. */
  readonly shifts: Int32Array;
  /** 1 for the records that the running compaction has dropped. */
  readonly marks: Uint8Array;
}

/**
 * The CRC-32C of each stored record up to some revision, in revision order. The CRC of a concatenation follows from the
 * CRCs and lengths of its parts, so a compaction can hash these records without reading them again.
 */
export class ChecksumLedger {
  /** The ledger has all stored records up to this revision. */
  upTo = -1;
  readonly #blocks: Block[] = [];
  #size = 0;

  /** The memory that the entries take outside the heap, in bytes. */
  get bytes(): number {
    return this.#size * checksumBytes;
  }

  /** Forgets all records. */
  clear(): void {
    this.upTo = -1;
    this.#blocks.length = 0;
    this.#size = 0;
  }

  /** Adds a record that is newer than all others, with the checksum and length of its hashed bytes. */
  add({ main, sub }: Revision, checksum: number, length: number): void {
    const at = this.#size % blockEntries;
    if (at === 0) this.#blocks.push(newBlock());
    const block = this.#blocks[this.#size >>> blockBits]!;
    block.mains[at] = main;
    block.subs[at] = sub;
    block.checksums[at] = checksum;
    block.shifts[at] = crc32cShift(length);
    block.marks[at] = 0;
    this.#size += 1;
  }

  /** Marks a record for the next `sweep`. Ignores an unknown record, which a corrupt engine may have lost. */
  drop(main: number, sub: number): void {
    let low = 0;
    let high = this.#size;
    while (low < high) {
      const middle = (low + high) >>> 1;
      const { mains, subs, marks } = this.#blocks[middle >>> blockBits]!;
      const at = middle % blockEntries;
      const order = mains[at]! - main || subs[at]! - sub;
      if (order < 0) low = middle + 1;
      else if (order > 0) high = middle;
      else {
        marks[at] = 1;
        return;
      }
    }
  }

  /**
   * Removes the marked records, and returns etcd's hash of the compaction that has dropped them. That hash covers all
   * records after the previous compaction, and those of the earlier records that remain.
   *
   * @param seed The CRC of the bytes that precede the first record.
   * @param before The revision of the previous compaction.
   */
  async sweep(seed: number, before: number, pause: NextTurn): Promise<number> {
    let hash = seed | 0;
    let kept = 0;
    for (let first = 0; first < this.#size; first += blockEntries) {
      if (first > 0) await pause();
      const count = Math.min(blockEntries, this.#size - first);
      hash = hashBlock(this.#blocks[first >>> blockBits]!, count, before, hash);
      kept = this.#moveUnmarked(first, count, kept);
    }
    this.#size = kept;
    this.#blocks.length = Math.ceil(kept / blockEntries);
    return hash >>> 0;
  }

  /** Moves the unmarked entries of the block that starts at `first` down to `target`. Returns the entry after them. */
  #moveUnmarked(first: number, count: number, target: number): number {
    const { marks } = this.#blocks[first >>> blockBits]!;
    let next = target;
    for (let at = 0; at < count; at += 1) if (marks[at] === 0) this.#move(first + at, next++);
    return next;
  }

  #move(fromEntry: number, toEntry: number): void {
    const source = this.#blocks[fromEntry >>> blockBits]!;
    const target = this.#blocks[toEntry >>> blockBits]!;
    const from = fromEntry % blockEntries;
    const to = toEntry % blockEntries;
    target.mains[to] = source.mains[from]!;
    target.subs[to] = source.subs[from]!;
    target.checksums[to] = source.checksums[from]!;
    target.shifts[to] = source.shifts[from]!;
    target.marks[to] = 0;
  }
}

function hashBlock({ mains, checksums, shifts, marks }: Block, count: number, before: number, seed: number): number {
  let hash = seed;
  for (let at = 0; at < count; at += 1) {
    const isKept = marks[at] === 0;
    if (mains[at]! > before || isKept) hash = concatCrc32c(hash, checksums[at]!, shifts[at]!) | 0;
  }
  return hash;
}

function newBlock(): Block {
  return {
    mains: new Float64Array(blockEntries),
    subs: new Uint32Array(blockEntries),
    checksums: new Int32Array(blockEntries),
    shifts: new Int32Array(blockEntries),
    marks: new Uint8Array(blockEntries),
  };
}
