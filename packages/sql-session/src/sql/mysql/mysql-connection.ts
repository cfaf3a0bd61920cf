import type { Socket } from 'node:net';
import { Readable } from 'node:stream';
import type { Connection, QueryOptions as DriverQuery } from 'mysql2/promise';
import { deadlineAfter, waitWithin } from '@tikv-client/runtime';
import type { Clock } from '@tikv-client/runtime';
import type { QueryOptions, SqlConnection, SqlResult } from '../connection.js';
import { SqlError } from '../sql-error.js';
import { toSqlError } from './errors.js';
import { toResult } from './values.js';

export interface MysqlConnectionParts {
  readonly driver: Connection;
  readonly socket: Socket;
  readonly serverId: number;
  readonly clock: Clock;
  /** Interrupts what this connection runs, from beside it. */
  readonly interrupt: (serverId: number) => Promise<void>;
  readonly onEnd: (connection: SqlConnection) => void;
}

/** How long a statement that was killed may still take before its connection is given up. */
const killGraceMs = 5_000;
const killAgainMs = 100;

export class MysqlConnection implements SqlConnection {
  readonly serverId: number;
  readonly #parts: MysqlConnectionParts;
  /** Fails what is under way: mysql2 forgets it when a connection is let go. */
  readonly #running = new Set<(reason: SqlError) => void>();
  #ended = false;

  constructor(parts: MysqlConnectionParts) {
    this.#parts = parts;
    this.serverId = parts.serverId;
    // What breaks between two statements is told by the next one.
    parts.driver.on('error', () => {});
  }

  async query(statement: string, options: QueryOptions = {}): Promise<SqlResult> {
    const { parameters, signal, timeoutMs = Infinity, infile } = options;
    signal?.throwIfAborted();
    if (!(timeoutMs > 0)) throw new RangeError(`timeoutMs must be a number above 0, got ${timeoutMs}`);
    const { driver, clock } = this.#parts;
    const sql = parameters === undefined ? statement : driver.format(statement, [...parameters]);
    const infileStreamFactory = (): Readable => (infile === undefined ? noFile() : bytesFrom(infile));
    const answer = this.#send({ sql, infileStreamFactory }, statement);
    const deadline = timeoutMs === Infinity ? Infinity : deadlineAfter(clock, timeoutMs);
    const late = new Late(timeoutMs);
    let answered = false;
    const told = answer.finally(() => {
      answered = true;
    });
    try {
      return await waitWithin(told, clock, { deadline, signal }, () => late);
    } catch (error) {
      if (answered) throw error;
      return await this.#interrupt(answer, error === late ? late.told(statement) : error);
    }
  }

  async reset(): Promise<void> {
    try {
      await this.#parts.driver.reset();
    } catch (error) {
      throw toSqlError(error, 'reset', 'running');
    }
  }

  drop(): void {
    if (this.#ended) return;
    this.#ended = true;
    this.#parts.driver.destroy();
    // What was written still goes out; nobody waits for the other side to end.
    this.#parts.socket.destroySoon();
    for (const fail of this.#running)
      fail(
        new SqlError({ errno: 2013, sqlState: 'HY000', serverMessage: 'the connection was dropped', statement: '' }),
      );
    this.#parts.onEnd(this);
  }

  async close(): Promise<void> {
    if (this.#ended) return;
    if (this.#running.size > 0) {
      this.drop();
      return;
    }
    this.#ended = true;
    try {
      await this.#parts.driver.end();
    } catch {
      // It had ended by itself.
      this.#parts.driver.destroy();
    }
    this.#parts.onEnd(this);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  async #send(query: DriverQuery, statement: string): Promise<SqlResult> {
    let fail: (reason: SqlError) => void = () => {};
    try {
      return await new Promise((resolve, reject) => {
        fail = ({ errno, sqlState, serverMessage }) =>
          reject(new SqlError({ errno, sqlState, serverMessage, statement }));
        this.#running.add(fail);
        this.#parts.driver
          .query({ ...query, rowsAsArray: true })
          .then(([answer, fields]) => resolve(toResult(answer, fields)), reject);
      });
    } catch (error) {
      throw toSqlError(error, statement, 'running');
    } finally {
      this.#running.delete(fail);
    }
  }

  /** Kills the statement and waits for its end, so that the next one does not meet the kill. */
  async #interrupt(answer: Promise<SqlResult>, reason: unknown): Promise<SqlResult> {
    const { clock, interrupt } = this.#parts;
    const limits = { deadline: deadlineAfter(clock, killGraceMs) };
    let isOver = false;
    const ended = answer.then(
      () => (isOver = true),
      () => (isOver = true),
    );
    /** A kill that overtakes its statement does nothing: the server has not begun with it. */
    const killIt = async (): Promise<void> => {
      while (!isOver) {
        await interrupt(this.serverId);
        await Promise.race([ended, clock.sleep(killAgainMs)]);
      }
    };
    const [end, kill] = await Promise.allSettled([
      waitWithin(answer, clock, limits, () => new Late(killGraceMs)),
      waitWithin(killIt(), clock, limits, () => new Late(killGraceMs)),
    ]);
    if (end.status === 'fulfilled' && end.value.columns.length === 0) return end.value;
    const stuck = (part: PromiseSettledResult<unknown>): boolean =>
      part.status === 'rejected' && part.reason instanceof Late;
    if (stuck(end) || stuck(kill)) this.drop();
    throw reason;
  }
}

class Late extends Error {
  readonly #ms: number;

  constructor(ms: number) {
    super(`no answer within ${ms} ms`);
    this.#ms = ms;
  }

  told(statement: string): SqlError {
    const serverMessage = `no answer within ${this.#ms} ms, statement killed`;
    return new SqlError({ errno: 1317, sqlState: '70100', serverMessage, statement });
  }
}

function noFile(): Readable {
  const missing = new Error('the server asks for a file: pass its bytes as the option infile');
  return new Readable({ read: (): void => void 0, construct: (done) => done(missing) });
}

/** mysql2 needs Buffers, and ends the process on anything else. */
function bytesFrom(chunks: AsyncIterable<Uint8Array>): Readable {
  async function* buffers(): AsyncGenerator<Buffer> {
    for await (const chunk of chunks) yield Buffer.from(chunk);
  }
  return Readable.from(buffers(), { objectMode: false });
}
