/** Limits of a reader. Exceeding one throws a `WireError` with the reason `limit`. */
export interface DecodeLimits {
  /** The maximum size of the input, in bytes. The default is 256 MiB. */
  readonly maxBytes: number;
  /** The maximum nesting depth of messages. The default is 1,000: etcd's transactions can be 260 deep. */
  readonly maxDepth: number;
  /**
   * The maximum number of nested messages and byte strings, which need far more memory than their two bytes on the
   * wire. The default is 4,194,304.
   */
  readonly maxValues: number;
}

/** The limits that apply unless a reader is given others. */
export const defaultDecodeLimits: DecodeLimits = {
  maxBytes: 256 * 1024 * 1024,
  maxDepth: 1000,
  maxValues: 4 * 1024 * 1024,
};
