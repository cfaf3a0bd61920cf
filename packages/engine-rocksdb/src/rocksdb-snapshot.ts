import type { EngineRange, EngineSnapshot, IterateOptions, PairVisitor } from '@tikv-client/engine';
import type { RocksDbSession } from './binding.js';
import type { FamilyKeys } from './family-keys.js';
import { readKeys } from './grouped-reads.js';
import { readRows } from './read-rows.js';
import type { RowSize } from './read-rows.js';

const sampledRows = 1_000;

/** A snapshot of the database. RocksDB retains its data until it is closed and its last read has completed. */
export class RocksDbSnapshot implements EngineSnapshot {
  readonly #session: RocksDbSession;
  readonly #families: FamilyKeys;
  readonly #rowSize: RowSize;
  #isClosed = false;

  constructor(session: RocksDbSession, families: FamilyKeys, rowSize: RowSize) {
    this.#session = session;
    this.#families = families;
    this.#rowSize = rowSize;
  }

  async get(key: Uint8Array, family = 'default'): Promise<Uint8Array | undefined> {
    return (await this.getMany([key], family))[0];
  }

  async getMany(keys: readonly Uint8Array[], family = 'default'): Promise<(Uint8Array | undefined)[]> {
    this.#assertOpen();
    return readKeys(
      this.#session,
      keys.map((key) => this.#families.keyOf(family, key)),
    );
  }

  async iterate({ family = 'default', reverse = false, ...range }: IterateOptions, visit: PairVisitor): Promise<void> {
    this.#assertOpen();
    const bounds = this.#families.rangeOf(family, range);
    if (bounds === undefined) return;
    await readRows(
      this.#session,
      { ...bounds, reverse },
      this.#rowSize,
      ({ key, value }) => visit(key.subarray(1), value!) !== false,
    );
  }

  async countKeys(range: EngineRange = {}, family = 'default'): Promise<number> {
    this.#assertOpen();
    const bounds = this.#families.rangeOf(family, range);
    let count = 0;
    if (bounds !== undefined) {
      await readRows(this.#session, bounds, 'keys alone', () => {
        count += 1;
        return true;
      });
    }
    return count;
  }

  /** Extrapolates from the size of the first 1,000 pairs and the number of keys. */
  async approximateSize(range: EngineRange = {}, family = 'default'): Promise<number> {
    let [rows, bytes] = [0, 0];
    await this.iterate({ ...range, family }, (key, value) => {
      rows += 1;
      bytes += key.length + value.length;
      return rows < sampledRows;
    });
    return rows < sampledRows ? bytes : Math.round((await this.countKeys(range, family)) * (bytes / rows));
  }

  close(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    void this.#session.close();
  }

  #assertOpen(): void {
    if (this.#isClosed) throw new Error('the snapshot is closed');
  }
}
