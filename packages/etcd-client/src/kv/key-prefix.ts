import { concatBytes, prefixNext } from '@tikv-client/codec';
import type { etcdserverpb, mvccpb } from '@tikv-client/etcd-proto';
import type { WireRange } from '../arguments/key-range.js';
import type { Condition } from './compare.js';

type Compare = etcdserverpb.Compare & { readonly isAbsolute?: true };

/** The prefix of a namespace. It is added to the keys of requests, and removed from those of responses. */
export class KeyPrefix {
  static readonly none = new KeyPrefix(new Uint8Array(0));
  readonly #bytes: Uint8Array;

  private constructor(bytes: Uint8Array) {
    this.#bytes = bytes;
  }

  nested(more: Uint8Array): KeyPrefix {
    return new KeyPrefix(concatBytes(this.#bytes, more));
  }

  addToKey<T extends { readonly key: Uint8Array }>(request: T): T {
    return this.#bytes.length === 0 ? request : { ...request, key: concatBytes(this.#bytes, request.key) };
  }

  addToRange<T extends WireRange>(request: T): T {
    if (this.#bytes.length === 0) return request;
    return { ...this.addToKey(request), rangeEnd: this.#end(request.rangeEnd) };
  }

  addToTxn(txn: etcdserverpb.TxnRequest): etcdserverpb.TxnRequest {
    if (this.#bytes.length === 0) return txn;
    return {
      compare: txn.compare.map((one: Compare) => (one.isAbsolute === true ? one : this.addToRange(one))),
      success: txn.success.map((one) => this.#addToOperation(one)),
      failure: txn.failure.map((one) => this.#addToOperation(one)),
    };
  }

  /** Binds a condition to this namespace, so that it tests the same key in a transaction of any namespace. */
  bind({ wire }: Condition): Condition {
    const bound: Compare = { ...this.addToRange(wire), isAbsolute: true };
    return { wire: bound };
  }

  /** Returns a view of a stored key without the prefix. */
  relative(key: Uint8Array): Uint8Array {
    return this.#bytes.length === 0 ? key : key.subarray(this.#bytes.length);
  }

  /** Shortens the keys of a decoded message in place. */
  strip(pairs: readonly (mvccpb.KeyValue | undefined)[]): void {
    for (const pair of pairs) if (pair !== undefined) pair.key = this.relative(pair.key);
  }

  /** Shortens the keys of a decoded response in place. */
  stripTxn({ responses }: etcdserverpb.TxnResponse): void {
    for (const { response } of responses) {
      if (response?.$case === 'responseRange') this.strip(response.responseRange.kvs);
      else if (response?.$case === 'responsePut') this.strip([response.responsePut.prevKv]);
      else if (response?.$case === 'responseDeleteRange') this.strip(response.responseDeleteRange.prevKvs);
      else if (response?.$case === 'responseTxn') this.stripTxn(response.responseTxn);
    }
  }

  #end(rangeEnd: Uint8Array): Uint8Array {
    if (rangeEnd.length === 0) return rangeEnd;
    const isUnbounded = rangeEnd.length === 1 && rangeEnd[0] === 0;
    if (!isUnbounded) return concatBytes(this.#bytes, rangeEnd);
    const end = prefixNext(this.#bytes);
    return end.length === 0 ? rangeEnd : end;
  }

  #addToOperation({ request }: etcdserverpb.RequestOp): etcdserverpb.RequestOp {
    switch (request?.$case) {
      case 'requestRange':
        return { request: { ...request, requestRange: this.addToRange(request.requestRange) } };
      case 'requestPut':
        return { request: { ...request, requestPut: this.addToKey(request.requestPut) } };
      case 'requestDeleteRange':
        return { request: { ...request, requestDeleteRange: this.addToRange(request.requestDeleteRange) } };
      case 'requestTxn':
        return { request: { ...request, requestTxn: this.addToTxn(request.requestTxn) } };
      case undefined:
        return { request };
    }
  }
}
