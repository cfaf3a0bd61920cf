import type { CallOptions } from '../call/options.js';
import type { IRequestOp } from '../rpc/kv-messages.js';
import type { KVClient } from '../services/clients.js';

/** A builder that can be part of a transaction. */
export interface IOperation {
  /** Returns the request as an operation of a transaction. */
  op(): Promise<IRequestOp>;
}

/** The calls that builders make. */
export type KeyCalls = Pick<KVClient, 'range' | 'put' | 'deleteRange'>;

/** The type that a promise gives its reason, so that a handler can read an error's own fields. */
type Rejection = Parameters<NonNullable<Parameters<Promise<never>['catch']>[0]>>[0];

/** The base class of the builders that send their request each time they are awaited. */
export abstract class RequestBuilder<Result> implements PromiseLike<Result>, IOperation {
  /** The receiver of the request. */
  protected readonly kv: KeyCalls;
  /** The prefix of the builder's namespace. */
  protected readonly namespace: Buffer;
  /** The options of the call. */
  protected callOptions: CallOptions | undefined;

  constructor(kv: KeyCalls, namespace: Buffer) {
    this.kv = kv;
    this.namespace = namespace;
  }

  /** Sets the options of the call. */
  options(options: CallOptions | undefined): this {
    this.callOptions = options;
    return this;
  }

  /** Sends the request, and handles its result like `Promise.then`. */
  then<Value = Result, Fallback = never>(
    onFulfilled?: ((result: Result) => Value | PromiseLike<Value>) | null,
    onRejected?: ((error: Rejection) => Fallback | PromiseLike<Fallback>) | null,
  ): Promise<Value | Fallback> {
    return this.createPromise().then(onFulfilled, onRejected);
  }

  /** Sends the request, and handles its failure like `Promise.catch`. */
  catch<Fallback>(onRejected: (error: Rejection) => Fallback | PromiseLike<Fallback>): Promise<Result | Fallback> {
    return this.createPromise().catch(onRejected);
  }

  /** Returns the request as an operation of a transaction. */
  abstract op(): Promise<IRequestOp>;

  /** Sends the request and returns the result of awaiting the builder. */
  protected abstract createPromise(): Promise<Result>;
}
