import type { Position } from '../format/head.js';
import type { BatchChanges } from '../read/recent-batches.js';
import type { SmallRows } from '../state/small-tables.js';

/** What a sequencer publishes after a commit. */
export interface Update {
  readonly position: Position;
  /** The changes that led to the position. Without them, a front end that is behind reads the log in TiKV. */
  readonly batch?: BatchChanges | undefined;
  /** The users, roles, alarms and other `SmallTables` rows, unless the receiver has them already. */
  readonly tables?: SmallRows | undefined;
}
