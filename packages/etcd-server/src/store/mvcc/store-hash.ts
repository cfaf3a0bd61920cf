import type { KeyString } from '../key-string.js';
import { keyToString } from '../key-string.js';
import type { StoreSpace } from '../store-space.js';
import { visitInTurns } from '../visit-in-turns.js';
import type { ChecksumLedger } from './checksum-ledger.js';
import { crc32c } from './crc32c.js';
import type { KeyIndex } from './key-index.js';
import type { KeyValueStore } from './key-value-store.js';
import { readRecordHead } from './record.js';
import { decodeRevisionKey, revisionKey } from './revision.js';

/** etcd hashes the name of its bucket first. */
const bucketName = Buffer.from('key');
const everyKey = { single: false, start: '', end: undefined } as const;
/** A little less than one page of the RocksDB engine, which would otherwise read a second page and discard it. */
const checksumStep = { pairs: 250, bytes: 480 * 1024 };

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
}

/**
 * Hashes all history that is readable at `revision`. The result equals etcd's for the same history, and is the same on
 * all members with the same compact revision. No compaction may run meanwhile.
 */
export async function hashKeys(
  space: StoreSpace,
  { index }: KeyValueStore,
  { revision, compactRevision }: HashedHistory,
  nextTurn: () => Promise<void>,
): Promise<StoreHash> {
  const isState = (key: KeyString, main: number, sub: number): boolean => {
    const state = index.at(key, revision);
    return state?.main === main && state.sub === sub;
  };
  const snapshot = space.snapshot();
  try {
    // Reproduce a quirk of etcd's hash: compacted records are included if no key exists at `revision`.
    const anyLeft = isAnyAlive(index, revision);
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

/** Reads the records up to `revision` that `ledger` does not have yet. If this fails, the ledger must be cleared. */
export async function readChecksums(
  space: StoreSpace,
  ledger: ChecksumLedger,
  revision: number,
  nextTurn: () => Promise<void>,
): Promise<void> {
  const snapshot = space.snapshot();
  try {
    const range = { start: revisionKey(ledger.upTo + 1, 0, false), end: revisionKey(revision + 1, 0, false) };
    // V8 compiles a new visitor again in every compaction, with all that it inlines. This one therefore only collects.
    const pairs: Uint8Array[] = [];
    const collect = (key: Uint8Array, record: Uint8Array): void => void pairs.push(key, record);
    const endStep = (): Promise<void> => {
      addChecksums(ledger, pairs.splice(0));
      return nextTurn();
    };
    await visitInTurns(snapshot, { family: 'key', ...range }, endStep, collect, checksumStep);
    addChecksums(ledger, pairs);
    ledger.upTo = revision;
  } finally {
    snapshot.close();
  }
}

/** `pairs` has keys and records in turn. */
function addChecksums(ledger: ChecksumLedger, pairs: readonly Uint8Array[]): void {
  for (let at = 0; at < pairs.length; at += 2) {
    const key = pairs[at]!;
    const record = pairs[at + 1]!;
    ledger.add(decodeRevisionKey(key), crc32c(record, crc32c(key)), key.length + record.length);
  }
}

/**
 * Returns the hash that etcd computes during the compaction at `revision`. `ledger` must have the checksums up to
 * `revision`, with a mark on each record that the compaction has removed.
 *
 * The quirk in `hashKeys` does not apply, because a compaction always keeps the last record of `revision`.
 */
export async function hashCompaction(
  ledger: ChecksumLedger,
  { revision, compactRevision }: HashedHistory,
  nextTurn: () => Promise<void>,
): Promise<StoreHash> {
  return { hash: await ledger.sweep(crc32c(bucketName), compactRevision, nextTurn), revision, compactRevision };
}

function isAnyAlive(index: KeyIndex, revision: number): boolean {
  let found = false;
  index.visit(everyKey, revision, () => {
    found = true;
    return false;
  });
  return found;
}
