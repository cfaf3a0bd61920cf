import type { ConnectOptions, SqlConnection, SqlResult, SqlServer } from '../sql/connection.js';
import type { LockWait } from '../sql/lock-wait.js';
import { SqlError } from '../sql/sql-error.js';

type Answer = Partial<SqlResult> | SqlError | void;

const noResult: SqlResult = {
  columns: [],
  rows: [],
  affectedRows: 0,
  changedRows: 0,
  insertId: 0n,
  warnings: 0,
  info: '',
};

/** A server whose answers are a function: for tests of what stands above it. */
export class ScriptedServer implements SqlServer {
  readonly product = 'mariadb';
  readonly version = '10.11.0-MariaDB';
  readonly address = 'scripted';
  /** Every statement and event, as `connection: text`. */
  readonly log: string[] = [];
  /** What the views tell; `undefined` for a server without views. */
  waits: readonly LockWait[] | undefined;
  readonly #answer: (statement: string, serverId: number) => Answer | Promise<Answer>;
  #connections = 0;

  constructor(answer: (statement: string, serverId: number) => Answer | Promise<Answer> = () => {}) {
    this.#answer = answer;
  }

  connect({ signal }: ConnectOptions = {}): Promise<SqlConnection> {
    signal?.throwIfAborted();
    const serverId = ++this.#connections;
    const say = (text: string): void => void this.log.push(`${serverId}: ${text}`);
    let ended = false;
    const close = (): Promise<void> => {
      if (!ended) say('close');
      ended = true;
      return Promise.resolve();
    };
    return Promise.resolve({
      serverId,
      query: async (statement) => {
        if (ended) throw failure(2006);
        say(statement);
        const answer = await this.#answer(statement, serverId);
        if (answer instanceof SqlError) throw answer;
        return { ...noResult, ...answer };
      },
      reset: () => {
        if (ended) return Promise.reject(failure(2006));
        say('reset');
        return Promise.resolve();
      },
      drop: () => {
        ended = true;
        say('drop');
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
