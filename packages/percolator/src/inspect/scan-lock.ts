import { compareBytes, encodeBytes, equalBytes } from '@tikv-client/codec';
import type { kvrpcpb } from '@tikv-client/kvproto';
import { findAllLocks, findLocks } from '../end/find-locks.js';
import type { AcceptLock, FoundLock } from '../end/find-locks.js';
import { lockInfoOf } from '../mvcc/lock-info.js';
import type { MvccView } from '../mvcc/mvcc-view.js';

/**
 * KvScanLock: returns all locks, including in-memory locks, of transactions that started at or before `maxVersion`. An
 * empty bound is open, and a limit of 0 means no limit. A key with shared locks gives one entry with the matching
 * holders. As in TiKV, a stored lock hides an in-memory lock on its key, although that one is newer.
 */
export function scanLock(view: MvccView, request: kvrpcpb.ScanLockRequest): kvrpcpb.ScanLockResponse {
  const { startKey, endKey, maxVersion, limit } = request;
  const range = { start: boundOf(startKey), end: boundOf(endKey) };
  const accept: AcceptLock = ({ startTs }) => startTs <= maxVersion;
  const stored = findLocks(view, range, accept, limit).locks;
  const inMemory = findAllLocks(view, range, accept, limit).locks.filter(({ key }) => view.memoryLocks?.get(key));
  const merged = [...stored, ...inMemory].sort((one, other) => compareBytes(one.key, other.key));
  const isHidden = ({ key, bundle }: FoundLock, at: number): boolean =>
    view.legacy?.repeatsScannedLocks !== true && at > 0 && bundle === undefined && equalBytes(key, merged[at - 1]!.key);
  const locks = merged.filter((lock, at) => !isHidden(lock, at)).slice(0, limit === 0 ? undefined : limit);
  return {
    regionError: undefined,
    error: undefined,
    locks: infosOf(locks),
    execDetailsV2: undefined,
  };
}

function infosOf(found: readonly FoundLock[]): kvrpcpb.LockInfo[] {
  const infos: kvrpcpb.LockInfo[] = [];
  for (let at = 0; at < found.length;) {
    const { key, lock, bundle } = found[at]!;
    const from = at;
    for (at += 1; bundle !== undefined && found[at]?.bundle === bundle;) at += 1;
    const sharing = bundle && { ...bundle, locks: found.slice(from, at).map((one) => one.lock) };
    infos.push(lockInfoOf(key, sharing ?? lock));
  }
  return infos;
}

function boundOf(key: Uint8Array): Uint8Array | undefined {
  return key.length === 0 ? undefined : encodeBytes(key);
}
