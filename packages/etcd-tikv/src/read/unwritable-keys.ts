import type { Caller } from '@tikv-client/etcd-server/internal';
import type { AuthTable, KeyString } from '@tikv-client/etcd-server/internal/state';
import type { Table } from '../format/layout.js';
import { scanRows } from './scan-rows.js';
import type { Row } from './scan-rows.js';
import type { RowReader } from './tikv-access.js';

const pageRows = 16;

/**
 * Yields the keys attached to a lease that a caller may not write. It skips over the ranges that the caller may write,
 * so its cost grows with the number of the caller's permissions and not with the number of the lease's keys.
 */
export async function* unwritableKeys(
  reader: RowReader,
  attachments: Table,
  { auth, caller }: { readonly auth: AuthTable; readonly caller: Caller },
  timeoutMs?: number,
): AsyncGenerator<Row> {
  let start: KeyString | undefined = '';
  while (start !== undefined) {
    const page: AsyncGenerator<Row[]> = scanRows(reader, attachments, { start, limit: pageRows, timeoutMs });
    start = undefined;
    for await (const rows of page) {
      for (const row of rows) {
        const end = auth.writableUntil(caller, row.name);
        if (end === row.name) yield row;
        if (rows.length === pageRows) start = end === row.name ? `${end}\0` : end;
      }
    }
  }
}
