import type { CallOptions } from './call/options.js';
import { EtcdLockFailedError, GRPCGenericError } from './errors.js';
import { giveUp } from './give-up.js';
import type { Lease } from './lease.js';
import type { KeySpace } from './key-space.js';

/** A lock, as returned by `lock`. The holder is the client that created the key, which has a lease. */
export class Lock {
  readonly #keys: KeySpace;
  readonly #key: string | Buffer;
  #ttl = 30;
  #options: CallOptions | undefined;
  #lease: Lease | undefined;

  constructor(keys: KeySpace, key: string | Buffer) {
    this.#keys = keys;
    this.#key = key;
  }

  /** Sets how many seconds the lock outlives a holder that has died. @default 30 */
  ttl(seconds: number): this {
    if (this.#lease !== undefined) throw new Error('Cannot set a lock TTL after acquiring the lock');
    this.#ttl = seconds;
    return this;
  }

  /** Sets the options of the calls that acquire and release the lock. */
  options(options: CallOptions): this {
    this.#options = options;
    return this;
  }

  /** Acquires the lock without waiting. Rejects with `EtcdLockFailedError` if it is held, or lost meanwhile. */
  async acquire(): Promise<this> {
    const keys = this.#keys;
    const lease = keys.lease(this.#ttl);
    // If this object holds the lock already, `release` must still revoke that lease.
    if (this.#lease?.revoked() !== false) this.#lease = lease;
    try {
      await lease.grant();
      const take = keys.if(this.#key, 'Create', '==', 0).then(lease.put(this.#key).value(''));
      const { succeeded } = await take.options(this.#options).commit();
      // If the response took longer than the TTL, another client may hold the lock by now.
      if (!succeeded || lease.revoked())
        throw new EtcdLockFailedError(`Failed to acquire a lock on ${this.#key.toString()}`);
    } catch (error) {
      // The grant's promise has several consumers, so the stack of its error does not reach the caller.
      if (error instanceof GRPCGenericError) Error.captureStackTrace(error);
      // A transaction without a response may have taken the key. If the revocation fails too, the lease expires.
      await giveUp(lease, keys.pool.clock, this.#options);
      throw error;
    }
    this.#lease = lease;
    return this;
  }

  /** Returns the ID of the lock's lease, or `null` before `acquire`. */
  async leaseId(): Promise<string | null> {
    return this.#lease?.grant() ?? null;
  }

  /** Releases the lock. Throws before `acquire`. */
  release(): Promise<void> {
    if (this.#lease === undefined) throw new Error('Attempted to release a lock which was not acquired');
    return this.#lease.revoke(this.#options);
  }

  /** Acquires the lock, runs `work`, and releases the lock even if `work` fails. */
  async do<Result>(work: () => Result | Promise<Result>): Promise<Result> {
    await this.acquire();
    // If this lease is lost, `#lease` can become that of a later holder, which must keep the lock.
    const lease = this.#lease;
    let result: Result;
    try {
      result = await work();
    } catch (error) {
      await lease?.revoke(this.#options).catch(() => {});
      throw error;
    }
    await lease?.revoke(this.#options);
    return result;
  }
}
