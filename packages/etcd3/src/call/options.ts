import type { CallContext } from '../rpc/call-context.js';

/** Options of one call, as in grpc-js. Only `deadline` has an effect. */
export interface CallOptions {
  /** The time at which the call fails, as a `Date` or in milliseconds since the epoch. @default in 10 seconds */
  deadline?: Date | number | undefined;
  /** Rejected. Use `grpc.default_authority` in `grpcOptions`. */
  host?: string | undefined;
  /** Rejected. Use the client's `auth` or `credentials`. */
  credentials?: unknown;
  /** Rejected unless empty, because an interceptor may add credentials. */
  interceptors?: unknown[] | undefined;
  /** Rejected unless empty, like `interceptors`. */
  interceptor_providers?: unknown[] | undefined;
  /** Ignored, with a warning. */
  parent?: unknown;
  /** Ignored, with a warning. */
  propagate_flags?: number | undefined;
}

/** Call options, or a function that returns them for each call. */
export type CallOptionsFactory = CallOptions | ((context: CallContext) => CallOptions);

/** Options of `Etcd3`. */
export interface IOptions {
  /** The members of one cluster, each as `host:port`, `http://host:port` or `https://host:port`. */
  hosts: string[] | string;
  /** The CA, and the key and certificate for mutual TLS, in PEM. With them every connection uses TLS. */
  credentials?:
    | { rootCertificate: Buffer; privateKey?: Buffer | undefined; certChain?: Buffer | undefined }
    | undefined;
  /** The user and password. The deadline in `callOptions` limits calls until etcd responds to one, or a stream starts. */
  auth?: { username: string; password: string; callOptions?: CallOptionsFactory | undefined } | undefined;
  /** The options of every call. A call's own options override them. */
  defaultCallOptions?: CallOptionsFactory | undefined;
  /** The timeout of one connection attempt, in milliseconds. @default 5000 */
  dialTimeout?: number | undefined;
  /** gRPC channel options. The package's README lists those that have an effect. */
  grpcOptions?: object | undefined;
  /**
   * `global` is a cockatiel policy that runs each unary call. If it retries, a write can be applied twice. `host` and
   * `watchBackoff` are ignored, with a warning.
   */
  faultHandling?: Partial<{ host: (hostname: string) => unknown; global: unknown; watchBackoff: unknown }> | undefined;
}
