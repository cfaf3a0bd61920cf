import { kvMethods } from '@tikv-client/etcd-proto';
import { EndableIterator, followSignals } from '@tikv-client/runtime';
import type { CallOptions } from '@tikv-client/runtime';
import type { Bytes } from '../arguments/bytes.js';
import { checkCallOptions, checkInt64 } from '../arguments/check-options.js';
import type { KeyOrRange } from '../arguments/key-range.js';
import { toRange } from '../arguments/key-range.js';
import type { EtcdCaller } from '../call/etcd-caller.js';
import type { KeyValue } from './key-value.js';
import {
  deleteOptionNames,
  deleteRequest,
  putOptionNames,
  putRequest,
  rangeOptionNames,
  rangeRequest,
} from './operations.js';
import type { DeleteOptions, DeleteResult, PutOptions, PutResult, RangeOptions, RangeResult } from './operations.js';
import { deleteResult, putResult, rangeResult } from './results.js';
import { scanPages } from './scan-pages.js';
import type { ReadPage } from './scan-pages.js';
import { txnRequest, txnResult } from './txn.js';
import type { Operation, Txn, TxnResult } from './txn.js';

/** Options of `EtcdClient.scan`. */
export type ScanOptions = Pick<RangeOptions, 'revision' | 'serializable' | 'keysOnly' | 'descending'> & CallOptions;

const scanOptionNames = ['revision', 'serializable', 'keysOnly', 'descending'] as const;

/** Reads and writes of keys. */
export class EtcdKeys {
  readonly #caller: EtcdCaller;

  constructor(caller: EtcdCaller) {
    this.#caller = caller;
  }

  async range(range: KeyOrRange, options?: RangeOptions & CallOptions): Promise<RangeResult> {
    checkCallOptions(options, rangeOptionNames);
    const request = rangeRequest(range, options);
    const manner = { operation: 'range', repeatable: true, leaderless: request.serializable };
    return rangeResult(await this.#caller.call(kvMethods.Range, request, options, manner));
  }

  scan(range: KeyOrRange, options?: ScanOptions): AsyncIterableIterator<KeyValue> {
    checkCallOptions(options, scanOptionNames);
    toRange(range, 'range');
    const ended = new AbortController();
    return new EndableIterator(this.#scan(range, options ?? {}, ended.signal), () => ended.abort());
  }

  async put(key: Bytes, value: Bytes, options?: PutOptions & CallOptions): Promise<PutResult> {
    checkCallOptions(options, putOptionNames);
    const manner = { operation: 'put', repeatable: false };
    return putResult(await this.#caller.call(kvMethods.Put, putRequest(key, value, options), options, manner));
  }

  async delete(range: KeyOrRange, options?: DeleteOptions & CallOptions): Promise<DeleteResult> {
    checkCallOptions(options, deleteOptionNames);
    const manner = { operation: 'delete', repeatable: false };
    return deleteResult(await this.#caller.call(kvMethods.DeleteRange, deleteRequest(range, options), options, manner));
  }

  /** `repeatable`: the transaction is made so that carrying it out twice is the same as once. */
  async txn<const Success extends readonly Operation[] = [], const Failure extends readonly Operation[] = []>(
    txn: Txn<Success, Failure>,
    options?: CallOptions,
    repeatable = false,
  ): Promise<TxnResult<Success, Failure>> {
    checkCallOptions(options, []);
    const { request, writes } = txnRequest(txn);
    const manner = { operation: 'transaction', repeatable: repeatable || !writes };
    return txnResult(txn, await this.#caller.call(kvMethods.Txn, request, options, manner));
  }

  async compact(revision: bigint, options?: CallOptions & { readonly physical?: boolean | undefined }): Promise<void> {
    checkCallOptions(options, ['physical']);
    const fields = { revision: checkInt64(revision, 'revision'), physical: options?.physical ?? false };
    await this.#caller.call(kvMethods.Compact, fields, options, { operation: 'compact', repeatable: false });
  }

  async *#scan(range: KeyOrRange, options: ScanOptions, ended: AbortSignal): AsyncGenerator<KeyValue, void, undefined> {
    const { timeoutMs, signal, ...rest } = options;
    const request = rangeRequest(range, rest);
    const manner = { operation: 'scan', repeatable: true, leaderless: request.serializable };
    const read: ReadPage = async (fields) => {
      const either = followSignals(signal, ended);
      try {
        either.signal.throwIfAborted();
        return await this.#caller.call(kvMethods.Range, fields, { timeoutMs, signal: either.signal }, manner);
      } finally {
        either.release();
      }
    };
    try {
      for await (const page of scanPages(request, rest.descending === true, read)) yield* rangeResult(page).kvs;
    } catch (error) {
      if (!ended.aborted) throw error;
    }
  }
}
