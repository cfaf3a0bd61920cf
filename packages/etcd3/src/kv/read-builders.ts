import { SortOrder, SortTarget } from '../rpc/enums.js';
import { enumValue, toBuffer } from '../rpc/fields.js';
import type { IRangeRequest, IRangeResponse, IRequestOp } from '../rpc/kv-messages.js';
import { withPrefix } from './keys.js';
import { Range } from './range.js';
import type { Rangable } from './range.js';
import { RequestBuilder } from './request-builder.js';
import type { KeyCalls } from './request-builder.js';

/** The base class of the builders of reads. */
export abstract class RangeBuilder<Result> extends RequestBuilder<Result> {
  /** The request, with keys that are relative to the namespace. */
  protected readonly request: IRangeRequest;

  constructor(kv: KeyCalls, namespace: Buffer, request: IRangeRequest) {
    super(kv, namespace);
    this.request = request;
  }

  /** Reads at an earlier revision. */
  revision(revision: number | string): this {
    this.request.revision = revision;
    return this;
  }

  /** Sets whether a member may respond from its local state, which may be stale. */
  serializable(serializable: boolean): this {
    this.request.serializable = serializable;
    return this;
  }

  /** Leaves out keys that were last written before a revision. */
  minModRevision(revision: number | string): this {
    this.request.min_mod_revision = revision;
    return this;
  }

  /** Leaves out keys that were last written after a revision. */
  maxModRevision(revision: number | string): this {
    this.request.max_mod_revision = revision;
    return this;
  }

  /** Leaves out keys that were created before a revision. */
  minCreateRevision(revision: number | string): this {
    this.request.min_create_revision = revision;
    return this;
  }

  /** Leaves out keys that were created after a revision. */
  maxCreateRevision(revision: number | string): this {
    this.request.max_create_revision = revision;
    return this;
  }

  /** Returns the read as an operation of a transaction. */
  async op(): Promise<IRequestOp> {
    return { request_range: withPrefix(this.namespace, this.request) };
  }

  /** Returns etcd's response. Its keys include the namespace's prefix. */
  exec(): Promise<IRangeResponse> {
    return this.kv.range(withPrefix(this.namespace, this.request), this.callOptions);
  }
}

/** A read of one key, as returned by `get`. Awaiting it returns the value as a string, or `null` if the key does not exist. */
export class SingleRangeBuilder extends RangeBuilder<string | null> {
  constructor(kv: KeyCalls, namespace: Buffer, key: string | Buffer) {
    super(kv, namespace, { key: toBuffer(key), limit: 1 });
  }

  /** Returns the value as a string, or `null`. */
  async string(encoding: BufferEncoding = 'utf8'): Promise<string | null> {
    return (await this.exec()).kvs[0]?.value.toString(encoding) ?? null;
  }

  /** Returns the value, or `null`. */
  async buffer(): Promise<Buffer | null> {
    return (await this.exec()).kvs[0]?.value ?? null;
  }

  /** Returns the value parsed as JSON, or `null`. */
  async json(): Promise<unknown> {
    return JSON.parse((await this.string()) ?? 'null');
  }

  /** Returns the value as a number, or `null`. A value that is not a number gives `NaN`. */
  async number(): Promise<number | null> {
    const value = await this.string();
    return value === null ? null : Number(value);
  }

  /** Returns whether the key exists. */
  async exists(): Promise<boolean> {
    const request = { ...withPrefix(this.namespace, this.request), keys_only: true };
    return (await this.kv.range(request, this.callOptions)).count !== '0';
  }

  /** Returns the value as a string. */
  protected createPromise(): Promise<string | null> {
    return this.string();
  }
}

/** A read of a range, as returned by `getAll`. Awaiting it returns the values as strings, by key. */
export class MultiRangeBuilder extends RangeBuilder<{ [key: string]: string }> {
  constructor(kv: KeyCalls, namespace: Buffer) {
    super(kv, namespace, { key: Buffer.alloc(1), range_end: Buffer.alloc(1) });
  }

  /** Selects the keys that begin with a prefix. */
  prefix(prefix: string | Buffer): this {
    return this.inRange(Range.prefix(prefix));
  }

  /** Selects a range. */
  inRange(range: Rangable): this {
    ({ start: this.request.key, end: this.request.range_end } = Range.from(range));
    return this;
  }

  /** Selects all keys, which is the default. */
  all(): this {
    return this.prefix('');
  }

  /** Returns at most this many keys. */
  limit(count: number): this {
    this.request.limit = Number.isFinite(Number(count)) ? count : 0;
    return this;
  }

  /** Sorts the keys by one of their fields. */
  sort(target: keyof typeof SortTarget, order: keyof typeof SortOrder): this {
    this.request.sort_target = enumValue(SortTarget, target, 'the sort target');
    this.request.sort_order = enumValue(SortOrder, order, 'the sort order');
    return this;
  }

  /** Returns the number of keys in the range. */
  async count(): Promise<number> {
    return Number((await this.#read({ count_only: true })).count);
  }

  /** Returns the keys as strings. */
  async keys(encoding: BufferEncoding = 'utf8'): Promise<string[]> {
    return (await this.keyBuffers()).map((key) => key.toString(encoding));
  }

  /** Returns the keys. */
  async keyBuffers(): Promise<Buffer[]> {
    return (await this.#read({ keys_only: true })).kvs.map(({ key }) => key);
  }

  /** Returns the values as strings, by key. */
  strings(encoding: BufferEncoding = 'utf8'): Promise<{ [key: string]: string }> {
    return this.#byKey((value) => value.toString(encoding));
  }

  /** Returns the values parsed as JSON, by key. */
  json(): Promise<{ [key: string]: unknown }> {
    return this.#byKey((value): unknown => JSON.parse(value.toString()));
  }

  /** Returns the values as numbers, by key. */
  numbers(): Promise<{ [key: string]: number }> {
    return this.#byKey((value) => Number(value.toString()));
  }

  /** Returns the values by key. */
  buffers(): Promise<{ [key: string]: Buffer }> {
    return this.#byKey((value) => value);
  }

  /** Returns etcd's response. Its keys are relative to the namespace. */
  override exec(): Promise<IRangeResponse> {
    return this.#read({});
  }

  /** Returns the values as strings. */
  protected createPromise(): Promise<{ [key: string]: string }> {
    return this.strings();
  }

  async #read(fields: IRangeRequest): Promise<IRangeResponse> {
    const { namespace } = this;
    const response = await this.kv.range(withPrefix(namespace, { ...this.request, ...fields }), this.callOptions);
    if (namespace.length > 0) for (const pair of response.kvs) pair.key = pair.key.subarray(namespace.length);
    return response;
  }

  async #byKey<Value>(decode: (value: Buffer) => Value): Promise<{ [key: string]: Value }> {
    return Object.fromEntries((await this.exec()).kvs.map(({ key, value }) => [key.toString(), decode(value)]));
  }
}
