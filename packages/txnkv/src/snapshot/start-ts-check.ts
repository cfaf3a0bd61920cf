import { InvalidArgumentError } from '@tikv-client/errors';
import type { CallLimits } from '@tikv-client/runtime';
import { textOf } from '../arguments/bytes.js';
import type { RequestComponents } from '../request/components.js';
import { readHistory } from './read-history.js';

/** Keys whose histories are read at the same time. */
const concurrency = 64;

/**
 * Guards a transaction whose start timestamp the caller chose. Stores identify a transaction by that timestamp alone. If a second one
 * writes a key that the first has committed, its prewrite is taken for a retry and reports the first one's commit; and rolling back its
 * pessimistic lock on that key panics the store.
 *
 * Each key is checked once, before the transaction first locks or prewrites it. Two transactions that do so at the same moment can
 * both pass.
 */
export class StartTsCheck {
  readonly #components: RequestComponents;
  readonly #startTs: bigint;
  readonly #checked = new Set<string>();

  constructor(components: RequestComponents, startTs: bigint) {
    this.#components = components;
    this.#startTs = startTs;
  }

  /** Throws `InvalidArgumentError` if another transaction with this start timestamp has locked or committed one of the keys. */
  async demandUnused(targets: readonly { readonly key: Uint8Array }[], limits: CallLimits): Promise<void> {
    const unchecked = targets.filter(({ key }) => !this.#checked.has(textOf(key)));
    for (let from = 0; from < unchecked.length; from += concurrency) {
      await Promise.all(unchecked.slice(from, from + concurrency).map(async ({ key }) => this.#check(key, limits)));
    }
  }

  async #check(key: Uint8Array, limits: CallLimits): Promise<void> {
    const { lock, versions } = await readHistory(this.#components, key, limits);
    const isCommitted = versions.some(({ startTs, kind }) => startTs === this.#startTs && kind !== 'rollback');
    if (isCommitted || lock?.startTs === this.#startTs) {
      const got = `${this.#startTs}, with which another transaction has written one of these keys`;
      throw new InvalidArgumentError('startTs', 'used by only one transaction that writes or locks', got);
    }
    this.#checked.add(textOf(key));
  }
}
