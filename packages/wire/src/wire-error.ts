const brand: unique symbol = Symbol.for('@tikv-client/wire/WireError');

/**
 * The cause of a `WireError`. `truncated`: the input ends inside a field. `malformed`: the input is not protobuf.
 * `limit`: a decode limit was exceeded. `range`: a number does not fit its field.
 */
export type WireErrorReason = 'truncated' | 'malformed' | 'limit' | 'range';

/** Thrown by readers and by every generated `decode` on bad input, and by writers on numbers that do not fit. */
export class WireError extends Error {
  override readonly name = 'WireError';
  readonly code = 'WIRE';
  readonly [brand] = true;
  readonly reason: WireErrorReason;
  /** Byte offset in the input at which the error was found. Absent when writing. */
  readonly offset: number | undefined;

  constructor(reason: WireErrorReason, message: string, offset?: number) {
    super(offset === undefined ? message : `${message} (at byte ${offset})`);
    this.reason = reason;
    this.offset = offset;
  }

  /** Works across copies of this package in one process, where `instanceof` does not. */
  static is(value: unknown): value is WireError {
    return typeof value === 'object' && value !== null && brand in value;
  }
}
