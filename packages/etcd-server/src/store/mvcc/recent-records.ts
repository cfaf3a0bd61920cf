import type { Revision } from './revision.js';

/** The default size of the cache in bytes, for its young and old generation together. */
const defaultBytes = 16 * 1024 * 1024;
/** Longer records are not cached. Copying them costs more than reading the disk, and a few would fill the cache. */
const maxRecordBytes = 64 * 1024;
/** Heap bytes of one map entry, including its key and the map's spare capacity. */
const entryBytes = 96;
/** The fraction of a generation's budget that is set aside for its map. */
const mapShare = 1 / 4;
const lengthBytes = 4;

interface Generation {
  /** The records, each preceded by its length. */
  readonly memory: Buffer;
  readonly offsets: Map<number | string, number>;
  /** Bytes of `memory` that are in use. */
  end: number;
}

/**
 * A cache of recently written or read records (encoded key-values), for an engine on disk. The record of a revision
 * never changes, so entries stay valid as long as the store is not replaced.
 *
 * New and used records go into the young generation. When that is full, the old generation is dropped as a whole.
 * Records are copied into the generation's buffer, so that the cache does not retain the larger buffers that they came
 * from. The size limit covers the buffers and the maps.
 */
export class RecentRecords {
  readonly #memoryBytes: number;
  readonly #maxEntries: number;
  #young: Generation | undefined;
  #old: Generation | undefined;

  constructor(bytes = defaultBytes) {
    this.#memoryBytes = Math.floor((bytes / 2) * (1 - mapShare));
    this.#maxEntries = ((bytes / 2) * mapShare) / entryBytes;
  }

  /** The caller must not change or keep the result. */
  get(revision: Revision): Uint8Array | undefined {
    const name = revisionName(revision);
    const young = recordIn(this.#young, name);
    if (young !== undefined) return young;
    const old = recordIn(this.#old, name);
    if (old !== undefined) this.#add(name, old);
    return old;
  }

  add(revision: Revision, record: Uint8Array): void {
    if (record.length <= maxRecordBytes) this.#add(revisionName(revision), record);
  }

  #add(name: number | string, record: Uint8Array): void {
    const bytes = lengthBytes + record.length;
    let young = this.#young;
    if (young === undefined || young.end + bytes > this.#memoryBytes || young.offsets.size >= this.#maxEntries) {
      this.#old = young;
      young = this.#young = { memory: Buffer.allocUnsafeSlow(this.#memoryBytes), offsets: new Map(), end: 0 };
    }
    young.memory.set(record, young.memory.writeUInt32LE(record.length, young.end));
    young.offsets.set(name, young.end);
    young.end += bytes;
  }
}

/**
 * Returns a unique map key for a revision. It is a plain number if `sub` is 0, which is the common case because most
 * writes change one key.
 */
export function revisionName({ main, sub }: Revision): number | string {
  return sub === 0 ? main : `${main}/${sub}`;
}

function recordIn(generation: Generation | undefined, name: number | string): Uint8Array | undefined {
  const offset = generation?.offsets.get(name);
  if (generation === undefined || offset === undefined) return undefined;
  const start = offset + lengthBytes;
  return generation.memory.subarray(start, start + generation.memory.readUInt32LE(offset));
}
