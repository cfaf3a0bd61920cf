import { keyToString } from '../key-string.js';
import type { Change } from '../mvcc/key-value-store.js';
import { readRecordHead } from '../mvcc/record.js';
import { decodeRevisionKey, revisionKey } from '../mvcc/revision.js';
import type { SpaceSnapshot } from '../store-space.js';
import { visitInTurns } from '../visit-in-turns.js';
import type { NextTurn } from '../work-in-turns.js';

/** A snapshot of a store's changes. A later compaction does not affect it. */
export interface ChangeHistory {
  /** Passes the changes of the revisions `from` to `to`, inclusive, to `take` in order, until that returns false. */
  read(from: number, to: number, take: (change: Change) => boolean): Promise<void>;
  close(): void;
}

/** Returns the history in a snapshot of an engine's records. */
export function storedHistory(records: Pick<SpaceSnapshot, 'close' | 'iterate'>, nextTurn: NextTurn): ChangeHistory {
  return {
    read(from, to, take) {
      const range = { start: revisionKey(from, 0, false), end: revisionKey(to + 1, 0, false) };
      // One revision may have a million records.
      return visitInTurns(records, { family: 'key', ...range }, nextTurn, (revision, record) => {
        const { main, sub, tombstone } = decodeRevisionKey(revision);
        const { key, created } = readRecordHead(record);
        return take({ key: keyToString(key), main, sub, deleted: tombstone, created, record });
      });
    },
    close: () => records.close(),
  };
}
