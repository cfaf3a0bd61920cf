import type { Connection, ICallable } from './call/connection.js';
import { ComparatorBuilder } from './kv/comparator-builder.js';
import type { comparator, compareTarget } from './kv/comparator-builder.js';
import { MultiRangeBuilder, SingleRangeBuilder } from './kv/read-builders.js';
import { DeleteBuilder, PutBuilder } from './kv/write-builders.js';
import { Lease } from './lease.js';
import type { ILeaseOptions } from './lease.js';
import { KVClient } from './services/clients.js';
import { WatchBuilder } from './watch/watch-builder.js';

/** The keys, leases and watches under a prefix. Locks and elections are built on them. */
export class KeySpace {
  /** The prefix of all keys. */
  readonly prefix: Buffer;
  /** The raw KV service. */
  readonly kv: KVClient;
  /** The connection that a client shares with its namespaces. It is not part of the API. */
  readonly pool: Connection;

  constructor(prefix: Buffer, pool: Connection, calls: ICallable = pool) {
    this.prefix = prefix;
    this.pool = pool;
    this.kv = new KVClient(calls);
  }

  /** Starts a read of one key. */
  get(key: string | Buffer): SingleRangeBuilder {
    return new SingleRangeBuilder(this.kv, this.prefix, key);
  }

  /** Starts a read of a range, by default of all keys. */
  getAll(): MultiRangeBuilder {
    return new MultiRangeBuilder(this.kv, this.prefix);
  }

  /** Starts a write of one key. */
  put(key: string | Buffer): PutBuilder {
    return new PutBuilder(this.kv, this.prefix, key);
  }

  /** Starts a deletion. */
  delete(): DeleteBuilder {
    return new DeleteBuilder(this.kv, this.prefix);
  }

  /** Starts a transaction with its first condition. */
  if(
    key: string | Buffer,
    column: keyof typeof compareTarget,
    operator: keyof typeof comparator,
    value: string | Buffer | number,
  ): ComparatorBuilder {
    return new ComparatorBuilder(this.kv, this.prefix).and(key, column, operator, value);
  }

  /** Requests a lease with a TTL in seconds. Throws a `RangeError` if that is less than 1. */
  lease(ttl: number, options?: ILeaseOptions): Lease {
    return new Lease(this.pool, this.prefix, ttl, options);
  }

  /** Starts a watch. */
  watch(): WatchBuilder {
    return new WatchBuilder(this.pool, this.prefix);
  }
}
