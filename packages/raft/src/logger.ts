/**
 * A receiver of Raft's log lines, which match etcd's word for word. Lines for a missing method are never formatted.
 * `console` and the loggers of `@tikv-client/runtime` are compatible.
 */
export interface RaftLogger {
  /** Logs details of replication. */
  debug?(line: string): void;
  /** Logs elections, membership changes and other notable events. */
  info?(line: string): void;
  /** Logs unexpected events that Raft tolerates. */
  warn?(line: string): void;
  /** Logs invalid messages and states. */
  error?(line: string): void;
}

export const noLogger: RaftLogger = Object.freeze({});
