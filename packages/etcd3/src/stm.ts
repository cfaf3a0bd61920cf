import { EtcdError as ClientEtcdError } from '@tikv-client/etcd-client';
import type { SoftwareTransaction as Attempt } from '@tikv-client/etcd-client';
import { fromClientError } from './call/cast-error.js';
import type { Connection } from './call/connection.js';
import type { CallOptions } from './call/options.js';
import { GRPCInvalidArgumentError, STMConflictError } from './errors.js';
import { toKeyOrRange } from './kv/keys.js';
import { SingleRangeBuilder } from './kv/read-builders.js';
import type { KeyCalls } from './kv/request-builder.js';
import { DeleteBuilder, PutBuilder } from './kv/write-builders.js';
import { numericEnum } from './rpc/enums.js';
import { bytes, enumValue, int64 } from './rpc/fields.js';
import { absent, fromKeyValue } from './rpc/kv-conversion.js';
import type * as kv from './rpc/kv-messages.js';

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

/** A runner of software transactions, as returned by `stm`. Its builders work only inside `transact`. */
export class SoftwareTransaction {
  readonly #connection: Connection;
  readonly #namespace: Buffer;
  readonly #options: Partial<ISTMOptions>;
  #calls: KeyCalls | undefined;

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
    const run = async (attempt: Attempt): Promise<Result> => {
      // Each attempt gets its own object, so that concurrent transactions of one runner do not mix their writes.
      const transaction = new SoftwareTransaction(connection, this.#namespace, this.#options);
      const calls = new AttemptCalls(attempt);
      this.#calls = transaction.#calls = calls;
      for (const key of prefetch) transaction.get(key).catch(() => {});
      const result = await work(transaction);
      if (level === Isolation.SerializableSnapshot && calls.hasRead && calls.hasDeletedRange) {
        throw new Error('You cannot delete ranges after reading a key at the isolation level SerializableSnapshot');
      }
      return result;
    };
    try {
      const options = { isolation: isolations[level], maxRetries: retries, validateReads: true, timeoutMs };
      return await connection.client('KV').runTransaction(run, options);
    } catch (error) {
      if (error instanceof ClientEtcdError && error.kind === 'conflict') throw new STMConflictError();
      throw fromClientError(error, 'KV');
    }
  }

  /** Starts a read of one key, which sees the transaction's own writes. */
  get(key: string): SingleRangeBuilder {
    return new SingleRangeBuilder(this.#current(), this.#namespace, key);
  }

  /** Starts a write, which is buffered until the commit. */
  put(key: string | Buffer): PutBuilder {
    return new PutBuilder(this.#current(), this.#namespace, key);
  }

  /** Starts a deletion, which is buffered until the commit. */
  delete(): DeleteBuilder {
    return new DeleteBuilder(this.#current(), this.#namespace);
  }

  #current(): KeyCalls {
    if (this.#calls === undefined) throw new Error('get, put and delete of a software transaction need transact()');
    return this.#calls;
  }
}

/** Serves the requests of builders from one attempt. The responses have no header. */
class AttemptCalls implements KeyCalls {
  /** Whether a stored key has been read. */
  hasRead = false;
  hasDeletedRange = false;
  readonly #attempt: Attempt;

  constructor(attempt: Attempt) {
    this.#attempt = attempt;
  }

  async range(request: kv.IRangeRequest): Promise<kv.IRangeResponse> {
    allowOnly(request, ['key', 'limit', 'keys_only', 'serializable']);
    const pair = await this.#attempt.get(bytes(request.key, 'key')).catch((error: unknown) => {
      throw fromClientError(error, 'KV');
    });
    if (pair === undefined) return { kvs: [], header: absent, more: false, count: '0' };
    this.hasRead ||= pair.modRevision > 0n;
    return { kvs: [fromKeyValue(pair)], header: absent, more: false, count: '1' };
  }

  async put(request: kv.IPutRequest): Promise<kv.IPutResponse> {
    allowOnly(request, ['key', 'value', 'lease']);
    this.#attempt.put(bytes(request.key, 'key'), bytes(request.value, 'value'), {
      lease: int64(request.lease, 'lease'),
    });
    return { header: absent, prev_kv: absent };
  }

  async deleteRange(request: kv.IDeleteRangeRequest): Promise<kv.IDeleteRangeResponse> {
    allowOnly(request, ['key', 'range_end']);
    this.#attempt.delete(toKeyOrRange(request));
    this.hasDeletedRange ||= Boolean(request.range_end?.length);
    return { prev_kvs: [], header: absent, deleted: '1' };
  }
}

function allowOnly(request: object, fields: readonly string[]): void {
  const [field] = Object.entries(request).find(([name, value]) => value !== undefined && !fields.includes(name)) ?? [];
  if (field !== undefined) throw new GRPCInvalidArgumentError(`"${field}" is not supported in a software transaction`);
}
