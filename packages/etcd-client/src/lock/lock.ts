import type { OwnedBytes } from '@tikv-client/codec';
import type { CallOptions } from '@tikv-client/runtime';
import type { Condition } from '../kv/compare.js';

/**
 * Options of `lock` and `campaign`. After a timeout or abort, the call leaves the queue before it rejects. That takes up
 * to one more second if the cluster is unreachable.
 */
export interface ClaimOptions extends CallOptions {
  /** The TTL of the holder's lease in whole seconds, which is how long others wait if this process dies. @default 10 */
  readonly ttlSeconds?: number | undefined;
}

/** Options of `lock` and `tryLock`. */
export interface LockOptions extends ClaimOptions {
  /**
   * Whether the holder also takes the key `name` itself, which is how the npm package `etcd3` locks. The lock then
   * excludes both users of this client and users of `etcd3`.
   * @default false
   */
  readonly etcd3Compatible?: boolean | undefined;
}

/** Options of `observeLeader`. `timeoutMs` limits each request, and `signal` ends the iteration at any time. */
export interface ObserveLeaderOptions extends CallOptions {
  /**
   * Called with `false` and the cause when an outage begins, and with `true` when it is over. In between, the last
   * leader that was yielded may be out of date. It is not called for the first connection, or when the iteration ends.
   */
  readonly onConnectionChange?: ((connected: boolean, cause: Error | undefined) => void) | undefined;
}

/**
 * A lock or leadership. One client holds it until that client releases it, dies, or is partitioned for longer than the
 * TTL.
 */
export interface Held extends AsyncDisposable {
  /** The etcd key that represents this holder, relative to the lock's namespace. */
  readonly key: OwnedBytes;
  /** The ID of the holder's lease. Keys that are attached to it are deleted when the holder releases it or dies. */
  readonly lease: bigint;
  /**
   * A fencing token, which is greater for every later holder. Send it with writes to other systems, which should reject
   * a token lower than one they have seen.
   */
  readonly token: bigint;
  /**
   * A condition that is true while this client is the holder. Add it to a transaction's `compare` to prevent writes
   * after the loss. It works in a transaction of any namespace.
   */
  readonly held: Condition;
  /** A signal that aborts as soon as another client may be the holder. */
  readonly lost: AbortSignal;
}

/** A held lock, as returned by `EtcdClient.lock`. */
export interface Lock extends Held {
  /** Releases the lock. Idempotent. */
  unlock(options?: CallOptions): Promise<void>;
}

/** The leadership of an election, as returned by `EtcdClient.campaign`. */
export interface Leadership extends Held {
  /**
   * Changes the leader's published value. Throws an `EtcdError` of kind `lockLost` if this client is no longer the
   * leader.
   */
  proclaim(value: Uint8Array | string, options?: CallOptions): Promise<void>;
  /** Gives up the leadership. Idempotent. */
  resign(options?: CallOptions): Promise<void>;
}
