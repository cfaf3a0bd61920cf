import type { Clock } from '@tikv-client/runtime';
import { capabilityOf, productOf } from '../capabilities.js';
import type { Capability, SqlProduct } from '../capabilities.js';
import type { ConnectOptions, SqlConnection, SqlServer } from '../connection.js';
import type { LockWait } from '../lock-wait.js';
import type { ServerAddress } from '../server-address.js';
import { SqlError } from '../sql-error.js';
import { dial } from './dial.js';
import { toSqlError } from './errors.js';
import { lockViews, readLockWaits } from './lock-views.js';
import { MysqlConnection } from './mysql-connection.js';

/**
 * InnoDB answers from a copy of its lock tables that it renews only when nobody has read it for 100 ms. Reads closer together
 * than that would see the same old moment again and again.
 */
const viewRestMs = 110;

/** A server behind mysql2. */
export class MysqlServer implements SqlServer {
  readonly product: SqlProduct;
  readonly version: string;
  readonly address: string;
  readonly #address: ServerAddress;
  readonly #clock: Clock;
  readonly #open = new Set<SqlConnection>();
  /** Asks the views and kills: it must not wait behind what it is to look at. */
  #side: Promise<SqlConnection> | undefined;
  #lookedAt = -Infinity;
  #looking: Promise<readonly LockWait[]> | undefined;
  #closed = false;

  constructor(address: ServerAddress, version: string, clock: Clock) {
    this.#address = address;
    this.#clock = clock;
    this.version = version;
    this.product = productOf(version);
    this.address = `mysql://${address.user}@${address.host}:${address.port}/${address.database ?? ''}`;
  }

  static async open(address: ServerAddress, clock: Clock): Promise<MysqlServer> {
    const { driver, socket } = await dial(address, {});
    try {
      const [rows] = await driver.query({ sql: 'SELECT VERSION()', rowsAsArray: true });
      return new MysqlServer(address, String((rows as unknown[][])[0]?.[0]), clock);
    } catch (error) {
      throw toSqlError(error, 'SELECT VERSION()', 'connecting');
    } finally {
      driver.destroy();
      socket.destroy();
    }
  }

  async connect(options: ConnectOptions = {}): Promise<SqlConnection> {
    if (this.#closed) throw new SqlError({ errno: 2006, sqlState: 'HY000', serverMessage: 'closed', statement: '' });
    const dialled = await dial(this.#address, options);
    const connection = new MysqlConnection({
      ...dialled,
      clock: this.#clock,
      interrupt: (serverId) => this.kill(serverId, 'query'),
      onEnd: (ended) => this.#open.delete(ended),
    });
    this.#open.add(connection);
    if (!this.#closed) return connection;
    connection.drop();
    throw new SqlError({ errno: 2006, sqlState: 'HY000', serverMessage: 'closed meanwhile', statement: '' });
  }

  has(capability: Capability): boolean {
    return capabilityOf(this.version, capability);
  }

  async kill(serverId: number, what: 'query' | 'connection'): Promise<void> {
    const side = await this.#aside();
    try {
      await side.query(`KILL ${what.toUpperCase()} ${serverId}`);
    } catch (error) {
      // 1094: it had ended already.
      if (!(error instanceof SqlError && error.errno === 1094)) throw error;
    }
  }

  lockWaits(): Promise<readonly LockWait[]> {
    // Whoever asks while a reading is still to begin shares it.
    this.#looking ??= this.#look();
    return this.#looking;
  }

  async close(): Promise<void> {
    this.#closed = true;
    this.#side = undefined;
    await Promise.all([...this.#open].map((connection) => connection.close()));
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  async #look(): Promise<readonly LockWait[]> {
    try {
      await this.#clock.sleep(Math.max(0, this.#lookedAt + viewRestMs - this.#clock.monotonic()));
    } finally {
      this.#looking = undefined;
    }
    const side = await this.#aside();
    const { engine, states } = lockViews[this.product];
    const { rows } = await side.query(engine);
    this.#lookedAt = this.#clock.monotonic();
    return readLockWaits(rows, states === undefined ? [] : (await side.query(states)).rows);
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
