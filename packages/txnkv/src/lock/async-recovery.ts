import { ServerError } from '@tikv-client/errors';
import type { kvrpcpb } from '@tikv-client/kvproto';
import type { FinalStatus } from './txn-status.js';

/**
 * Determines the outcome of an async-commit transaction from its secondary locks, which may span several regions. If
 * all locks exist, it is committed at their highest `min_commit_ts`. If one is missing, the outcome is already decided,
 * and the store reports it.
 */
export class AsyncRecovery {
  readonly #startTs: bigint;
  /** Keys that were found locked. */
  readonly keys: Uint8Array[] = [];
  #commitTs: bigint;
  #missing = false;
  #fellBack = false;

  constructor(startTs: bigint, primaryMinCommitTs: bigint) {
    this.#startTs = startTs;
    this.#commitTs = primaryMinCommitTs;
  }

  /**
   * Whether any of the locks is not an async-commit lock. The transaction then fell back to 2PC, and its primary key
   * decides.
   */
  get fellBack(): boolean {
    return this.#fellBack;
  }

  /** Adds the response to a request for `requested` keys. Throws `ServerError` if responses contradict each other. */
  add(response: Pick<kvrpcpb.CheckSecondaryLocksResponse, 'locks' | 'commitTs'>, requested: number): void {
    if (response.locks.length < requested) this.#addMissing(response.commitTs);
    else for (const lock of response.locks) this.#addLock(lock);
  }

  /** The outcome. It is valid once all responses are added, unless `fellBack` is set. */
  get status(): FinalStatus {
    return this.#commitTs > 0n ? { kind: 'committed', commitTs: this.#commitTs } : { kind: 'rolledBack' };
  }

  #addMissing(commitTs: bigint): void {
    if (this.#missing && commitTs !== this.#commitTs) {
      throw this.#contradiction(`commit timestamps ${this.#commitTs} and ${commitTs}`);
    }
    if (!this.#missing && commitTs > 0n && commitTs < this.#commitTs) {
      throw this.#contradiction(`committed at ${commitTs}, below the required ${this.#commitTs}`);
    }
    this.#missing = true;
    this.#commitTs = commitTs;
  }

  #addLock(lock: kvrpcpb.LockInfo): void {
    if (lock.lockVersion !== this.#startTs) throw this.#contradiction(`a lock of transaction ${lock.lockVersion}`);
    if (!lock.useAsyncCommit) {
      this.#fellBack = true;
      return;
    }
    if (!this.#missing && lock.minCommitTs > this.#commitTs) this.#commitTs = lock.minCommitTs;
    this.keys.push(lock.key);
  }

  #contradiction(what: string): ServerError {
    return new ServerError({ message: `recovering async-commit transaction ${this.#startTs}: ${what}` });
  }
}
