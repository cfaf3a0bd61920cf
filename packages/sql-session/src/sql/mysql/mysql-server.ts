import { deadlineAfter, waitWithin } from '@tikv-client/runtime';
import type { Clock } from '@tikv-client/runtime';
import { capabilityOf, productOf } from '../capabilities.js';
import type { Capability, SqlProduct } from '../capabilities.js';
import type { ConnectOptions, SqlConnection, SqlServer, SqlValue } from '../connection.js';
import { buildFact } from '../describe-build.js';
import { joinHostPort } from '../host-port.js';
import type { LockWait } from '../lock-wait.js';
import type { ServerAddress } from '../server-address.js';
import { SqlError } from '../sql-error.js';
import { ConnectionIds } from './connection-ids.js';
import { dial } from './dial.js';
import { toSqlError } from './errors.js';
import { LockMonitor } from './lock-monitor.js';
import { MysqlConnection } from './mysql-connection.js';

/** A real server, reached through mysql2. */
export class MysqlServer implements SqlServer {
  readonly product: SqlProduct;
  readonly version: string;
  readonly store: string | undefined;
  readonly address: string;
  readonly #address: ServerAddress;
  readonly #clock: Clock;
  readonly #open = new Set<SqlConnection>();
  /** A dedicated connection for lock views and KILL, which must not queue behind the statements that it observes. */
  #side: Promise<SqlConnection> | undefined;
  readonly #ids = new ConnectionIds((serverId) => [...this.#open].some((open) => open.serverId === serverId));
  readonly #locks: LockMonitor;
  #closed = false;

  constructor(address: ServerAddress, version: string, store: string | undefined, clock: Clock) {
    this.#address = address;
    this.#clock = clock;
    this.version = version;
    this.store = store;
    this.product = productOf(version);
    this.#locks = new LockMonitor({
      product: this.product,
      version,
      clock,
      ids: this.#ids,
      connection: () => this.#aside(),
    });
    this.address = `mysql://${address.user}@${joinHostPort(address)}/${address.database ?? ''}`;
  }

  static async open(address: ServerAddress, clock: Clock): Promise<MysqlServer> {
    const { driver, socket } = await dial(address, {});
    const textOf = async (sql: string): Promise<string> => {
      try {
        const [rows] = await driver.query({ sql, rowsAsArray: true });
        return String((rows as unknown[][])[0]?.[0]);
      } catch (error) {
        throw toSqlError(error, sql, 'connecting');
      }
    };
    // A proxy or a mock may reject the function, which leaves the store unknown.
    const unlessRejected = (error: unknown): string => {
      if (error instanceof SqlError && error.class !== 'connection') return '';
      throw error;
    };
    try {
      const version = await textOf('SELECT VERSION()');
      const build = productOf(version) === 'tidb' ? await textOf('SELECT tidb_version()').catch(unlessRejected) : '';
      return new MysqlServer(address, version, buildFact(build, 'Store'), clock);
    } finally {
      driver.destroy();
      socket.destroy();
    }
  }

  async connect(options: ConnectOptions = {}): Promise<SqlConnection> {
    if (this.#closed)
      throw new SqlError({ errno: 2006, sqlState: 'HY000', serverMessage: 'the SqlServer is closed', statement: '' });
    const dialled = await dial(this.#address, options);
    const connection = new MysqlConnection({
      ...dialled,
      serverId: await this.#serverIdOf(dialled, options.signal),
      clock: this.#clock,
      interrupt: (serverId) => this.kill(serverId, 'query'),
      onEnd: (ended) => this.#open.delete(ended),
    });
    this.#open.add(connection);
    if (!this.#closed) return connection;
    connection.drop();
    throw new SqlError({
      errno: 2006,
      sqlState: 'HY000',
      serverMessage: 'the SqlServer was closed while connecting',
      statement: '',
    });
  }

  has(capability: Capability): boolean {
    return capabilityOf(this, capability);
  }

  async kill(serverId: number, what: 'query' | 'connection'): Promise<void> {
    const side = await this.#aside();
    try {
      await side.query(`KILL ${what.toUpperCase()} ${this.#ids.idOf(serverId)}`);
    } catch (error) {
      // 1094: the connection is already gone.
      if (!(error instanceof SqlError && error.errno === 1094)) throw error;
    }
  }

  lockWaits(): Promise<readonly LockWait[]> {
    return this.#locks.waits();
  }

  async close(): Promise<void> {
    this.#closed = true;
    this.#side = undefined;
    await Promise.all([...this.#open].map((connection) => connection.close()));
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  /**
   * Returns a connection's `serverId`. On TiDB it queries CONNECTION_ID(), because the id in the handshake is
   * unreliable: it has only 32 of up to 64 bits, and a proxy in front of TiDB sends a different id.
   */
  async #serverIdOf(
    { driver, socket }: Awaited<ReturnType<typeof dial>>,
    signal: AbortSignal | undefined,
  ): Promise<number> {
    if (this.product !== 'tidb') return driver.threadId;
    const statement = 'SELECT CONNECTION_ID()';
    const limits = { deadline: deadlineAfter(this.#clock, this.#address.connectTimeoutMs), signal };
    const late = (): SqlError =>
      new SqlError({ errno: 2013, sqlState: 'HY000', serverMessage: 'no response after the login', statement });
    driver.on('error', () => {});
    try {
      const [rows] = await waitWithin(driver.query({ sql: statement, rowsAsArray: true }), this.#clock, limits, late);
      return this.#ids.serverIdOf((rows as SqlValue[][])[0]?.[0] ?? driver.threadId);
    } catch (error) {
      driver.destroy();
      socket.destroy();
      signal?.throwIfAborted();
      throw toSqlError(error, statement, 'connecting');
    }
  }

  async #aside(): Promise<SqlConnection> {
    this.#side ??= this.connect();
    const side = this.#side;
    try {
      const connection = await side;
      if (this.#open.has(connection)) return connection;
    } catch (error) {
      if (this.#side === side) this.#side = undefined;
      throw error;
    }
    if (this.#side === side) this.#side = undefined;
    return this.#aside();
  }
}
