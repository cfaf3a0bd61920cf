import type { Connection } from './call/connection.js';
import { Election } from './election/election.js';
import { KeySpace } from './key-space.js';
import { Range } from './kv/range.js';
import type { Rangable } from './kv/range.js';
import { Lock } from './lock.js';
import { toBuffer } from './rpc/fields.js';
import { LeaseClient, WatchClient } from './services/clients.js';
import { SoftwareTransaction } from './stm/software-transaction.js';
import type { ISTMOptions } from './stm/software-transaction.js';

/** The keys under a prefix, as returned by `namespace`. The client itself is the namespace of all keys. */
export class Namespace extends KeySpace {
  /** The raw Lease service. */
  readonly leaseClient: LeaseClient;
  /** The raw Watch service, which is not supported. */
  readonly watchClient: WatchClient = new WatchClient();

  protected constructor(prefix: Buffer, pool: Connection) {
    super(prefix, pool);
    this.leaseClient = new LeaseClient(pool);
  }

  /** Returns the namespace of the keys that begin with `prefix`. It shares the client's connections. */
  namespace(prefix: string | Buffer): Namespace {
    return new Namespace(Buffer.concat([this.prefix, toBuffer(prefix)]), this.pool);
  }

  /** Returns a lock on a key, which is not acquired yet. */
  lock(key: string | Buffer): Lock {
    return new Lock(new KeySpace(this.prefix, this.pool, this.pool.coordination), key);
  }

  /** Returns an election. A leader that dies is replaced after `ttl` seconds, by default 60. */
  election(name: string, ttl?: number): Election {
    return new Election(this, name, ttl);
  }

  /** Returns a runner of software transactions. */
  stm(options?: Partial<ISTMOptions>): SoftwareTransaction {
    return new SoftwareTransaction(this.pool, this.prefix, options);
  }

  /** Converts any description of a range, like `Range.from`. */
  range(range: Rangable): Range {
    return Range.from(range);
  }
}
