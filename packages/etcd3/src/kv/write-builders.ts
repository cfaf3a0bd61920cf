import { toBuffer } from '../rpc/fields.js';
import type * as kv from '../rpc/kv-messages.js';
import { withPrefix } from './keys.js';
import { Range } from './range.js';
import type { Rangable } from './range.js';
import { RequestBuilder } from './request-builder.js';
import type { KeyCalls } from './request-builder.js';

/** A write of one key, as returned by `put`. Awaiting it sends the request. */
export class PutBuilder extends RequestBuilder<kv.IPutResponse> {
  readonly #request: kv.IPutRequest;
  #lease: number | string | Promise<string | number> | undefined;

  constructor(calls: KeyCalls, namespace: Buffer, key: string | Buffer) {
    super(calls, namespace);
    this.#request = { key: toBuffer(key) };
  }

  /** Sets the value. A number is stored as its decimal string. */
  value(value: string | Buffer | number): this {
    this.#request.value = toBuffer(value);
    return this;
  }

  /** Attaches the key to the lease with this ID. */
  lease(lease: number | string | Promise<string | number>): this {
    this.#lease = lease;
    return this;
  }

  /** Keeps the key's current lease. The key must exist. */
  ignoreLease(): this {
    this.#request.ignore_lease = true;
    return this;
  }

  /** Writes the key, and returns its previous state with the response's header. For a new key only `header` exists. */
  async getPrevious(): Promise<kv.IKeyValue & { header: kv.IResponseHeader }> {
    this.#request.prev_kv = true;
    const { prev_kv: previous, header } = await this.exec();
    return { ...previous, header };
  }

  /** Gives the key a new revision and keeps its value. The key must exist. */
  touch(): Promise<kv.IPutResponse> {
    this.#request.value = undefined;
    this.#request.ignore_value = true;
    return this.exec();
  }

  /** Writes the key, and returns etcd's response. */
  async exec(): Promise<kv.IPutResponse> {
    return this.kv.put(await this.#build(), this.callOptions);
  }

  /** Returns the write as an operation of a transaction. */
  async op(): Promise<kv.IRequestOp> {
    return { request_put: await this.#build() };
  }

  /** Writes the key. */
  protected createPromise(): Promise<kv.IPutResponse> {
    return this.exec();
  }

  async #build(): Promise<kv.IPutRequest> {
    const request = withPrefix(this.namespace, this.#request);
    if (this.#lease) request.lease = await this.#lease;
    return request;
  }
}

/** A deletion of a key or a range, as returned by `delete`. Awaiting it sends the request. */
export class DeleteBuilder extends RequestBuilder<kv.IDeleteRangeResponse> {
  readonly #request: kv.IDeleteRangeRequest = {};

  /** Selects one key. */
  key(key: string | Buffer): this {
    this.#request.key = toBuffer(key);
    this.#request.range_end = undefined;
    return this;
  }

  /** Selects the keys that begin with a prefix. */
  prefix(prefix: string | Buffer): this {
    return this.range(Range.prefix(prefix));
  }

  /** Selects a range. */
  range({ start, end }: Range): this {
    this.#request.key = start;
    this.#request.range_end = end;
    return this;
  }

  /** Selects a range from any description of it. */
  inRange(range: Rangable): this {
    return this.range(Range.from(range));
  }

  /** Selects all keys of the namespace. */
  all(): this {
    return this.prefix('');
  }

  /** Deletes the keys, and returns their last state. */
  async getPrevious(): Promise<kv.IKeyValue[]> {
    this.#request.prev_kv = true;
    return (await this.exec()).prev_kvs;
  }

  /** Deletes the keys, and returns etcd's response. */
  exec(): Promise<kv.IDeleteRangeResponse> {
    return this.kv.deleteRange(withPrefix(this.namespace, this.#request), this.callOptions);
  }

  /** Returns the deletion as an operation of a transaction. */
  async op(): Promise<kv.IRequestOp> {
    return { request_delete_range: withPrefix(this.namespace, this.#request) };
  }

  /** Deletes the keys. */
  protected createPromise(): Promise<kv.IDeleteRangeResponse> {
    return this.exec();
  }
}
