import { locks } from './locks.js';
import { lostUpdates } from './lost-updates.js';
import { oldReads } from './old-reads.js';
import { schemaChanges } from './schema-changes.js';

/**
 * Schedules, by name, of anomalies that users of MySQL, MariaDB and TiDB have reported. The expectations
 * are measured on MariaDB 10.11, MySQL 9.6 and TiDB on unistore, except for TiDB's shared locks, which unistore lacks.
 */
export const anomalies = { ...lostUpdates, ...oldReads, ...locks, ...schemaChanges } as const;
