import type { KeyString } from '@tikv-client/etcd-server/internal/state';
import type { Table } from '../format/layout.js';
import type { RowReader } from './tikv-access.js';

/** A row of a table. In a scan of keys only, its value is empty. */
export interface Row {
  readonly name: KeyString;
  readonly value: Uint8Array;
}

export interface ScanOptions {
  /** The name of the first row. @default the start of the table */
  readonly start?: KeyString | undefined;
  /** The exclusive upper bound. @default the end of the table */
  readonly end?: KeyString | undefined;
  readonly reverse?: boolean | undefined;
  readonly keyOnly?: boolean | undefined;
  /** The maximum number of rows. @default all */
  readonly limit?: number | undefined;
  /** The number of rows to request first. */
  readonly firstPageRows?: number | undefined;
  /** Whether a row can hold a client's value. @default false */
  readonly hasLargeRows?: boolean | undefined;
  /** The time limit of each page, in milliseconds. @default the TiKV client's */
  readonly timeoutMs?: number | undefined;
}

/** TiKV limits a scan by rows and not by size, so each page is sized from the rows of the one before. */
const pageBytes = 2 * 1024 * 1024;
const maxSmallRows = 4096;
/**
 * The row limit for pages that hold clients' values. Large values can follow small ones, so the previous page's size is
 * not a safe guide.
 */
const maxLargeRows = 100;

/** Reads the rows of a range page by page. No page is empty. */
export async function* scanRows(reader: RowReader, table: Table, options: ScanOptions = {}): AsyncGenerator<Row[]> {
  const { reverse = false, keyOnly = false, timeoutMs } = options;
  const maxPageRows = options.hasLargeRows === true && !keyOnly ? maxLargeRows : maxSmallRows;
  let { start = '', end, limit: left = Infinity, firstPageRows: pageRows = keyOnly ? 1024 : 32 } = options;
  while (left > 0 && (end === undefined || start < end)) {
    const range = { start: table.keyOf(start), end: end === undefined ? table.end : table.keyOf(end) };
    const limit = Math.min(left, pageRows);
    const request = { limit, keyOnly, timeoutMs };
    const pairs = await (reverse ? reader.reverseScan(range, request) : reader.scan(range, request));
    if (pairs.length === 0) return;
    let bytes = 0;
    const rows = pairs.map(({ key, value }) => {
      bytes += key.length + value.length;
      return { name: table.nameOf(key), value };
    });
    const last = rows.at(-1)!.name;
    yield rows;
    if (pairs.length < limit) return;
    if (reverse) end = last;
    else start = `${last}\0`;
    left -= limit;
    pageRows = Math.min(Math.ceil((limit * pageBytes) / bytes), 16 * limit, maxPageRows);
  }
}
