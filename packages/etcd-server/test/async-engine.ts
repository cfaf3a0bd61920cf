import type {
  EngineSnapshot,
  IterateOptions,
  MemoryEngine,
  OrderedEngine,
  PairVisitor,
  WriteBatch,
} from '@tikv-client/engine';

/** A memory engine that is asynchronous, like one on disk. It responds in a microtask, or when `later` resolves. */
export class AsyncEngine implements OrderedEngine {
  readonly #engine: MemoryEngine;
  readonly #later: () => Promise<void>;

  constructor(engine: MemoryEngine, later: () => Promise<void> = () => Promise.resolve()) {
    this.#engine = engine;
    this.#later = later;
  }

  get isPersistent(): boolean {
    return this.#engine.isPersistent;
  }

  get families(): readonly string[] {
    return this.#engine.families;
  }

  async get(key: Uint8Array, family?: string): Promise<Uint8Array | undefined> {
    await this.#later();
    return this.#engine.get(key, family);
  }

  async getMany(keys: readonly Uint8Array[], family?: string): Promise<(Uint8Array | undefined)[]> {
    await this.#later();
    return this.#engine.getMany(keys, family);
  }

  async iterate(options: IterateOptions, visit: PairVisitor): Promise<void> {
    await this.#later();
    this.#engine.iterate(options, visit);
  }

  async countKeys(): Promise<number> {
    return this.#engine.countKeys();
  }

  async approximateSize(): Promise<number> {
    return this.#engine.approximateSize();
  }

  async write(batch: WriteBatch): Promise<void> {
    await this.#later();
    this.#engine.write(batch);
  }

  async flush(): Promise<void> {
    this.#engine.flush();
  }

  async reclaim(): Promise<void> {
    this.#engine.reclaim();
  }

  snapshot(): EngineSnapshot {
    return this.#engine.snapshot();
  }

  close(): void {
    this.#engine.close();
  }
}
