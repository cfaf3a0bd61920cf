import type { KeyString } from '../key-string.js';
import { keyToString } from '../key-string.js';
import type { SpaceReader, StoreSpace } from '../store-space.js';
import { visitInTurns } from '../visit-in-turns.js';
import { crc32c } from './crc32c.js';
import type { KeyIndex } from './key-index.js';
import type { KeyValueStore } from './key-value-store.js';
import { readRecordHead } from './record.js';
import { decodeRevisionKey, revisionKey } from './revision.js';

/** etcd hashes the name of its bucket first. */
const bucketName = Buffer.from('key');
const everyKey = { single: false, start: '', end: undefined } as const;

export interface StoreHash {
  readonly hash: number;
  /** Everything up to here. */
  readonly revision: number;
  /** Older records were left out, but for those that still are the state of their key. */
  readonly compactRevision: number;
}

/** What is hashed. */
export interface HashedHistory {
  /** Everything up to here. */
  readonly revision: number;
  /** Older records were removed, but for those that still are the state of their key. */
  readonly compactRevision: number;
  /** The store is about to be compacted to `revision`. It does not tell: this member may have applied later compactions already, and others not. */
  readonly isCompaction: boolean;
}

/**
 * The hash of all that can be read at `revision`, the same number as etcd's for the same history: equal on all members that are
 * compacted to the same revision. Nothing may be compacted meanwhile.
 */
export async function hashKeys(
  space: StoreSpace,
  { index }: KeyValueStore,
  { revision, compactRevision, isCompaction }: HashedHistory,
  nextTurn: () => Promise<void>,
): Promise<StoreHash> {
  const isState = (key: KeyString, main: number, sub: number): boolean => {
    const state = index.at(key, revision);
    return state?.main === main && state.sub === sub;
  };
  const snapshot = space.snapshot();
  try {
    // Old records count when no key is left at all, a quirk that the number depends on. At a compaction the keys that were deleted
    // just then are left, too.
    const anyLeft = isAnyAlive(index, revision) || (isCompaction && (await endsInDelete(snapshot, revision, nextTurn)));
    let hash = crc32c(bucketName);
    const range = { start: revisionKey(0, 0, false), end: revisionKey(revision + 1, 0, false) };
    await visitInTurns(snapshot, { family: 'key', ...range }, nextTurn, (key, record) => {
      const { main, sub, tombstone } = decodeRevisionKey(key);
      if (main <= compactRevision) {
        if (tombstone && main === compactRevision) return true;
        if (anyLeft && !isState(keyToString(readRecordHead(record).key), main, sub)) return true;
      }
      hash = crc32c(record, crc32c(key, hash));
      return true;
    });
    return { hash, revision, compactRevision };
  } finally {
    snapshot.close();
  }
}

async function endsInDelete(snapshot: SpaceReader, revision: number, nextTurn: () => Promise<void>): Promise<boolean> {
  let found = false;
  const range = { start: revisionKey(revision, 0, false), end: revisionKey(revision + 1, 0, false) };
  await visitInTurns(snapshot, { family: 'key', ...range }, nextTurn, (key) => {
    found = decodeRevisionKey(key).tombstone;
    return !found;
  });
  return found;
}

function isAnyAlive(index: KeyIndex, revision: number): boolean {
  let found = false;
  index.visit(everyKey, revision, () => {
    found = true;
    return false;
  });
  return found;
}
