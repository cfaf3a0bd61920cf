import type { ConnectOptions, SqlConnection, SqlResult, SqlServer } from '../sql/connection.js';
import type { LockWait } from '../sql/lock-wait.js';
import { SqlError } from '../sql/sql-error.js';

type Response = Partial<SqlResult> | SqlError | void;

const noResult: SqlResult = {
  columns: [],
  rows: [],
  affectedRows: 0,
  changedRows: 0,
  insertId: 0n,
  warnings: 0,
  info: '',
};

/** A fake server whose responses come from a function, for tests of the layers above it. */
export class ScriptedServer implements SqlServer {
  readonly product = 'mariadb';
  readonly version = '10.11.0-MariaDB';
  readonly address = 'scripted';
  /** Every statement and event, as `connection: text`. */
  readonly log: string[] = [];
  /** The result of `lockWaits`. Undefined imitates a server that cannot report lock waits. */
  waits: readonly LockWait[] | undefined;
  readonly #respond: (statement: string, serverId: number) => Response | Promise<Response>;
  #connections = 0;

  constructor(respond: (statement: string, serverId: number) => Response | Promise<Response> = () => {}) {
    this.#respond = respond;
  }

  connect({ signal }: ConnectOptions = {}): Promise<SqlConnection> {
    signal?.throwIfAborted();
    const serverId = ++this.#connections;
    const log = (text: string): void => void this.log.push(`${serverId}: ${text}`);
    let ended = false;
    const close = (): Promise<void> => {
      if (!ended) log('close');
      ended = true;
      return Promise.resolve();
    };
    return Promise.resolve({
      serverId,
      query: async (statement) => {
        if (ended) throw failure(2006);
        log(statement);
        const response = await this.#respond(statement, serverId);
        if (response instanceof SqlError) throw response;
        return { ...noResult, ...response };
      },
      reset: () => {
        if (ended) return Promise.reject(failure(2006));
        log('reset');
        return Promise.resolve();
      },
      drop: () => {
        ended = true;
        log('drop');
      },
      close,
      [Symbol.asyncDispose]: close,
    });
  }

  has(): boolean {
    return true;
  }

  kill(serverId: number, what: string): Promise<void> {
    this.log.push(`${serverId}: kill ${what}`);
    return Promise.resolve();
  }

  lockWaits(): Promise<readonly LockWait[] | undefined> {
    return Promise.resolve(this.waits);
  }

  close(): Promise<void> {
    return Promise.resolve();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}

export function failure(errno: number, serverMessage = ''): SqlError {
  return new SqlError({ errno, sqlState: 'HY000', serverMessage, statement: '' });
}
