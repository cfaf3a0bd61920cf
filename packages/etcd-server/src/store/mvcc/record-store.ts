import type { Awaitable } from '@tikv-client/engine';
import { mvccpb } from '@tikv-client/etcd-proto';
import type { SpaceReader } from '../store-space.js';
import type { WriteSink } from '../store-writes.js';
import { continueWith } from '../continue-with.js';
import { revisionName } from './recent-records.js';
import type { RecentRecords } from './recent-records.js';
import { revisionKey } from './revision.js';
import type { Revision } from './revision.js';

/** The number of records per engine read. */
const recordsPerFetch = 200;

/** The error for an indexed record that was compacted, or replaced by a snapshot, while it was being fetched. */
export class RecordMissing extends Error {
  override readonly name = 'RecordMissing';
}

type RecordsByName = ReadonlyMap<number | string, Uint8Array>;

const nothing: RecordsByName = new Map();

/** Reads a record that was prefetched, or appended since. */
export type RecordReader = (revision: Revision) => mvccpb.KeyValue;

/**
 * The records of a store, by revision. A record is one revision of one key, encoded as `mvccpb.KeyValue`. Records stay
 * in memory until their batch is written to the engine.
 *
 * Applying a command reads synchronously, from memory and from prefetched records. Other readers may wait for the
 * engine.
 */
export class RecordStore {
  readonly #space: SpaceReader;
  readonly #writes: WriteSink;
  readonly #recent: RecentRecords | undefined;
  /** Records of revisions that are not in the engine yet, by `main` and `sub`. */
  #unwritten = new Map<number, Uint8Array[]>();
  #bytes = 0;
  /** The reader for commands that prefetch nothing. */
  readonly #unwrittenReader = this.#reader(nothing);

  /** `recent` is a cache for an asynchronous engine. */
  constructor(space: SpaceReader, writes: WriteSink, recent?: RecentRecords) {
    this.#space = space;
    this.#writes = writes;
    this.#recent = recent;
  }

  /** The total size of all records and their keys, in bytes. */
  get bytes(): number {
    return this.#bytes;
  }

  /** Adds a record to the current batch. Within one `main`, `sub` must count up from 0. */
  append({ main, sub }: Revision, record: Uint8Array, tombstone: boolean): void {
    const key = revisionKey(main, sub, tombstone);
    if (sub === 0) this.#unwritten.set(main, [record]);
    else this.#unwritten.get(main)!.push(record);
    if (!tombstone) this.#recent?.add({ main, sub }, record);
    this.#writes.put('key', key, record);
    this.#bytes += key.length + record.length;
  }

  /** Signals that the appended records are now in the engine. */
  written(): void {
    if (this.#unwritten.size > 0) this.#unwritten = new Map();
  }

  /** Adjusts the total size, for records that were loaded at startup or dropped by compaction. */
  account(bytes: number): void {
    this.#bytes += bytes;
  }

  /** Fetches the records that a command is about to read. It is synchronous if the engine is. */
  prefetch(revisions: readonly Revision[]): Awaitable<RecordReader> {
    if (revisions.length === 0) return this.#unwrittenReader;
    return continueWith(this.readBytes(revisions), (records) => this.#reader(byRevision(revisions, records)));
  }

  /** Returns the records of these revisions, none of which may be a tombstone. @throws RecordMissing */
  readBytes(revisions: readonly Revision[]): Awaitable<Uint8Array[]> {
    const missing: number[] = [];
    const records = revisions.map((revision, place) => {
      const record = this.#unwritten.get(revision.main)?.[revision.sub] ?? this.#recent?.get(revision);
      if (record === undefined) missing.push(place);
      return record;
    });
    return this.#fetch(revisions, records, missing, 0);
  }

  /**
   * Fetches the records at the indexes `missing`, skipping the first `done`. It loops instead of recursing, because one
   * request may need a million records.
   */
  #fetch(
    revisions: readonly Revision[],
    records: (Uint8Array | undefined)[],
    missing: readonly number[],
    done: number,
  ): Awaitable<Uint8Array[]> {
    for (let from = done; from < missing.length; from += recordsPerFetch) {
      const places = missing.slice(from, from + recordsPerFetch);
      const keys = places.map((place) => revisionKey(revisions[place]!.main, revisions[place]!.sub, false));
      const fill = (found: readonly (Uint8Array | undefined)[]): void => {
        for (const [at, place] of places.entries()) {
          const { main, sub } = revisions[place]!;
          if (found[at] === undefined) throw new RecordMissing(`the record of revision ${main}/${sub} is missing`);
          records[place] = found[at];
          // Long ranges would evict the frequently read records.
          if (missing.length <= recordsPerFetch) this.#recent?.add(revisions[place]!, found[at]);
        }
      };
      const reading = this.#space.getMany(keys, 'key');
      if (reading instanceof Promise) {
        return reading.then((found) => {
          fill(found);
          return this.#fetch(revisions, records, missing, from + recordsPerFetch);
        });
      }
      fill(reading);
    }
    return records as Uint8Array[];
  }

  #reader(prefetched: RecordsByName): RecordReader {
    return (revision) => {
      const { main, sub } = revision;
      const record = this.#unwritten.get(main)?.[sub] ?? prefetched.get(revisionName(revision));
      if (record === undefined) throw new Error(`revision ${main}/${sub} was not prefetched`);
      return mvccpb.KeyValue.decode(record);
    };
  }
}

function byRevision(revisions: readonly Revision[], records: readonly Uint8Array[]): RecordsByName {
  return new Map(revisions.map((revision, place) => [revisionName(revision), records[place]!]));
}
