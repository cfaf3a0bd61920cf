import { kvMethods } from '@tikv-client/etcd-proto';
import type { etcdserverpb } from '@tikv-client/etcd-proto';
import { EndableIterator, followSignals } from '@tikv-client/runtime';
import type { CallOptions } from '@tikv-client/runtime';
import type { Bytes } from '../arguments/bytes.js';
import { toBytes } from '../arguments/bytes.js';
import { checkCallOptions, checkInt64 } from '../arguments/check-options.js';
import type { KeyOrRange } from '../arguments/key-range.js';
import { toRange } from '../arguments/key-range.js';
import type { EtcdCaller } from '../call/etcd-caller.js';
import type { WithHeader } from '../call/response-header.js';
import type { KeyPrefix } from './key-prefix.js';
import { KeyValue, keyValueOf } from './key-value.js';
import {
  deleteOptionNames,
  deleteRequest,
  putOptionNames,
  putRequest,
  rangeOptionNames,
  rangeRequest,
} from './operations.js';
import type { DeleteOptions, DeleteResult, PutOptions, PutResult, RangeOptions, RangeResult } from './operations.js';
import { deleteResult, putResult, rangeResult, revisionOf } from './results.js';
import { scanPages } from './scan-pages.js';
import type { ReadPage, StreamPages } from './scan-pages.js';
import { txnRequest, txnResult } from './txn.js';
import type { Operation, Txn, TxnResult } from './txn.js';

/** Options of `EtcdClient.scan`. */
export type ScanOptions = Pick<RangeOptions, 'revision' | 'serializable' | 'keysOnly' | 'descending'> & CallOptions;

const scanOptionNames = ['revision', 'serializable', 'keysOnly', 'descending'] as const;

/** A page of a scan. The first page has the revision and cluster ID of the whole scan. */
interface ScanPage {
  readonly kvs: readonly KeyValue[];
  readonly revision: bigint;
  readonly clusterId: bigint;
}

/** Reads and writes of the keys of one namespace. */
export class EtcdKeys {
  readonly prefix: KeyPrefix;
  readonly #caller: EtcdCaller;

  constructor(caller: EtcdCaller, prefix: KeyPrefix) {
    this.prefix = prefix;
    this.#caller = caller;
  }

  async get(key: Bytes, options?: RangeOptions & CallOptions): Promise<KeyValue | undefined> {
    const { kvs } = await this.#range(toBytes(key, 'key'), options);
    this.prefix.strip(kvs);
    return keyValueOf(kvs[0]);
  }

  async range(range: KeyOrRange, options?: RangeOptions & CallOptions): Promise<WithHeader<RangeResult>> {
    const response = await this.#range(range, options);
    this.prefix.strip(response.kvs);
    return rangeResult(response);
  }

  #range(range: KeyOrRange, options?: RangeOptions & CallOptions): Promise<etcdserverpb.RangeResponse> {
    checkCallOptions(options, rangeOptionNames);
    const request = this.prefix.addToRange(rangeRequest(range, options));
    const manner = { operation: 'range', repeatable: true, leaderless: request.serializable };
    return this.#caller.call(kvMethods.Range, request, options, manner);
  }

  scan(range: KeyOrRange, options?: ScanOptions): AsyncIterableIterator<KeyValue> {
    checkCallOptions(options, scanOptionNames);
    toRange(range, 'range');
    const ended = new AbortController();
    return new EndableIterator(this.#scan(range, options ?? {}, ended.signal), () => ended.abort());
  }

  async put(key: Bytes, value: Bytes, options?: PutOptions & CallOptions): Promise<WithHeader<PutResult>> {
    checkCallOptions(options, putOptionNames);
    const manner = { operation: 'put', repeatable: false };
    const request = this.prefix.addToKey(putRequest(key, value, options));
    const response = await this.#caller.call(kvMethods.Put, request, options, manner);
    this.prefix.strip([response.prevKv]);
    return putResult(response);
  }

  async delete(range: KeyOrRange, options?: DeleteOptions & CallOptions): Promise<WithHeader<DeleteResult>> {
    checkCallOptions(options, deleteOptionNames);
    const manner = { operation: 'delete', repeatable: false };
    const request = this.prefix.addToRange(deleteRequest(range, options));
    this.#caller.bounds.check('delete', range);
    const response = await this.#caller.call(kvMethods.DeleteRange, request, options, manner);
    this.prefix.strip(response.prevKvs);
    return deleteResult(response);
  }

  /** Set `repeatable` if the transaction is idempotent, so that it can be retried when no response arrives. */
  async txn<const Success extends readonly Operation[] = [], const Failure extends readonly Operation[] = []>(
    txn: Txn<Success, Failure>,
    options?: CallOptions,
    repeatable = false,
  ): Promise<WithHeader<TxnResult<Success, Failure>>> {
    checkCallOptions(options, []);
    const { request, writes, hasUndefinedEnd } = txnRequest(txn);
    if (hasUndefinedEnd) this.#caller.bounds.check('operation.delete', { end: undefined });
    const manner = { operation: 'transaction', repeatable: repeatable || !writes };
    const response = await this.#caller.call(kvMethods.Txn, this.prefix.addToTxn(request), options, manner);
    this.prefix.stripTxn(response);
    return txnResult(txn, response);
  }

  async compact(revision: bigint, options?: CallOptions & { readonly physical?: boolean | undefined }): Promise<void> {
    checkCallOptions(options, ['physical']);
    const fields = { revision: checkInt64(revision, 'revision'), physical: options?.physical ?? false };
    await this.#caller.call(kvMethods.Compact, fields, options, { operation: 'compact', repeatable: false });
  }

  /** Yields the pages of a scan, of which there is at least one. */
  async *pages(range: KeyOrRange, options: ScanOptions): AsyncGenerator<ScanPage, void, undefined> {
    const { timeoutMs, signal, ...rest } = options;
    const caller = this.#caller;
    const call = { timeoutMs, signal };
    const request = this.prefix.addToRange(rangeRequest(range, rest));
    const manner = { operation: 'scan', repeatable: true, leaderless: request.serializable };
    const read: ReadPage = (fields) => caller.call(kvMethods.Range, fields, call, manner);
    const stream: StreamPages = async function* (fields) {
      for await (const { rangeResponse } of caller.tryStream(kvMethods.RangeStream, fields, call, manner.leaderless)) {
        if (rangeResponse !== undefined) yield rangeResponse;
      }
    };
    for await (const page of scanPages(request, rest.descending === true, read, stream)) {
      // Strip the prefix in copies. `scanPages` needs the page's full keys to request the next page.
      const kvs = page.kvs.map((kv) => new KeyValue({ ...kv, key: this.prefix.relative(kv.key) }));
      yield { kvs, revision: revisionOf(page), clusterId: page.header?.clusterId ?? 0n };
    }
  }

  async *#scan(range: KeyOrRange, options: ScanOptions, ended: AbortSignal): AsyncGenerator<KeyValue, void, undefined> {
    const { signal, release } = followSignals(options.signal, ended);
    try {
      for await (const { kvs } of this.pages(range, { ...options, signal })) yield* kvs;
    } catch (error) {
      if (!ended.aborted) throw error;
    } finally {
      release();
    }
  }
}
