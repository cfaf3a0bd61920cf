import type { Socket } from 'node:net';
import { Readable } from 'node:stream';
import type { Connection, QueryOptions as DriverQuery } from 'mysql2/promise';
import { deadlineAfter, waitWithin } from '@tikv-client/runtime';
import type { Clock } from '@tikv-client/runtime';
import type { QueryOptions, SqlConnection, SqlResult } from '../connection.js';
import { SqlError } from '../sql-error.js';
import { statementTimeout } from '../statement-timeout.js';
import { toSqlError } from './errors.js';
import { toResult } from './values.js';

export interface MysqlConnectionParts {
  readonly driver: Connection;
  readonly socket: Socket;
  readonly serverId: number;
  readonly clock: Clock;
  /** Kills this connection's statement from another connection. */
  readonly interrupt: (serverId: number) => Promise<void>;
  readonly onEnd: (connection: SqlConnection) => void;
}

/** How long a killed statement may keep running before its connection is dropped. */
const killGraceMs = 5_000;
const killAgainMs = 100;

export class MysqlConnection implements SqlConnection {
  readonly serverId: number;
  readonly #parts: MysqlConnectionParts;
  /** Functions that fail the statements in flight. mysql2 never settles them after a connection is dropped. */
  readonly #running = new Set<(reason: SqlError) => void>();
  #ended = false;

  constructor(parts: MysqlConnectionParts) {
    this.#parts = parts;
    this.serverId = parts.serverId;
    // Ignore an error event between statements, which would otherwise crash the process. The next statement fails and
    // reports the broken connection.
    parts.driver.on('error', () => {});
  }

  async query(statement: string, options: QueryOptions = {}): Promise<SqlResult> {
    const { parameters, signal, timeoutMs = Infinity, infile } = options;
    signal?.throwIfAborted();
    if (!(timeoutMs > 0)) throw new RangeError(`timeoutMs must be a positive number, got ${timeoutMs}`);
    const { driver, clock } = this.#parts;
    const sql = parameters === undefined ? statement : driver.format(statement, [...parameters]);
    const infileStreamFactory = (): Readable => (infile === undefined ? noFile() : bytesFrom(infile));
    const response = this.#send({ sql, infileStreamFactory }, statement);
    const deadline = timeoutMs === Infinity ? Infinity : deadlineAfter(clock, timeoutMs);
    let settled = false;
    const tracked = response.finally(() => {
      settled = true;
    });
    try {
      return await waitWithin(tracked, clock, { deadline, signal }, () => new Timeout());
    } catch (error) {
      if (settled) throw error;
      return await this.#interrupt(response, error instanceof Timeout ? statementTimeout(timeoutMs, statement) : error);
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
    // Flush what was written, but do not wait for the peer to close.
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
      // The connection was already closed.
      this.#parts.driver.destroy();
    }
    // A hung server never closes its end, which would keep the process alive.
    this.#parts.socket.destroySoon();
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
          .then(([response, fields]) => resolve(toResult(response, fields)), reject);
      });
    } catch (error) {
      throw toSqlError(error, statement, 'running');
    } finally {
      this.#running.delete(fail);
    }
  }

  /** Kills the statement and waits for it to finish, so that the kill cannot hit the next statement. */
  async #interrupt(response: Promise<SqlResult>, reason: unknown): Promise<SqlResult> {
    const { clock, interrupt } = this.#parts;
    const limits = { deadline: deadlineAfter(clock, killGraceMs) };
    let isOver = false;
    const ended = response.then(
      () => (isOver = true),
      () => (isOver = true),
    );
    /** Repeats the kill, because one that arrives before the server starts the statement has no effect. */
    const killIt = async (): Promise<void> => {
      while (!isOver) {
        await interrupt(this.serverId);
        await Promise.race([ended, clock.sleep(killAgainMs)]);
      }
    };
    const [end, kill] = await Promise.allSettled([
      waitWithin(response, clock, limits, () => new Timeout()),
      waitWithin(killIt(), clock, limits, () => new Timeout()),
    ]);
    if (end.status === 'fulfilled' && end.value.columns.length === 0) return end.value;
    const stuck = (part: PromiseSettledResult<unknown>): boolean =>
      part.status === 'rejected' && part.reason instanceof Timeout;
    if (stuck(end) || stuck(kill)) this.drop();
    throw reason;
  }
}

class Timeout extends Error {}

function noFile(): Readable {
  const missing = new Error('the server requested a file: pass its bytes in the infile option');
  return new Readable({ read: (): void => void 0, construct: (done) => done(missing) });
}

/** Converts chunks to Buffers. mysql2 crashes the process on any other type. */
function bytesFrom(chunks: AsyncIterable<Uint8Array>): Readable {
  async function* buffers(): AsyncGenerator<Buffer> {
    for await (const chunk of chunks) yield Buffer.from(chunk);
  }
  return Readable.from(buffers(), { objectMode: false });
}
