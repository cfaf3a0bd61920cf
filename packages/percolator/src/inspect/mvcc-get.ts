import type { kvrpcpb } from '@tikv-client/kvproto';
import { mvccInfoOf } from '../mvcc/mvcc-info.js';
import { MvccKey, rawKeyOf, versionOwner, versionTs } from '../mvcc/mvcc-key.js';
import { MvccReader } from '../mvcc/mvcc-reader.js';
import type { MvccView } from '../mvcc/mvcc-view.js';
import { decodeWriteRecord } from '../mvcc/write-record.js';

/** MvccGetByKey: a key's lock, and its write records and long values, newest first. */
export function mvccGetByKey(view: MvccView, { key }: kvrpcpb.MvccGetByKeyRequest): kvrpcpb.MvccGetByKeyResponse {
  return { regionError: undefined, error: '', info: infoOf(view, new MvccKey(key)) };
}

/**
 * MvccGetByStartTs: returns the first key that has a record of the transaction. The response is empty if the
 * transaction has only locks. It omits the key's newer records, because TiKV's cursor does not move back.
 */
export function mvccGetByStartTs(
  view: MvccView,
  { startTs }: kvrpcpb.MvccGetByStartTsRequest,
): kvrpcpb.MvccGetByStartTsResponse {
  let found: MvccKey | undefined;
  let foundTs = 0n;
  view.reader.iterate({ family: 'write' }, (at, bytes) => {
    if (decodeWriteRecord(bytes).startTs !== startTs) return true;
    const encoded = versionOwner(at);
    found = new MvccKey(rawKeyOf(encoded), encoded);
    foundTs = versionTs(at);
    return false;
  });
  const info: kvrpcpb.MvccInfo =
    found === undefined ? { lock: undefined, writes: [], values: [] } : infoOf(view, found, foundTs);
  return { regionError: undefined, error: '', key: found?.raw ?? new Uint8Array(0), info };
}

function infoOf(view: MvccView, key: MvccKey, newestTs?: bigint): kvrpcpb.MvccInfo {
  const values: kvrpcpb.MvccValue[] = [];
  view.reader.iterate({ start: key.encoded, end: key.end(), family: 'default' }, (at, value) => {
    values.push({ startTs: versionTs(at), value });
  });
  return { ...mvccInfoOf(new MvccReader(view), key, newestTs), values };
}
