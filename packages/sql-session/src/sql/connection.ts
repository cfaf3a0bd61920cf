import type { Capability, SqlProduct } from './capabilities.js';
import type { LockWait } from './lock-wait.js';

/**
 * A value as SQL has it, nothing rounded: integers are numbers while those are exact and bigint beyond, DECIMAL, dates, times and
 * JSON stay text, BLOB, BINARY and BIT are bytes.
 */
export type SqlValue = null | number | bigint | string | Uint8Array;

/** What a statement answered. */
export interface SqlResult {
  /** In their order. A name that comes again gets its place: `id`, `id:2`. Empty for statements without a result set. */
  readonly columns: readonly string[];
  readonly rows: readonly Readonly<Record<string, SqlValue>>[];
  /** What the text in a column stands for, where it is no text. Absent where there is no such column. */
  readonly kinds?: Readonly<Record<string, 'decimal' | 'date' | 'datetime' | 'time'>> | undefined;
  /** Rows really changed: an UPDATE that leaves a row as it was counts none, ON DUPLICATE KEY UPDATE counts two. */
  readonly affectedRows: number;
  /** What the server's text says after `Changed:`; 0 where it says nothing. */
  readonly changedRows: number;
  readonly insertId: bigint;
  /** 0 for statements with a result set: ask SHOW WARNINGS there. */
  readonly warnings: number;
  readonly info: string;
}

export interface QueryOptions {
  /** Values for the question marks, in order. */
  readonly parameters?: readonly SqlValue[] | undefined;
  /**
   * Interrupts the statement on the server, too; the call then rejects with `signal.reason`, or with SqlError 1317 after
   * `timeoutMs`. Only a change that the server acknowledged all the same is told as done.
   */
  readonly signal?: AbortSignal | undefined;
  readonly timeoutMs?: number | undefined;
  /** What LOAD DATA LOCAL INFILE reads, whatever file it names. */
  readonly infile?: AsyncIterable<Uint8Array> | undefined;
}

/** One connection: a session of the server. Statements are sent in the order of the calls, one at a time. */
export interface SqlConnection extends AsyncDisposable {
  /**
   * Identifies it to `SqlServer.kill` and in `SqlServer.lockWaits`. It is the value of CONNECTION_ID() if a number can hold that
   * exactly, and otherwise a handle that is unique within its SqlServer.
   */
  readonly serverId: number;
  /** Rejects with SqlError when the server refuses, or is gone. */
  query(statement: string, options?: QueryOptions): Promise<SqlResult>;
  /** Makes the session as new: transaction rolled back, variables, locks and temporary tables gone. The schema stays. */
  reset(): Promise<void>;
  /** Lets the socket go without a word, as a client does that dies. What runs rejects as a lost connection, 2013. */
  drop(): void;
  /** Ends the session; drops it when a statement is still under way. */
  close(): Promise<void>;
}

export interface ConnectOptions {
  /** Who it is, for recordings, logs and reports; need not be unique. */
  readonly name?: string | undefined;
  /** Instead of the one that the address names. */
  readonly database?: string | undefined;
  readonly signal?: AbortSignal | undefined;
}

/** A server that speaks MySQL's protocol, a recording of one, or a fake. */
export interface SqlServer extends AsyncDisposable {
  readonly product: SqlProduct;
  /** The whole text of VERSION(). */
  readonly version: string;
  /** What to connect to, without a password. */
  readonly address: string;
  connect(options?: ConnectOptions): Promise<SqlConnection>;
  has(capability: Capability): boolean;
  /** Ends what a connection does, or the connection itself. */
  kill(serverId: number, what: 'query' | 'connection'): Promise<void>;
  /** Who waits for a lock right now, by the server's own views. Undefined where there are none: then only silence tells. */
  lockWaits(): Promise<readonly LockWait[] | undefined>;
  /**
   * Whether the recording contains this statement on a connection with this name. Only a replayed server has this
   * member. Nothing that is sent to it has an effect.
   */
  readonly hasRecorded?: ((statement: string, connectionName: string) => boolean) | undefined;
  /** Ends every connection that is still open. */
  close(): Promise<void>;
}
