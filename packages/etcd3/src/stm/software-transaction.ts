import { EtcdError as ClientEtcdError, NestedTransactionError } from '@tikv-client/etcd-client';
import type { SoftwareTransaction as Attempt } from '@tikv-client/etcd-client';
import { fromClientError } from '../call/cast-error.js';
import type { Connection } from '../call/connection.js';
import type { CallOptions } from '../call/options.js';
import { STMConflictError } from '../errors.js';
import { SingleRangeBuilder } from '../kv/read-builders.js';
import type { KeyCalls } from '../kv/request-builder.js';
import { DeleteBuilder, PutBuilder } from '../kv/write-builders.js';
import { numericEnum } from '../rpc/enums.js';
import { enumValue } from '../rpc/fields.js';
import { KVClient } from '../services/clients.js';
import { AttemptCalls } from './attempt-calls.js';
import { transactOnMock } from './mock-attempt.js';

/** The isolation level of a software transaction, as in etcd's `concurrency.STM`. */
export const Isolation = numericEnum('SerializableSnapshot', 'Serializable', 'RepeatableReads', 'ReadCommitted');
/** A value of `Isolation`. */
export type Isolation = (typeof Isolation)[keyof typeof Isolation];

/** Options of `stm`. */
export interface ISTMOptions {
  /** The maximum number of retries after a conflict. @default 3 */
  retries: number;
  /** Keys that each attempt starts to read before it calls the function. @default [] */
  prefetch: string[];
  /** The isolation level. @default Isolation.SerializableSnapshot */
  isolation: Isolation;
  /** The options of the transaction. Its deadline covers all attempts. @default a deadline in 60 seconds */
  callOptions?: CallOptions | undefined;
}

const isolations = ['serializableSnapshot', 'serializable', 'repeatableReads', 'readCommitted'] as const;
const defaultTimeoutMs = 60_000;
const unsentWrite =
  'An etcd software transaction was committed without a put or delete that it never awaited. Await each write.';

/** A runner of software transactions, as returned by `stm`. Its builders work only inside `transact`. */
export class SoftwareTransaction {
  readonly #connection: Connection;
  readonly #namespace: Buffer;
  readonly #options: Partial<ISTMOptions>;
  #calls: KeyCalls | undefined;
  /** The number of builders that `put` and `delete` have returned. */
  #builders = 0;

  constructor(connection: Connection, namespace: Buffer, options: Partial<ISTMOptions> = {}) {
    this.#connection = connection;
    this.#namespace = namespace;
    this.#options = options;
  }

  /**
   * Runs `work` and commits its writes, again after each conflict. Rejects with `STMConflictError` if no retry is left.
   * Await each write: a builder does nothing until then.
   */
  async transact<Result>(work: (transaction: SoftwareTransaction) => Result | PromiseLike<Result>): Promise<Result> {
    const connection = this.#connection;
    const { retries = 3, prefetch = [], callOptions } = this.#options;
    const level = enumValue(Isolation, this.#options.isolation, 'isolation');
    const context = { service: 'KV', method: 'txn', isStream: false, params: {} } as const;
    const timeoutMs = connection.timeoutMs(context, callOptions) ?? defaultTimeoutMs;
    const begin = (calls: KeyCalls): SoftwareTransaction => {
      // Each attempt gets its own object, so that concurrent transactions of one runner do not mix their writes.
      const transaction = new SoftwareTransaction(connection, this.#namespace, this.#options);
      this.#calls = transaction.#calls = calls;
      for (const key of prefetch) transaction.get(key).catch(() => {});
      return transaction;
    };
    if (connection.mock !== undefined)
      return transactOnMock(new KVClient(connection.coordination), async (calls) => work(begin(calls)), retries);
    let hasUnsentWrites = (): boolean => false;
    const run = async (attempt: Attempt): Promise<Result> => {
      const calls = new AttemptCalls(attempt);
      const transaction = begin(calls);
      hasUnsentWrites = () => transaction.#builders > calls.writes;
      const result = await work(transaction);
      if (level === Isolation.SerializableSnapshot && calls.hasRead && calls.hasDeletedRange) {
        throw new Error('You cannot delete ranges after reading a key at the isolation level SerializableSnapshot');
      }
      return result;
    };
    try {
      const options = { isolation: isolations[level], maxRetries: retries, validateReads: true, timeoutMs };
      const result = await connection.client('KV').runTransaction(run, options);
      if (hasUnsentWrites()) connection.warnings.once(unsentWrite, 'ETCD3_UNSENT_WRITE');
      return result;
    } catch (error) {
      if (error instanceof ClientEtcdError && error.kind === 'conflict') throw new STMConflictError();
      if (error instanceof NestedTransactionError) throw new STMConflictError(error.message, { cause: error });
      throw fromClientError(error, 'KV');
    }
  }

  /** Starts a read of one key, which sees the transaction's own writes. */
  get(key: string): SingleRangeBuilder {
    return new SingleRangeBuilder(this.#current(), this.#namespace, key);
  }

  /** Starts a write, which is buffered until the commit. */
  put(key: string | Buffer): PutBuilder {
    this.#builders += 1;
    return new PutBuilder(this.#current(), this.#namespace, key);
  }

  /** Starts a deletion, which is buffered until the commit. */
  delete(): DeleteBuilder {
    this.#builders += 1;
    return new DeleteBuilder(this.#current(), this.#namespace);
  }

  #current(): KeyCalls {
    if (this.#calls === undefined) throw new Error('get, put and delete of a software transaction need transact()');
    return this.#calls;
  }
}
