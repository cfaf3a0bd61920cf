import type { KeyString } from '@tikv-client/etcd-server/internal/state';
import type { Layout } from '../format/layout.js';
import { scanRows } from './scan-rows.js';
import type { Row, ScanOptions } from './scan-rows.js';
import type { RowReader } from './tikv-access.js';

/**
 * Changes to apply on top of a TiKV snapshot. Each changed etcd key maps to its record (an encoded `mvccpb.KeyValue`),
 * or to `undefined` if it was deleted.
 */
export type Overlay = ReadonlyMap<KeyString, Uint8Array | undefined>;

/** A range of etcd keys. `end` is exclusive, and `undefined` means no upper bound. */
export interface Span {
  readonly start: KeyString;
  readonly end: KeyString | undefined;
}

/** The etcd keys at one revision: a TiKV snapshot, overlaid with the changes between that snapshot and the revision. */
export class KeyView {
  readonly #reader: RowReader;
  readonly #layout: Layout;
  readonly #overlay: Overlay;

  constructor(reader: RowReader, layout: Layout, overlay: Overlay = new Map()) {
    this.#reader = reader;
    this.#layout = layout;
    this.#overlay = overlay;
  }

  async get(key: KeyString): Promise<Uint8Array | undefined> {
    return this.#mayBeStored(key) ? this.#reader.get(this.#layout.keys.keyOf(key)) : this.#overlay.get(key);
  }

  /** Returns the records of the keys, in their order. */
  async getMany(keys: readonly KeyString[]): Promise<(Uint8Array | undefined)[]> {
    const stored = keys.filter((key) => this.#mayBeStored(key)).map((key) => this.#layout.keys.keyOf(key));
    const found = stored.length === 0 ? [] : await this.#reader.batchGet(stored);
    let next = 0;
    return keys.map((key) => (this.#mayBeStored(key) ? found[next++] : this.#overlay.get(key)));
  }

  /** Reads a range page by page. It may return more rows than `limit`. */
  async *scan(span: Span, options: Pick<ScanOptions, 'keyOnly' | 'limit' | 'reverse'>): AsyncGenerator<Row[]> {
    const { keyOnly, limit = Infinity, reverse = false } = options;
    const { start, end } = span;
    const isBefore = (a: KeyString, b: KeyString): boolean => (reverse ? a > b : a < b);
    const changed = [...this.#overlay.keys()]
      .filter((key) => key >= start && (end === undefined || key < end))
      .toSorted((a, b) => (isBefore(a, b) ? -1 : 1));
    let next = 0;
    const addChanged = (rows: Row[], before: KeyString | undefined): void => {
      for (; next < changed.length && (before === undefined || isBefore(changed[next]!, before)); next += 1) {
        const name = changed[next]!;
        const value = this.#overlay.get(name);
        if (value !== undefined) rows.push({ name, value });
      }
    };
    // Each change can hide one stored row.
    const storedLimit = limit + changed.length;
    let scanned = 0;
    const scan = { start, end, keyOnly, reverse, limit: storedLimit, hasLargeRows: true };
    for await (const stored of scanRows(this.#reader, this.#layout.keys, scan)) {
      scanned += stored.length;
      const rows: Row[] = [];
      for (const row of stored) {
        addChanged(rows, row.name);
        if (changed[next] !== row.name) rows.push(row);
      }
      yield rows;
    }
    if (scanned === storedLimit) return;
    const rest: Row[] = [];
    addChanged(rest, undefined);
    yield rest;
  }

  #mayBeStored(key: KeyString): boolean {
    return key.length <= this.#layout.maxKeyBytes && !this.#overlay.has(key);
  }
}
