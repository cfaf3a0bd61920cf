/** A key's state at one revision. */
export interface NaivePair {
  readonly key: string;
  readonly value: string;
  readonly created: number;
  readonly modified: number;
  readonly version: number;
}

/** A reference model of the store, which copies all keys for every revision. */
export class NaiveStore {
  readonly #states: ReadonlyMap<string, NaivePair>[] = [new Map(), new Map()];

  get revision(): number {
    return this.#states.length - 1;
  }

  /** Applies deletes and puts at one new revision, if anything changes. Returns the number of deleted keys. */
  write(
    puts: readonly (readonly [key: string, value: string])[],
    deletes: readonly (readonly [string, string])[],
  ): number {
    const state = new Map(this.#states.at(-1));
    const revision = this.revision + 1;
    let deleted = 0;
    for (const [start, end] of deletes) {
      for (const key of state.keys()) if (key >= start && key < end && state.delete(key)) deleted += 1;
    }
    for (const [key, value] of puts) {
      const before = state.get(key);
      const created = before?.created ?? revision;
      state.set(key, { key, value, created, modified: revision, version: (before?.version ?? 0) + 1 });
    }
    if (deleted > 0 || puts.length > 0) this.#states.push(state);
    return deleted;
  }

  range(start: string, end: string, revision = this.revision): NaivePair[] {
    return [...this.#states[revision]!.values()]
      .filter(({ key }) => key >= start && key < end)
      .toSorted((a, b) => (a.key < b.key ? -1 : 1));
  }
}
