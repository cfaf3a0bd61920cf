import { matchAcrossCopies } from './match-across-copies.js';

/**
 * The bytes are not valid in their encoding. Every decoder throws it. Retrying the request that returned them does not help.
 */
export class DecodeError extends Error {
  static {
    this.prototype.name = 'DecodeError';
    matchAcrossCopies(this, 'DecodeError');
  }
  readonly code = 'DECODE';
  /**
   * The text key whose value a `PrefixView` could not decode. The key may be sensitive, so inspection and JSON leave it
   * out.
   */
  declare readonly key?: string;
  /** As `key`, for a view with tuple keys. */
  declare readonly tupleKey?: readonly unknown[];

  constructor(
    message?: string,
    options: { readonly key?: string; readonly tupleKey?: readonly unknown[]; readonly cause?: unknown } = {},
  ) {
    super(message, 'cause' in options ? { cause: options.cause } : undefined);
    if (options.key !== undefined) Object.defineProperty(this, 'key', { value: options.key });
    if (options.tupleKey !== undefined) Object.defineProperty(this, 'tupleKey', { value: options.tupleKey });
  }
}

/** A key or range lies outside the keyspace. Thrown by the decoders of `KeyspaceCodec`. */
export class KeyOutOfBoundError extends Error {
  static {
    this.prototype.name = 'KeyOutOfBoundError';
    matchAcrossCopies(this, 'KeyOutOfBoundError');
  }
  readonly code = 'KEY_OUT_OF_BOUND';

  constructor() {
    super('the key does not belong to the keyspace');
  }
}

/** A decoded value and the offset at which it ends. */
export interface Decoded<T> {
  readonly value: T;
  /** Offset of the first byte after the value. */
  readonly next: number;
}
