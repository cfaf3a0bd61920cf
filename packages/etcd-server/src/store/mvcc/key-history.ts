import type { KeyString } from '../key-string.js';

/** A key's index entry at one revision. */
export interface KeyState {
  readonly key: KeyString;
  readonly main: number;
  readonly sub: number;
  /** The main revision of the put that created the key. */
  readonly created: number;
  readonly version: number;
  /** The length of the stored record. */
  readonly bytes: number;
}

/** One revision of a key. A tombstone has version 0. */
export type KeyRevision = Omit<KeyState, 'key'>;

/** Called for each revision that compaction has dropped. `bytes` is the size of its record. */
export type DroppedRecord = (main: number, sub: number, tombstone: boolean, bytes: number) => void;

/** Numbers per revision in `#older`: main, sub, created, version and bytes. */
const stride = 5;

/** The heap of a history besides its key's characters: the object, its slot in a leaf, and the string's header. */
const historyBytes = 112;
/** The heap of an array without its elements. */
const arrayBytes = 48;

/** Estimates the heap that the history of one key takes, in bytes. */
export function historyHeapBytes(keyLength: number, revisions: number): number {
  const bytes = historyBytes + keyLength;
  if (revisions === 1) return bytes;
  const length = (revisions - 1) * stride;
  // V8 grows a full array by half, plus 16 elements.
  return bytes + arrayBytes + 8 * (length === stride ? length : length * 1.5 + 16);
}

/**
 * The readable revisions of one key, without its values. The newest revision is stored inline, so a key with a single
 * revision costs one small object.
 */
export class KeyHistory {
  readonly key: KeyString;
  #main: number;
  #sub: number;
  #created: number;
  #version: number;
  #bytes: number;
  /** Earlier revisions, ascending. Undefined if there are none. */
  #older: number[] | undefined;

  constructor(key: KeyString, { main, sub, created, version, bytes }: KeyRevision) {
    this.key = key;
    this.#main = main;
    this.#sub = sub;
    this.#created = created;
    this.#version = version;
    this.#bytes = bytes;
  }

  /** False if the newest revision is a tombstone. */
  get isLive(): boolean {
    return this.#version > 0;
  }

  /** The main revision of the key's latest change. */
  get modified(): number {
    return this.#main;
  }

  /** An estimate of the heap that this history takes, in bytes. */
  get heapBytes(): number {
    return historyHeapBytes(this.key.length, 1 + (this.#older?.length ?? 0) / stride);
  }

  /** Adds a revision that is newer than all others. */
  append({ main, sub, created, version, bytes }: KeyRevision): void {
    // A literal has no spare capacity, whereas the first `push` reserves 16 more elements.
    if (this.#older === undefined) this.#older = [this.#main, this.#sub, this.#created, this.#version, this.#bytes];
    else this.#older.push(this.#main, this.#sub, this.#created, this.#version, this.#bytes);
    this.#main = main;
    this.#sub = sub;
    this.#created = created;
    this.#version = version;
    this.#bytes = bytes;
  }

  /** Returns the key as it was at `revision`, or undefined if it did not exist then. */
  at(revision: number): KeyState | undefined {
    const { key } = this;
    if (this.#main <= revision) {
      if (!this.isLive) return undefined;
      return {
        key,
        main: this.#main,
        sub: this.#sub,
        created: this.#created,
        version: this.#version,
        bytes: this.#bytes,
      };
    }
    const older = this.#older;
    if (older === undefined || older[0]! > revision) return undefined;
    const at = newestUpTo(older, revision);
    const version = older[at + 3]!;
    if (version === 0) return undefined;
    return { key, main: older[at]!, sub: older[at + 1]!, created: older[at + 2]!, version, bytes: older[at + 4]! };
  }

  /**
   * Drops the revisions that no read at `revision` or later needs. A tombstone at exactly `revision` stays, because a
   * watch may start there.
   *
   * @returns False if no revision is left. The history must then be discarded.
   */
  compact(revision: number, dropped: DroppedRecord): boolean {
    const older = this.#older;
    if (older !== undefined) {
      let at = 0;
      for (; at < older.length; at += stride) {
        const main = older[at]!;
        const isTombstone = older[at + 3] === 0;
        const isObsolete = isTombstone ? main < revision : (older[at + stride] ?? this.#main) <= revision;
        if (!isObsolete) break;
        dropped(main, older[at + 1]!, isTombstone, older[at + 4]!);
      }
      if (at > 0) this.#older = at === older.length ? undefined : older.slice(at);
    }
    if (this.isLive || this.#main >= revision) return true;
    dropped(this.#main, this.#sub, true, this.#bytes);
    return false;
  }
}

/**
 * Returns the offset of the newest revision that is not after `revision`. The oldest of `revisions` must not be after
 * `revision`.
 */
function newestUpTo(revisions: readonly number[], revision: number): number {
  let low = 0;
  let high = revisions.length / stride;
  while (low + 1 < high) {
    const middle = (low + high) >>> 1;
    if (revisions[middle * stride]! <= revision) low = middle;
    else high = middle;
  }
  return low * stride;
}
