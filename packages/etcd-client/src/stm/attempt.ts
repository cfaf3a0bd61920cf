import type { TupleKey, TupleLayout, TuplePrefix, ValueCodec, ViewCodec } from '@tikv-client/codec';
import { ClosedError } from '@tikv-client/errors';
import type { DeletionBounds } from '@tikv-client/errors';
import type { CallOptions, CallbackCalls } from '@tikv-client/runtime';
import type { Bytes } from '../arguments/bytes.js';
import { toBytes } from '../arguments/bytes.js';
import { checkOptions } from '../arguments/check-options.js';
import type { KeyOrRange } from '../arguments/key-range.js';
import { toRange } from '../arguments/key-range.js';
import { EtcdError } from '../call/etcd-error.js';
import { compare } from '../kv/compare.js';
import type { Condition } from '../kv/compare.js';
import type { EtcdKeys } from '../kv/etcd-keys.js';
import { KeyValue } from '../kv/key-value.js';
import { putRequest } from '../kv/operations.js';
import type { PutOptions } from '../kv/operations.js';
import type { Txn } from '../kv/txn.js';
import type { Isolation, SoftwareTransaction, SoftwareTransactionPrefix } from './software-transaction.js';
import { TransactionPrefix } from './transaction-prefix.js';
import { WriteBuffer, idOf, isPartial, overlay } from './write-buffer.js';
import type { BufferedPut } from './write-buffer.js';

interface AttemptDeps {
  readonly keys: EtcdKeys;
  readonly bounds: DeletionBounds;
  readonly calls: CallbackCalls;
}

/** The reads and buffered writes of one run of a software transaction's callback. */
export class Attempt implements SoftwareTransaction {
  readonly #keys: EtcdKeys;
  readonly #bounds: DeletionBounds;
  readonly #calls: CallbackCalls;
  readonly #isolation: Isolation;
  readonly #limits: () => CallOptions;
  readonly #writes = new WriteBuffer();
  readonly #reads = new Map<string, Promise<KeyValue | undefined>>();
  /** For each completed read, the condition that its key has not changed. */
  readonly #unchanged = new Map<string, Condition>();
  /** The revision of the snapshot, or 0 if there is none yet or the isolation level has none. */
  #revision = 0n;
  /** Resolves when the read that is choosing the snapshot has finished. */
  #firstRead: Promise<void> | undefined;
  #compacted: EtcdError | undefined;
  #isClosed = false;

  constructor({ keys, bounds, calls }: AttemptDeps, isolation: Isolation, limits: () => CallOptions) {
    this.#keys = keys;
    this.#bounds = bounds;
    this.#calls = calls;
    this.#isolation = isolation;
    this.#limits = limits;
  }

  /** The error of a read that found the snapshot compacted. It forces a retry, unless the commit has begun. */
  get compacted(): EtcdError | undefined {
    return this.#isClosed ? undefined : this.#compacted;
  }

  async get(given: Bytes): Promise<KeyValue | undefined> {
    this.#assertOpen();
    const { key } = toRange(toBytes(given, 'key'), 'key');
    const written = this.#writes.find(key);
    if (written === 'deleted') return undefined;
    if (written !== undefined && !isPartial(written)) return uncommitted(written);
    const id = idOf(key);
    if (!this.#reads.has(id)) this.#reads.set(id, this.#calls.track(this.#read(key, id)));
    const kv = await this.#reads.get(id);
    if (kv === undefined) return undefined;
    // A copy, because the caller owns the bytes.
    return written === undefined ? new KeyValue(kv) : uncommitted(overlay(written, kv));
  }

  put(key: Bytes, value: Bytes, options?: Omit<PutOptions, 'previous'>): void {
    this.#assertOpen();
    checkOptions(options, ['lease', 'keepLease', 'ignoreValue']);
    this.#writes.put(putRequest(key, value, options));
    this.#calls.noteWrite();
  }

  delete(range: KeyOrRange): void {
    this.#assertOpen();
    const keys = toRange(range, 'range');
    this.#bounds.check('delete', range);
    this.#writes.delete(keys);
    this.#calls.noteWrite();
  }

  prefix<K extends TupleKey, V>(
    prefix: Bytes | TuplePrefix,
    layout: TupleLayout<K, V>,
  ): SoftwareTransactionPrefix<V, K>;
  prefix<V>(prefix: Bytes, codec: ValueCodec<V>): SoftwareTransactionPrefix<V>;
  prefix(prefix: Bytes | TuplePrefix, codec: ViewCodec<unknown>): unknown {
    this.#assertOpen();
    return new TransactionPrefix(this, Array.isArray(prefix) ? prefix : toBytes(prefix, 'prefix'), codec);
  }

  close(): void {
    this.#isClosed = true;
  }

  /** Returns the transaction that validates the reads and applies the writes, or `undefined` if none is needed. */
  toTxn(validateReads: boolean): Txn | undefined {
    const success = this.#writes.operations();
    const conditions = this.#isolation === 'readCommitted' ? [] : [...this.#unchanged.values()];
    // Reads of a snapshot are consistent without validation.
    const needsValidation = conditions.length > 0 && (validateReads || this.#revision === 0n);
    if (success.length === 0 && !needsValidation) return undefined;
    if (this.#isolation === 'serializableSnapshot' && this.#revision > 0n) {
      const isUnread = (target: KeyOrRange): boolean =>
        !(target instanceof Uint8Array && this.#unchanged.has(idOf(target)));
      const unread = this.#writes.targets().filter(isUnread);
      conditions.push(...unread.map((target) => compare.modRevision(target, '<', this.#revision + 1n)));
    }
    return { compare: conditions, success };
  }

  async #read(key: Uint8Array, id: string): Promise<KeyValue | undefined> {
    while (this.#firstRead !== undefined) await this.#firstRead;
    const hasSnapshot = this.#isolation === 'serializable' || this.#isolation === 'serializableSnapshot';
    const isFirst = hasSnapshot && this.#revision === 0n;
    let onFinished = (): void => {};
    if (isFirst) this.#firstRead = new Promise((resolve) => (onFinished = resolve));
    try {
      const { kvs, revision } = await this.#keys.range(key, { revision: this.#revision, ...this.#limits() });
      if (isFirst) this.#revision = revision;
      this.#unchanged.set(id, compare.modRevision(key, '=', kvs[0]?.modRevision ?? 0n));
      return kvs[0];
    } catch (error) {
      if (error instanceof EtcdError && error.kind === 'compacted') this.#compacted = error;
      throw error;
    } finally {
      if (isFirst) this.#firstRead = undefined;
      onFinished();
    }
  }

  #assertOpen(): void {
    if (this.#isClosed) throw new ClosedError('software transaction');
  }
}

function uncommitted({ key, value, lease }: BufferedPut): KeyValue {
  return new KeyValue({ key, value, lease, createRevision: 0n, modRevision: 0n, version: 0n });
}
