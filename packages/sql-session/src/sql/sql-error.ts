import { classOf } from './error-class.js';
import type { ErrorClass } from './error-class.js';
import { maskSecrets } from './secret-patterns.js';
import { Secrets } from './secrets.js';

/** The fields from which a {@link SqlError} is constructed. */
export interface SqlErrorFields {
  /** The MySQL error number. */
  readonly errno: number;
  /** The five-character SQLSTATE. */
  readonly sqlState: string;
  /** The message without number or statement. */
  readonly serverMessage: string;
  /** The statement that failed, or an empty string while connecting. */
  readonly statement: string;
  /** The underlying error. */
  readonly cause?: unknown;
}

/**
 * The error for a failed statement or connection.
 *
 * Failures detected by the client use the numbers of MySQL's own clients: 2003 server unreachable, 2005 unknown host,
 * 2006 connection already closed, 2013 connection lost, 2026 TLS handshake failed, 2061 login needs TLS.
 */
export class SqlError extends Error {
  override readonly name = 'SqlError';
  /** The MySQL error number. */
  readonly errno: number;
  /** The five-character SQLSTATE. */
  readonly sqlState: string;
  /** The category, which is the same on every server. */
  readonly class: ErrorClass;
  /** The statement that failed, or an empty string while connecting. Unlike `message`, it does not mask secrets. */
  readonly statement: string;
  /** The server's message. Unlike `message`, it does not mask secrets. */
  readonly serverMessage: string;

  constructor({ errno, sqlState, serverMessage, statement, cause }: SqlErrorFields) {
    const context = statement === '' ? '' : ` (${shorten(maskSecrets(statement))})`;
    super(
      `${errno} ${sqlState}: ${new Secrets().learn(statement).mask(serverMessage)}${context}`,
      cause === undefined ? undefined : { cause },
    );
    this.errno = errno;
    this.sqlState = sqlState;
    this.class = classOf({ errno, sqlState, message: serverMessage });
    this.statement = statement;
    this.serverMessage = serverMessage;
  }
}

const maxStatementLength = 200;

function shorten(statement: string): string {
  return statement.length > maxStatementLength ? `${statement.slice(0, maxStatementLength)}…` : statement;
}
