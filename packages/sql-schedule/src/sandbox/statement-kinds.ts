import type { Permission } from './permissions.js';
import { keywords } from './tokenize.js';

/*
 * The allow-list of statements that only need to be searched for schema names. An entry matches the first one to three
 * keywords of a statement, and the longest match applies. A statement that is neither here nor handled in analyze-sql.ts is rejected.
 */

/** `session`: changes only its connection. `read`, `write`: accesses the tables that it names. Otherwise the permission it needs. */
export type StatementKind = 'session' | 'read' | 'write' | Permission;

const prefixes: Readonly<Partial<Record<StatementKind, string>>> = {
  session: `BEGIN, START TRANSACTION, COMMIT, ROLLBACK, SAVEPOINT, RELEASE SAVEPOINT, UNLOCK, DEALLOCATE PREPARE, DROP PREPARE,
    EXECUTE, DO, SIGNAL, RESIGNAL, GET, HELP, FLUSH STATUS, LOCK INSTANCE, BACKUP STAGE,
    BACKUP UNLOCK, XA RECOVER`,
  read: `SELECT, TABLE, VALUES, HANDLER, CHECK, CHECKSUM, ADMIN CHECK, ADMIN CHECKSUM, ADMIN SHOW,
    CREATE BINDING, CREATE SESSION BINDING, DROP BINDING, DROP SESSION BINDING`,
  write: `INSERT, REPLACE, UPDATE, DELETE, TRUNCATE, CALL, LOAD DATA, LOAD XML, IMPORT INTO, RENAME TABLE, RENAME TABLES,
    LOCK TABLE, LOCK TABLES, LOCK STATS, UNLOCK STATS, DROP STATS, FLUSH TABLE, FLUSH TABLES, FLUSH LOCAL TABLES,
    FLUSH NO_WRITE_TO_BINLOG TABLES, BACKUP LOCK,
    ANALYZE, OPTIMIZE, REPAIR, SPLIT, FLASHBACK TABLE, RECOVER TABLE, ADMIN RECOVER INDEX, ADMIN CLEANUP INDEX`,
  accounts: `GRANT, REVOKE, RENAME USER, FLUSH PRIVILEGES`,
  server: `SHUTDOWN, RESTART, RESET, PURGE, FLUSH, CHANGE, START, STOP, INSTALL, UNINSTALL, CLONE, BINLOG, CACHE, LOAD, IMPORT, ADMIN,
    BACKUP, RESTORE, FLASHBACK, RECOVER, RECOVER TABLE BY, CANCEL, PAUSE, RESUME, PLAN, CALIBRATE, QUERY, TRAFFIC, SET CONFIG,
    SET BINDING, SET SESSION_STATES, CREATE, ALTER, DROP`,
};

const kinds = new Map(
  Object.entries(prefixes).flatMap(([kind, list]) =>
    list.split(/,\s*/).map((prefix) => [prefix, kind as StatementKind] as const),
  ),
);

/** The kind of the statement that starts with these keywords. */
export function kindOf(keys: readonly string[]): StatementKind | undefined {
  return [3, 2, 1].map((length) => kinds.get(keys.slice(0, length).join(' '))).find((kind) => kind !== undefined);
}

/** The object types that CREATE, ALTER and DROP may act on, because they are dropped with their schema. */
export const schemaObjects = keywords('TABLE TABLES INDEX VIEW SEQUENCE TRIGGER PROCEDURE FUNCTION EVENT');

/** Functions of servers and their plugins that change state outside any schema. */
export const serverFunctions =
  /^(?:GROUP_REPLICATION_|ASYNCHRONOUS_CONNECTION_FAILOVER_|KEYRING_|AUDIT_LOG_|VERSION_TOKENS_|INNODB_REDO_LOG_|SPIDER_|SYS_EXEC$|SYS_EVAL$)/;

/** Storage engines whose tables write to another server or to a file of the user's choice. */
export const externalEngines = keywords('FEDERATED FEDERATEDX CONNECT SPIDER S3');
