import { EtcdError as ClientEtcdError, createEtcdClient } from '@tikv-client/etcd-client';
import type { EtcdClient, EtcdClientDeps } from '@tikv-client/etcd-client';
import { systemClock, systemEnvironment } from '@tikv-client/runtime';
import type { Clock } from '@tikv-client/runtime';
import {
  ClientClosedError,
  GRPCCancelledError,
  GRPCDeadlineExceededError,
  GRPCNotImplementedError,
} from '../errors.js';
import type { CallContext, ServiceName } from '../rpc/call-context.js';
import { unaryMethods } from '../rpc/unary-methods.js';
import type { UnaryMethod } from '../rpc/unary-methods.js';
import { fromClientError } from './cast-error.js';
import { toClientOptions } from './client-options.js';
import { policyOf, runUnder } from './fault-policy.js';
import type { FaultPolicy } from './fault-policy.js';
import type { CallOptions, CallOptionsFactory, IOptions } from './options.js';
import { UnsupportedOptions } from './unsupported-options.js';
import { Warnings } from './warnings.js';

/** The receiver of unary calls. Pass one to `Etcd3.mock`. `Resource` exists only to match `etcd3`'s declaration. */
export interface ICallable<Resource = unknown> {
  /** Runs one call, such as `exec('KV', 'range', request)`. */
  exec<Response>(service: ServiceName, method: string, params: unknown, options?: CallOptions): Promise<Response>;
  /** Never called, because streams cannot be mocked. */
  withConnection?(service: ServiceName, use: never): Promise<unknown>;
  /** Never called. */
  markFailed?(resource: Resource, error: Error): void;
}

/** The timeout of a call without a deadline. */
const defaultTimeoutMs = 10_000;

/** Shared by all clients without a logger, because libraries create many clients with the same options. */
const processWarnings = new Warnings((text, code) => process.emitWarning(text, { code }));

/** The `etcd-client` behind an `Etcd3` and its namespaces. It applies call options and mocks, and converts errors. */
export class Connection implements ICallable {
  readonly clock: Clock;
  readonly warnings: Warnings;
  /** The calls of locks and elections. Their transactions bypass the user's policy, which could send them twice. */
  readonly coordination: ICallable = {
    exec: (service, name, params, options) =>
      name === 'txn' ? this.#send(service, name, params, options) : this.exec(service, name, params, options),
  };
  mock: Partial<ICallable> | undefined;
  /** The number of watchers so far, which is the ID of the next one. */
  watchCount = 0;
  readonly #client: EtcdClient;
  readonly #unsupported: UnsupportedOptions;
  readonly #policy: FaultPolicy | undefined;
  readonly #defaults: CallOptionsFactory | undefined;
  /** Set until the first login is over, or has been left to work that `exec` does not see. */
  #auth: IOptions['auth'];
  #isClosed = false;
  #lastInSeries: Promise<unknown> = Promise.resolve();

