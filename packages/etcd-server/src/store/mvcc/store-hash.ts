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
  /** The newest revision that is included. */
  readonly revision: number;
  /** Up to this revision, only records that are still their key's current state are included. */
  readonly compactRevision: number;
}

/** The part of history to hash. */
export interface HashedHistory {
  /** The newest revision to include. */
  readonly revision: number;
  /** Up to this revision, only records that are still their key's current state are included. */
  readonly compactRevision: number;
  /**
   * Whether the store is about to be compacted at `revision`. This cannot be derived from the store's compact revision,
   * because members differ in which later compactions they have applied.
   */
  readonly isCompaction: boolean;
}

/**
 * Hashes all history that is readable at `revision`. The result equals etcd's for the same history, and is the same on
 * all members with the same compact revision. No compaction may run meanwhile.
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
    // Reproduce a quirk of etcd's hash: compacted records are included if no key exists at `revision`. For the hash of
    // a compaction, a key that was deleted at exactly `revision` counts as existing.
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
