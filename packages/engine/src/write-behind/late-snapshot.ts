import type { EngineRange, EngineSnapshot, IterateOptions, PairVisitor } from '../engine.js';

/** A snapshot that will be taken once pending writes reach the underlying engine. Reads wait until then. */
export class LateSnapshot implements EngineSnapshot {
  readonly #taken: Promise<EngineSnapshot>;
  #isClosed = false;

  constructor(taken: Promise<EngineSnapshot>) {
    this.#taken = taken;
    // A failure is reported by the reads, and must not become an unhandled rejection.
    taken.catch(() => undefined);
  }

  async get(key: Uint8Array, family?: string): Promise<Uint8Array | undefined> {
    return (await this.#open()).get(key, family);
  }

  async getMany(keys: readonly Uint8Array[], family?: string): Promise<(Uint8Array | undefined)[]> {
    return (await this.#open()).getMany(keys, family);
  }

  async iterate(options: IterateOptions, visit: PairVisitor): Promise<void> {
    await (await this.#open()).iterate(options, visit);
  }

  async countKeys(range?: EngineRange, family?: string): Promise<number> {
    return (await this.#open()).countKeys(range, family);
  }

  async approximateSize(range?: EngineRange, family?: string): Promise<number> {
    return (await this.#open()).approximateSize(range, family);
  }

  close(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    void this.#taken.then(
      (snapshot) => snapshot.close(),
      () => undefined,
    );
  }

  #open(): Promise<EngineSnapshot> {
    if (this.#isClosed) throw new Error('the snapshot is closed');
    return this.#taken;
  }
}