  constructor(options: IOptions, deps: EtcdClientDeps) {
    const { clock = systemClock, logger } = deps;
    this.clock = clock;
    this.warnings = logger === undefined ? processWarnings : new Warnings((text) => logger.warn(text));
    this.#unsupported = new UnsupportedOptions(this.warnings);
    this.#policy = policyOf(options, this.#unsupported);
    const clientOptions = toClientOptions(options, this.#unsupported, systemEnvironment());
    this.#defaults = options.defaultCallOptions ?? undefined;
    if (options.auth?.callOptions) this.#auth = options.auth;
    for (const fixed of [this.#defaults, this.#auth?.callOptions]) if (typeof fixed === 'object') this.#deadline(fixed);
    this.#client = createEtcdClient(clientOptions, deps);
  }

  get isClosed(): boolean {
    return this.#isClosed;
  }

  exec<Response>(service: ServiceName, name: string, params: unknown, options?: CallOptions): Promise<Response> {
    if (this.#policy === undefined || this.mock !== undefined || this.#isClosed)
      return this.#send(service, name, params, options);
    return runUnder(this.#policy, (signal) => this.#send(service, name, params, options, signal));
  }

  async #send<Response>(
    service: ServiceName,
    name: string,
    params: unknown,
    options: CallOptions | undefined,
    signal?: AbortSignal,
  ): Promise<Response> {
    if (this.mock !== undefined) return (this.mock as ICallable).exec(service, name, params);
    const unary = unaryMethods[name] as UnaryMethod;
    const context = { service, method: name, isStream: false, params } as CallContext;
    const request = unary.toRequest(params);
    const { idempotent, leaderless, timeoutMs: usualMs = defaultTimeoutMs } = unary.policy(request);
    const timeoutMs = this.timeoutMs(context, options) ?? usualMs;
    try {
      const response = await this.#client.call(unary.method, request, { idempotent, leaderless, timeoutMs, signal });
      this.#auth = undefined;
      return unary.fromResponse(response) as Response;
    } catch (error) {
      if (error instanceof ClientEtcdError) this.#auth = undefined;
      if (signal?.aborted === true)
        throw new GRPCCancelledError('1 CANCELLED: the policy has cancelled the call', { cause: error });
      throw fromClientError(error, service);
    }
  }

  /** Checks a call's options, and returns the time until its deadline if it has one. Throws if that has passed. */
  timeoutMs(context: CallContext, options: CallOptions | undefined): number | undefined {
    if (options === undefined && this.#defaults === undefined && this.#auth === undefined) return undefined;
    let deadline = this.#deadline({ ...resolve(this.#defaults, context), ...options });
    const loginDeadline = this.#loginDeadline();
    if (loginDeadline !== undefined) deadline = Math.min(deadline ?? Infinity, loginDeadline);
    if (deadline === undefined) return undefined;
    const leftMs = deadline - this.clock.now();
    if (leftMs <= 0) throw new GRPCDeadlineExceededError('4 DEADLINE_EXCEEDED: the deadline passed before the call');
    return leftMs;
  }

  /** Returns the client for work that a mock cannot replace. */
  client(service: ServiceName): EtcdClient {
    if (this.#isClosed) throw new ClientClosedError(service);
    if (this.mock !== undefined) throw new GRPCNotImplementedError(`a mock cannot serve this use of ${service}`);
    this.#auth = undefined;
    return this.#client;
  }

  /** Like `client`, for a stream that lasts until it is cancelled. It checks the call options, and ignores a deadline. */
  clientForStream(context: CallContext, options?: CallOptions): EtcdClient {
    const deadline = this.#deadline({ ...resolve(this.#defaults, context), ...options });
    if (deadline !== undefined) this.#unsupported.ignore(`the option deadline of the stream ${context.method}`);
    this.#loginDeadline();
    return this.client(context.service);
  }

  /** Runs `work` after all earlier work that was passed here has settled. */
  inSeries<T>(work: () => Promise<T>): Promise<T> {
    const done = this.#lastInSeries.then(work);
    this.#lastInSeries = done.catch(() => {});
    return done;
  }

  close(): void {
    this.#isClosed = true;
    this.#client.close();
  }

  /** Checks the options of the first login, and returns their deadline. */
  #loginDeadline(): number | undefined {
    if (this.#auth === undefined) return undefined;
    const { username: name, password, callOptions } = this.#auth;
    const login = { service: 'Auth', method: 'authenticate', isStream: false, params: { name, password } } as const;
    return this.#deadline({ ...resolve(callOptions, login) });
  }

  #deadline({ deadline, ...rest }: CallOptions): number | undefined {
    this.#unsupported.check(rest, 'callOptions.');
    return deadline === undefined || deadline === null ? undefined : Number(deadline);
  }
}

function resolve(options: CallOptionsFactory | undefined, context: CallContext): CallOptions | undefined {
  return typeof options === 'function' ? options(context) : options;
}
