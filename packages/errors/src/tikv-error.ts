import { errorJson } from './error-json.js';

const brand = Symbol.for('@tikv-client/errors/TikvError');

/** The codes of `TikvError` and its subclasses. Codes are stable, but messages may change. */
export type TikvErrorCode =
  | 'CONFIG'
  | 'INVALID_ARGUMENT'
  | 'CLOSED'
  | 'DEADLINE_EXCEEDED'
  | 'RETRIES_EXHAUSTED'
  | 'INTERRUPTED'
  | 'UNDETERMINED'
  | 'PD'
  | 'ETCD'
  | 'CLUSTER_MISMATCH'
  | 'TIMESTAMP_FALLBACK'
  | 'RPC'
  | 'BODY_MISSING'
  | 'REGION'
  | 'REGION_UNAVAILABLE'
  | 'STORE_LIMIT'
  | 'THROTTLED'
  | 'SERVER'
  | 'TOO_LARGE'
  | 'FUTURE_TIMESTAMP'
  | 'TXN_ABORTED_BY_GC'
  | 'COMMIT_TS_LAG'
  | 'NESTED_TRANSACTION'
  | 'KEY_WRITE_CONFLICT'
  | 'KEY_READ_CONFLICT'
  | 'KEY_LATCH_CONFLICT'
  | 'KEY_EXISTS'
  | 'KEY_DEADLOCK'
  | 'KEY_LOCKED'
  | 'KEY_ASSERTION_FAILED'
  | 'KEY_RETRYABLE'
  | 'KEY_TXN_NOT_FOUND'
  | 'KEY_COMMIT_TS_TOO_LARGE'
  | 'KEY_TXN_ABORTED'
  // Deprecated: no error has this code. Compare with `KEY_TXN_ABORTED`.
  | 'KEY_ABORT';

/** Constructor options of `TikvError`. */
export interface TikvErrorOptions {
  /** The underlying error. */
  readonly cause?: unknown;
  /**
   * Whether to capture a stack trace. Errors created for a response omit it, because it would show only the client's
   * event handling.
   * @default true
   */
  readonly trace?: boolean | undefined;
}

/**
 * Base class of the errors that the TiKV client throws.
 *
 * `instanceof` works across copies of this package, because a class is recognised by a brand and a code. A subclass
 * lists its codes in a static `codes`, and may set `name` on its prototype. The default is the class's name.
 */
export class TikvError extends Error {
  readonly code: TikvErrorCode;

  static {
    this.prototype.name = 'TikvError';
    Object.defineProperty(this.prototype, brand, { value: true });
  }

  constructor(code: TikvErrorCode, message: string, options?: TikvErrorOptions) {
    super(message, options !== undefined && 'cause' in options ? { cause: options.cause } : undefined);
    this.code = code;
    if (!Object.hasOwn(new.target.prototype, 'name')) {
      Object.defineProperty(this, 'name', { value: new.target.name, writable: true, configurable: true });
    } else if (new.target.name !== this.name) {
      // Bundlers rename classes (`_ClosedError`), and Node prints an uncaught error under its class's name.
      Object.defineProperty(new.target, 'name', { value: this.name, configurable: true });
    }
    if (options?.trace === false) this.stack = `${this.name}: ${message}`;
  }

  /**
   * The name, message, fields and causes. 64-bit integers become strings, and bytes become hex. Redacted keys are
   * omitted.
   */
  toJSON(): Record<string, unknown> {
    return errorJson(this);
  }

  static override [Symbol.hasInstance](this: unknown, value: unknown): boolean {
    if (typeof value !== 'object' || value === null || !(brand in value)) return false;
    if (this === TikvError) return true;
    const type = this as { readonly codes?: readonly TikvErrorCode[] };
    // Inherited codes describe the parent class, so a class without its own uses the prototype chain.
    const wanted = Object.hasOwn(type, 'codes') ? type.codes : undefined;
    if (wanted === undefined) return Function.prototype[Symbol.hasInstance].call(this as () => void, value);
    return wanted.includes((value as unknown as TikvError).code);
  }
}
