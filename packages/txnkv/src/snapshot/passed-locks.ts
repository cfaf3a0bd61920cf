import type { ContextFields } from '@tikv-client/region-request';

/**
 * The transactions whose locks a snapshot may bypass, which its requests list in their context. At the limit it evicts
 * the oldest. A read that encounters such a lock again just resolves it again.
 */
export class PassedLocks {
  readonly #limit: number;
  readonly #base: ContextFields | undefined;
  /** `undefined` until the first lock, as most snapshots encounter none. */
  #known: { readonly resolved: Set<bigint>; readonly committed: Set<bigint> } | undefined;
  #fields: ContextFields | undefined;

  /**
   * `limit` applies to resolved and to committed transactions separately, and must exceed the number that one request
   * can encounter. `base` has the other context fields.
   */
  constructor(limit: number, base: ContextFields | undefined) {
    this.#limit = limit;
    this.#base = base;
    this.#fields = base;
  }

  get size(): number {
    return this.#known === undefined ? 0 : this.#known.resolved.size + this.#known.committed.size;
  }

  /** The context fields of the next request. It is a new object after each change. */
  get fields(): ContextFields | undefined {
    return this.#fields;
  }

  /** Adds transactions. Reads ignore the writes of `resolved` ones, and see those of `committed` ones. */
  learn(resolved: Iterable<bigint>, committed: Iterable<bigint> = []): void {
    const known = (this.#known ??= { resolved: new Set(), committed: new Set() });
    const learnt = [this.#add(known.resolved, resolved), this.#add(known.committed, committed)];
    if (!learnt.includes(true)) return;
    this.#fields = { ...this.#base, resolvedLocks: [...known.resolved], committedLocks: [...known.committed] };
  }

  #add(known: Set<bigint>, more: Iterable<bigint>): boolean {
    let learnt = false;
    for (const startTs of more) {
      if (known.has(startTs)) continue;
      learnt = true;
      known.add(startTs);
    }
    for (const oldest of known) {
      if (known.size <= this.#limit) break;
      known.delete(oldest);
    }
    return learnt;
  }
}
