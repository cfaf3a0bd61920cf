import type { Change } from '@tikv-client/etcd-server/internal/state';
import { logName } from '../format/layout.js';
import type { Layout, Table } from '../format/layout.js';
import { decodeLogRow } from '../format/log-row.js';
import type { BatchBase } from '../format/log-row.js';
import { scanRows } from './scan-rows.js';
import type { Row } from './scan-rows.js';
import type { RowReader } from './tikv-access.js';

/** An empty store is at revision 1, which has no changes. */
const firstChangedRevision = 2;

/** Returns the timestamp and revision of the store just before the batch of commands that wrote `revision`. */
export async function findBatch(reader: RowReader, { log }: Layout, revision: number): Promise<BatchBase> {
  const [pair] = await reader.scan({ start: log.keyOf(logName(revision, 0)), end: log.end }, { limit: 1 });
  const row = pair === undefined ? undefined : decodeLogRow(pair.value);
  if (row === undefined || row.changes[0]!.main > revision) throw missing(revision);
  return { baseTs: row.baseTs, baseRevision: row.baseRevision };
}

/**
 * Passes the changes of the revisions `from` to `to` to `take`, until `take` returns false. Every revision has at least
 * one change, so a gap in the log is an error and is not skipped.
 */
export async function readLog(
  reader: RowReader,
  { log }: Layout,
  { from, to }: { readonly from: number; readonly to: number },
  take: (change: Change) => boolean,
): Promise<void> {
  const first = Math.max(from, firstChangedRevision);
  if (first > to) return;
  let last: Pick<Change, 'main' | 'sub'> | undefined;
  for await (const rows of logRows(reader, log, first, to)) {
    for (const { value } of rows) {
      for (const change of decodeLogRow(value).changes) {
        const { main, sub } = change;
        if (main < first) continue;
        const nextRevision = (last?.main ?? first - 1) + 1;
        const follows = sub === 0 ? main === nextRevision : main === last?.main && sub === last.sub + 1;
        if (!follows) throw missing(nextRevision);
        if (main > to || !take(change)) return;
        last = change;
      }
    }
  }
  if (last?.main !== to) throw missing((last?.main ?? first - 1) + 1);
}

/**
 * Reads the log rows that can hold these revisions. A row is named after its last change, so the first row named after
 * `to` is read too.
 */
async function* logRows(reader: RowReader, log: Table, from: number, to: number): AsyncGenerator<Row[]> {
  const end = logName(to + 1, 0);
  yield* scanRows(reader, log, { start: logName(from, 0), end, firstPageRows: 8, hasLargeRows: true });
  yield* scanRows(reader, log, { start: end, limit: 1 });
}

/** The error for a log that lacks changes which have not been compacted. */
class LogGapError extends Error {
  override readonly name = 'LogGapError';
}

function missing(revision: number): LogGapError {
  return new LogGapError(`the event log in TiKV has a gap at revision ${revision}`);
}
