import type { Capability, SqlProduct } from './capabilities.js';
import type { LockWait } from './lock-wait.js';

/**
 * A SQL value, never rounded. Integers are numbers within the safe range and bigints beyond it. DECIMAL, dates, times
 * and JSON are strings. BLOB, BINARY and BIT are bytes.
 */
export type SqlValue = null | number | bigint | string | Uint8Array;

/** The result of a statement. */
export interface SqlResult {
  /** The column names in order, or empty without a result set. A repeated name gets its position: `id`, `id:2`. */
  readonly columns: readonly string[];
  /** The rows, each keyed by column name. */
  readonly rows: readonly Readonly<Record<string, SqlValue>>[];
  /** The SQL type of each column whose strings represent numbers, dates or times. Absent if there is no such column. */
  readonly kinds?: Readonly<Record<string, 'decimal' | 'date' | 'datetime' | 'time'>> | undefined;
  /** The result sets after the first, if a CALL returned several. Recordings do not store them. */
  readonly moreResults?: readonly Pick<SqlResult, 'columns' | 'rows' | 'kinds'>[] | undefined;
  /**
   * The number of rows changed. An UPDATE that leaves a row unchanged counts 0, and ON DUPLICATE KEY UPDATE counts 2.
   */
  readonly affectedRows: number;
  /** The number after `Changed:` in `info`, or 0 if there is none. */
  readonly changedRows: number;
  /** The generated AUTO_INCREMENT value, or 0. */
  readonly insertId: bigint;
  /** The number of warnings. It is 0 for a statement with a result set: use SHOW WARNINGS there. */
  readonly warnings: number;
  /** The server's status text, such as `Rows matched: 1  Changed: 1  Warnings: 0`. */
  readonly info: string;
}

/** Options of one statement. */
export interface QueryOptions {
  /** Values for the `?` placeholders, in order. */
  readonly parameters?: readonly SqlValue[] | undefined;
  /**
   * Interrupts the statement on the server, and makes the call reject with `signal.reason`. If the server acknowledges
   * a change despite the interruption, the call succeeds.
   */
  readonly signal?: AbortSignal | undefined;
  /** The timeout in milliseconds. It interrupts the statement as `signal` does, and rejects with SqlError 1317. */
  readonly timeoutMs?: number | undefined;
  /** The bytes that LOAD DATA LOCAL INFILE reads, whichever file the statement names. */
  readonly infile?: AsyncIterable<Uint8Array> | undefined;
}

/** A connection to a SQL server. It sends statements in call order, one at a time. */
export interface SqlConnection extends AsyncDisposable {
  /**
   * The connection's id in `SqlServer.kill` and `SqlServer.lockWaits`. It is the value of CONNECTION_ID() if a number
   * can hold that exactly, and otherwise a handle that is unique within its SqlServer.
   */
  readonly serverId: number;
  /** Runs a statement. Rejects with SqlError if the server returns an error or the connection fails. */
  query(statement: string, options?: QueryOptions): Promise<SqlResult>;
  /** Rolls back the transaction and clears variables, locks and temporary tables. The default schema stays. */
  reset(): Promise<void>;
  /** Drops the socket without notice, as a crashed client would. A statement in flight rejects with error 2013. */
  drop(): void;
  /** Closes the connection gracefully, or drops it if a statement is in flight. */
  close(): Promise<void>;
}

/** Options of `SqlServer.connect`. */
export interface ConnectOptions {
  /** A label for recordings, logs and reports. It need not be unique. */
  readonly name?: string | undefined;
  /** The default schema. It overrides the one in the server's address. */
  readonly database?: string | undefined;
  /** Cancels connecting. */
  readonly signal?: AbortSignal | undefined;
}

/** A server that speaks the MySQL protocol, a replay of one, or a fake. */
export interface SqlServer extends AsyncDisposable {
  /** The kind of server. */
  readonly product: SqlProduct;
  /** The full text of VERSION(). */
  readonly version: string;
  /**
   * TiDB's storage engine, as `tidb_version()` names it: `tikv`, or `unistore` for the built-in one. It is undefined for
   * other products, and if it is not known. TiDB is then assumed to have the features that it has on TiKV.
   */
  readonly store?: string | undefined;
  /** The server's address, without the password. */
  readonly address: string;
  /** Opens a connection. Rejects with SqlError. */
  connect(options?: ConnectOptions): Promise<SqlConnection>;
  /** Returns whether this server's version and store have a feature by default. */
  has(capability: Capability): boolean;
  /** Kills a connection's current statement, or the connection itself. */
  kill(serverId: number, what: 'query' | 'connection'): Promise<void>;
  /**
   * Returns the current lock waits from the server's lock views (its system tables of lock waits). Resolves to
   * undefined if the server has no such views. Only a timeout can then detect a wait.
   */
  lockWaits(): Promise<readonly LockWait[] | undefined>;
  /**
   * Whether the recording contains this statement on a connection with this name. Only a server from `replayServer` has
   * this member, so its presence also shows that statements have no real effect.
   */
  readonly hasRecorded?: ((statement: string, connectionName: string) => boolean) | undefined;
  /** Closes every connection that is still open. */
  close(): Promise<void>;
}
