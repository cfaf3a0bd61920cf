import { locks } from './locks.js';
import { lostUpdates } from './lost-updates.js';
import { oldReads } from './old-reads.js';
import { schemaChanges } from './schema-changes.js';

/**
 * What users of MySQL, MariaDB and TiDB ran into with two sessions, as schedules by name. Expectations for MariaDB 10.11 and
 * MySQL 9.6 are measured; those for TiDB are what was reported or documented.
 */
export const anomalies = { ...lostUpdates, ...oldReads, ...locks, ...schemaChanges } as const;
