import type { RocksDbRange, RocksDbRow, RocksDbSession } from './binding.js';
import { throwEngineError } from './engine-error.js';

/** The target size of one page of a range read, and its maximum number of rows. */
const pageBytes = 512 * 1024;
const maxPageRows = 256;

/** A moving average of row sizes, which determines how many rows to request per page. */
export class RowSize {
  #mean = 1_024;

  get pageRows(): number {
    return Math.min(maxPageRows, Math.max(2, Math.floor(pageBytes / this.#mean)));
  }

  learn(rows: readonly RocksDbRow[]): void {
    let bytes = 0;
    for (const { key, value } of rows) bytes += key.length + (value?.length ?? 0);
    if (rows.length > 0) this.#mean = (this.#mean + bytes / rows.length) / 2;
  }
}

/** Visits the rows of a range, a page at a time, until `visit` returns false. The session must be a snapshot. */
export async function readRows(
  session: RocksDbSession,
  range: RocksDbRange,
  rowSize: RowSize | 'keys alone',
  visit: (row: RocksDbRow) => boolean,
): Promise<void> {
  let rest = range;
  for (;;) {
    const limit = rowSize === 'keys alone' ? maxPageRows : rowSize.pageRows;
    const rows = await readPage(session, { ...rest, limit }, rowSize !== 'keys alone');
    if (rows.length === 0 && rest.reverse === true) await confirmEmpty(session, rest);
    if (rowSize !== 'keys alone') rowSize.learn(rows);
    const isLast = rows.length < limit;
    // Copy the key, because the visitor may modify it.
    const last = isLast ? undefined : Uint8Array.from(rows.at(-1)!.key);
    for (const row of rows) if (!visit(row)) return;
    if (last === undefined) return;
    rest = range.reverse === true ? { ...rest, lt: last } : { ...rest, gte: undefined, gt: last };
  }
}

/**
 * Checks with a forward read that a range is really empty, after a reverse read found nothing in it. Rejects if it is
 * not.
 *
 * The binding can hide an error in a reverse read. It first seeks to the upper bound. If that fails, it seeks to the
 * database's last key, which clears the error and lies outside the range, so the range looks empty. Forward reads do
 * report errors.
 */
async function confirmEmpty(session: RocksDbSession, range: RocksDbRange): Promise<void> {
  const rows = await readPage(session, { ...range, reverse: false, limit: 1 }, false);
  if (rows.length === 0) return;
  // Repeats the failed seek, to reject with RocksDB's own error.
  await readPage(session, { gte: range.lt, limit: 1 }, false);
  throw new Error('RocksDB failed to seek to the start of a reverse scan');
}

function readPage(session: RocksDbSession, range: RocksDbRange, values: boolean): Promise<RocksDbRow[]> {
  return new Promise<RocksDbRow[]>((resolve, reject) => {
    const rows: RocksDbRow[] = [];
    // Make the capacity one more than the limit. The binding treats a read that does not fill the capacity as the end
    // of the iteration, so it needs no second read to find the end.
    const iterator = session.iterator(range, { capacity: range.limit! + 1, values });
    iterator.on('data', (row) => void rows.push(row));
    iterator.on('error', reject);
    iterator.on('close', () => resolve(rows));
  }).catch(throwEngineError);
}
