import { InvalidArgumentError } from '@tikv-client/errors';
import type { CallLimits } from '@tikv-client/runtime';
import { textOf } from '../arguments/bytes.js';
import type { RequestComponents } from '../request/components.js';
import { readHistory } from './read-history.js';

/** Keys whose histories are read at the same time. */
const concurrency = 64;

/** Timestamps that `BorrowedTimestamps` remembers. */
const maxBorrowed = 4096;

/** The newest start timestamps that callers have passed to `begin` of one client, and then locked or written with. */
export class BorrowedTimestamps {
  readonly #timestamps = new Set<bigint>();

  add(startTs: bigint): void {
    this.#timestamps.add(startTs);
    const [oldest] = this.#timestamps;
    if (oldest !== undefined && this.#timestamps.size > maxBorrowed) this.#timestamps.delete(oldest);
  }

  /**
   * Throws `InvalidArgumentError` if a transaction that was given `startTs` explicitly has locked or written with it.
   * The transaction to which PD issued that timestamp calls this before it locks or writes.
   */
  assertUnused(startTs: bigint): void {
    if (this.#timestamps.size > 0 && this.#timestamps.has(startTs)) throw reuseError(startTs);
  }
}

/**
 * Guards a transaction whose start timestamp the caller chose. Stores identify a transaction by that timestamp alone.
 * If a second transaction with the same timestamp writes a key that the first has committed, the store takes its
 * prewrite for a retry and reports the first transaction's commit. Rolling back its pessimistic lock on that key panics
 * the store.
 *
 * Each key is checked once, before the transaction first locks or prewrites it. Two transactions that do so at the same
 * moment can both pass.
 */
export class StartTsCheck {
  readonly #components: RequestComponents;
  readonly #startTs: bigint;
  readonly #borrowed: BorrowedTimestamps;
  readonly #checked = new Set<string>();

  constructor(components: RequestComponents, startTs: bigint, borrowed: BorrowedTimestamps) {
    this.#borrowed = borrowed;
    this.#components = components;
    this.#startTs = startTs;
  }

  /** Throws `InvalidArgumentError` if another transaction with this start timestamp has locked or committed one of the keys. */
  async assertUnused(targets: readonly { readonly key: Uint8Array }[], limits: CallLimits): Promise<void> {
    const unchecked = targets.filter(({ key }) => !this.#checked.has(textOf(key)));
    for (let from = 0; from < unchecked.length; from += concurrency) {
      await Promise.all(unchecked.slice(from, from + concurrency).map(async ({ key }) => this.#check(key, limits)));
    }
    this.#borrowed.add(this.#startTs);
  }

  async #check(key: Uint8Array, limits: CallLimits): Promise<void> {
    const { lock, versions } = await readHistory(this.#components, key, limits);
    const isCommitted = versions.some(({ startTs, kind }) => startTs === this.#startTs && kind !== 'rollback');
    if (isCommitted || lock?.startTs === this.#startTs) throw reuseError(this.#startTs);
    this.#checked.add(textOf(key));
  }
}

function reuseError(startTs: bigint): InvalidArgumentError {
  const got = `${startTs}, which another transaction has already used`;
  return new InvalidArgumentError('startTs', 'used by only one transaction that writes or locks', got);
}
