import { locks } from './locks.js';
import { lostUpdates } from './lost-updates.js';
import { oldReads } from './old-reads.js';
import { schemaChanges } from './schema-changes.js';

/**
 * Schedules, by name, of anomalies that users of MySQL, MariaDB and TiDB have reported. The expectations
 * for MariaDB 10.11 and MySQL 9.6 are measured. Those for TiDB come from reports and documentation.
 */
export const anomalies = { ...lostUpdates, ...oldReads, ...locks, ...schemaChanges } as const;
