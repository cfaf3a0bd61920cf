import { decodeBytes } from '@tikv-client/codec';
import type { SyncEngineReader, WriteBatch } from '@tikv-client/engine';
import { cdcpb } from '@tikv-client/kvproto';
import { changeRow } from '@tikv-client/percolator/internal';
import type { ChangePage } from '@tikv-client/percolator/internal';
import { tombstoneFamily } from '../region/region-command.js';
import { decodeEvenIfExpired, rawTimestampOf } from '../store/raw-value.js';

const { PUT, DELETE } = cdcpb.Event_Row_OpType;

/** The first byte of every raw key under API v2, `r`. */
export const rawKeyMark = 0x72;
const firstRawKey = Uint8Array.of(rawKeyMark);
const afterRawKeys = Uint8Array.of(rawKeyMark + 1);

/** The CDC rows to send when a batch of raw writes is applied under API v2. */
export function appliedRawChanges({ operations }: WriteBatch): cdcpb.Event_Row[] {
  return operations.flatMap((one) => (one.kind === 'put' ? [rawRow(one.family, one.key, one.value)] : []));
}

/**
 * One step of the incremental scan of raw keys: the newest version of each key above `checkpointTs`, deletions and
 * expired values included. As in TiKV, it covers every keyspace in the region, whatever range was requested.
 */
export function scanRawChanges(
  reader: SyncEngineReader,
  start: Uint8Array | undefined,
  checkpointTs: bigint,
  maxRecords: number,
): ChangePage {
  const found: { readonly key: Uint8Array; readonly row: cdcpb.Event_Row }[] = [];
  let next: Uint8Array | undefined;
  for (const family of ['default', tombstoneFamily]) {
    let left = maxRecords;
    reader.iterate({ start: start ?? firstRawKey, end: next ?? afterRawKeys, family }, (key, stored) => {
      if (left === 0) {
        next = key;
        return false;
      }
      left -= 1;
      // A put leaves the key's older tombstone in place.
      const isNewest = family === 'default' || reader.get(key) === undefined;
      if (isNewest && rawTimestampOf(stored) > checkpointTs) found.push({ key, row: rawRow(family, key, stored) });
      return true;
    });
  }
  const page = found.filter(({ key }) => next === undefined || Buffer.compare(key, next) < 0);
  return { rows: page.sort((a, b) => Buffer.compare(a.key, b.key)).map(({ row }) => row), next };
}

function rawRow(family: string, key: Uint8Array, stored: Uint8Array): cdcpb.Event_Row {
  const ts = rawTimestampOf(stored);
  const write = { type: cdcpb.Event_LogType.COMMITTED, startTs: ts, commitTs: ts, key: decodeBytes(key).value };
  if (family === tombstoneFamily) return changeRow({ ...write, opType: DELETE });
  const { value, expiresAt } = decodeEvenIfExpired('V2', stored);
  return changeRow({ ...write, opType: PUT, value, expireTsUnixSecs: expiresAt });
}
