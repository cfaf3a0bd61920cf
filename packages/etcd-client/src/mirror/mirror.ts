import type { CallOptions } from '@tikv-client/runtime';

/** Options of `EtcdClient.mirror`. `timeoutMs` limits each request, and `signal` closes the mirror at any time. */
export interface MirrorOptions extends CallOptions {
  /** The maximum size of the copy: the bytes of its keys and values, plus 1 KiB for each key. @default 64 MiB */
  readonly maxBytes?: number | undefined;
}

/** A change of one key of a mirror. `previous` is the value that the mirror had before, if any. */
export type MirrorChange<V> = { readonly key: string; readonly previous: V | undefined } & (
  | { readonly type: 'put'; readonly value: V }
  | { readonly type: 'delete' }
  | { readonly type: 'invalid'; readonly error: unknown }
);

/**
 * A live, read-only copy of the keys under a prefix. It always equals the store at `revision`. Its keys are relative to the prefix, and
 * are in no particular order. Values are shared between readers, so do not modify them.
 */
export interface Mirror<V> extends ReadonlyMap<string, V>, AsyncDisposable {
  /** The revision at which the store equals this copy. It can go back when the cluster is restored from a snapshot. */
  readonly revision: bigint;
  /** Whether changes are arriving. While it is false, the mirror keeps its contents, and retries unless it is closed. */
  readonly isCurrent: boolean;
  /** Why the mirror is not current, or `undefined` while it is. */
  readonly error: unknown;
  /** The keys whose values the codec rejected, with its errors. The map leaves them out. */
  readonly invalid: ReadonlyMap<string, unknown>;
  /**
   * Calls `listener` after each update, with one change per key. An update covers whole revisions, so it never splits a transaction.
   * Returns a function that removes the listener.
   */
  onChange(listener: (changes: readonly MirrorChange<V>[]) => void): () => void;
  /** Calls `listener` when `isCurrent` or `error` changes. Returns a function that removes the listener. */
  onStatusChange(listener: (isCurrent: boolean, error: unknown) => void): () => void;
  /** Stops following the store. The contents stay readable. Idempotent. */
  close(): void;
}
