import type { OwnedBytes } from '@tikv-client/codec';
import type { CallOptions } from '@tikv-client/runtime';

/** One committed write of one key. */
export type Change<K = OwnedBytes, V = OwnedBytes> = {
  readonly key: K;
  /** The timestamp at which the write became visible. */
  readonly commitTs: bigint;
  /** The start timestamp of the transaction. Together with `commitTs` it identifies the transaction. */
  readonly startTs: bigint;
  /**
   * The value before the write. It is undefined if the key was absent or its value was empty, which TiKV reports alike. It
   * is always undefined for raw keys and with `previous: false`.
   */
  readonly previous: V | undefined;
  /** With `decodeErrors: 'deliver'`, why `previous` is undefined although the key had a value. */
  readonly previousError?: Error;
} & (
  | {
      readonly type: 'put';
      readonly value: V;
      /** When a raw key with a TTL expires, in seconds since the Unix epoch. */
      readonly expiresAtSeconds?: bigint;
    }
  | { readonly type: 'delete'; readonly value?: undefined }
);

/**
 * A change whose key or new value was rejected by the codec of a typed prefix view. It is delivered only with
 * `decodeErrors: 'deliver'`.
 */
export interface UndecodableChange<K = OwnedBytes, V = OwnedBytes> extends Omit<
  Change<K, V>,
  'type' | 'key' | 'value'
> {
  readonly type: 'error';
  /** The codec's error, a `DecodeError`. */
  readonly error: Error;
  /** Undefined if it is the key that does not decode. */
  readonly key: K | undefined;
  readonly value?: undefined;
  /** The whole key as it is stored, with the view's prefix. */
  readonly storedKey: OwnedBytes;
  /** The new value as it is stored. Undefined for a deletion. */
  readonly storedValue: OwnedBytes | undefined;
}

/** The changes between the previous batch's timestamp and this one's. A transaction is never split between batches. */
export interface ChangeBatch<K = OwnedBytes, V = OwnedBytes, C = Change<K, V>> {
  /** The changes, ordered by `commitTs`, `startTs` and key. Empty only with the option `progress`. */
  readonly changes: readonly C[];
  /** All changes up to this timestamp have been delivered. */
  readonly timestamp: bigint;
  /** An opaque token for the timestamp that also names cluster, keyspace and range. Save it, and pass it as `after`. */
  readonly position: string;
}

/** The state of a feed, for diagnostics. It holds no keys or values. */
export interface ChangeFeedSnapshot {
  /** The timestamp of the last batch. */
  readonly timestamp: bigint;
  /** The timestamp up to which all changes have been received. */
  readonly resolvedTs: bigint;
  /** How many regions cover the range, as far as the feed knows. */
  readonly regions: number;
  /** How many of those regions have finished their initial scan for past changes, and are streaming. */
  readonly registeredRegions: number;
  /** How many streams are open: at most one per store. */
  readonly streams: number;
  /** The memory that counts towards `bufferBytes`. */
  readonly bufferedBytes: number;
  /** How many times the feed has subscribed to a region in total. Each subscription costs a store one scan. */
  readonly registrations: number;
  /** Whether the feed has closed its streams until the consumer has emptied the buffer. */
  readonly paused: boolean;
}

/**
 * The changes to a range of keys, in commit order, for one `for await` loop. Leaving the loop closes the feed.
 *
 * TiKV does not report range deletions, so a feed misses `deleteRange` and `unsafeDestroyRange` without an error.
 *
 * The feed retries splits, merges, leader changes and outages without a limit. The loop throws:
 *
 * - `TxnAbortedByGcError` if garbage collection may have removed changes that the feed still had to read
 * - `TooLargeError` if the open transactions, or the changes of one commit, exceed `bufferBytes`
 * - `ServerError` or `ClusterMismatchError` if a store rejects the feed or violates the protocol
 * - `ClosedError` if the client is closed, and `signal.reason` if the signal is aborted
 */
export interface ChangeFeed<K = OwnedBytes, V = OwnedBytes, C = Change<K, V>>
  extends AsyncIterable<ChangeBatch<K, V, C>>, AsyncDisposable {
  /** The timestamp of the last batch. Before the first batch it is the timestamp that the feed started after. */
  readonly timestamp: bigint;
  /** The position of `timestamp`. */
  readonly position: string;
  /**
   * Lets the feed's hold on garbage collection (the option `protect`) advance to a batch's position or timestamp, once
   * the consumer has saved it. Use it with `protect.autoAcknowledge: false`. Throws `InvalidArgumentError` for a
   * position or timestamp beyond the last delivered batch.
   */
  acknowledge(position: string | bigint): void;
  /**
   * Closes the streams and ends the loop without an error. The hold that `protect` set stays until its TTL expires.
   * Never rejects.
   */
  close(): Promise<void>;
  /** Removes the hold on garbage collection that the option `protect` set, if any. It also works after `close`. */
  unprotect(options?: CallOptions): Promise<void>;
  /** Returns the feed's current state, for diagnostics. */
  debugSnapshot(): ChangeFeedSnapshot;
}

/** Converts the keys and values of a feed. By default, an error that it throws ends the feed before the batch is delivered. */
export interface ChangeDecoder<K, V> {
  key(bytes: Uint8Array): K;
  value(bytes: Uint8Array, key: K): V;
}
