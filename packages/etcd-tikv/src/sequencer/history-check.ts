import type { Logger } from '@tikv-client/runtime';
import { FutureTimestampError, TxnAbortedByGcError } from 'tikv-client';
import type { KeyHistory } from 'tikv-client';
import { decodeHead } from '../format/head.js';
import type { Head } from '../format/head.js';
import { logName } from '../format/layout.js';
import type { Layout } from '../format/layout.js';
import { decodeLogRow } from '../format/log-row.js';
import type { RowReader, TikvAccess } from '../read/tikv-access.js';

export interface HistoryCheckDeps {
  readonly tikv: TikvAccess;
  readonly layout: Layout;
  readonly logger: Logger;
  /** Reads the versions of a TiKV key. */
  readonly keyHistory: (key: Uint8Array) => Promise<KeyHistory>;
}

/**
 * Returns whether TiKV still has every uncompacted revision. It does not after the GC barrier has expired, or after
 * `tikv restore`: the timestamps in the log may then select another copy of the store, or none.
 */
export async function hasHistory(deps: HistoryCheckDeps, reader: RowReader, head: Head): Promise<boolean> {
  const oldest = Math.max(head.compactRevision, 1);
  if (oldest === head.revision || (await isReadable(deps, reader, oldest))) return true;
  deps.logger.warn('TiKV no longer has the old revisions; compacting to the current one', { revision: head.revision });
  return false;
}

/**
 * Returns whether the history after the revision `oldest` can still be read. A restore rewrites every row, so if the
 * oldest log row is still the version that its batch wrote, all later rows are too.
 */
async function isReadable(
  { keyHistory, layout, tikv }: HistoryCheckDeps,
  reader: RowReader,
  oldest: number,
): Promise<boolean> {
  const { log } = layout;
  const [row] = await reader.scan({ start: log.keyOf(logName(oldest + 1, 0)), end: log.end }, { limit: 1 });
  if (row === undefined) return false;
  const { baseRevision, baseTs, changes } = decodeLogRow(row.value);
  if (changes[0]!.main > oldest + 1) return false;
  const { lock, versions } = await keyHistory(row.key);
  // The row of a committed batch can still be locked, with no committed version yet.
  if (lock?.startTs !== baseTs && versions.find(({ kind }) => kind === 'put')?.startTs !== baseTs) return false;
  try {
    const snapshot = await tikv.snapshot({ timestamp: baseTs });
    snapshot.release();
    const stored = await snapshot.get(layout.head);
    return stored !== undefined && decodeHead(stored).revision === baseRevision;
  } catch (error) {
    if (error instanceof TxnAbortedByGcError || error instanceof FutureTimestampError) return false;
    throw error;
  }
}
