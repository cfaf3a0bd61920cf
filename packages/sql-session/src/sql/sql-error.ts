import { classOf } from './error-class.js';
import type { ErrorClass } from './error-class.js';
import { maskSecrets } from './secret-patterns.js';
import { Secrets } from './secrets.js';

export interface SqlErrorFields {
  readonly errno: number;
  /** Five characters. */
  readonly sqlState: string;
  readonly serverMessage: string;
  /** What was asked; empty while connecting. */
  readonly statement: string;
  readonly cause?: unknown;
}

/**
 * A statement or a connection failed. Numbers are the server's; where the client noticed it, those of MySQL's own clients: 2003 nobody
 * answers, 2005 no such host, 2006 the connection had ended before, 2013 it was lost on the way, 2026 the TLS handshake failed.
 */
export class SqlError extends Error {
  override readonly name = 'SqlError';
  readonly errno: number;
  readonly sqlState: string;
  readonly class: ErrorClass;
  readonly statement: string;
  readonly serverMessage: string;

  constructor({ errno, sqlState, serverMessage, statement, cause }: SqlErrorFields) {
    const asked = statement === '' ? '' : ` (${shorten(maskSecrets(statement))})`;
    super(
      `${errno} ${sqlState}: ${new Secrets().learn(statement).mask(serverMessage)}${asked}`,
      cause === undefined ? undefined : { cause },
    );
    this.errno = errno;
    this.sqlState = sqlState;
    this.class = classOf({ errno, sqlState, message: serverMessage });
    this.statement = statement;
    this.serverMessage = serverMessage;
  }
}

const longest = 200;

function shorten(statement: string): string {
  return statement.length > longest ? `${statement.slice(0, longest)}…` : statement;
}
