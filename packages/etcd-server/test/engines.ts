import { createMemoryEngine } from '@tikv-client/engine';
import type { EngineSnapshot, IterateOptions, OrderedEngine, PairVisitor, WriteBatch } from '@tikv-client/engine';
import { openRocksDbEngine, rocksDbUnavailable } from '@tikv-client/engine-rocksdb';
import type { SimulatedClock } from '@tikv-client/runtime';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { TestContext } from 'vitest';
import { engineFamilies } from '../src/store/store-space.js';

export type EngineName = 'memory' | 'rocksdb';

/** The engine names, for running a test on each. */
export const everyEngine: readonly EngineName[] = ['memory', 'rocksdb'];

/**
 * Skips a RocksDB test, with the reason, if RocksDB cannot be loaded. With ROCKSDB_REQUIRED=1 the test fails instead.
 */
export function needEngine(engine: EngineName, context: TestContext): void {
  const reason = engine === 'memory' || process.env['ROCKSDB_REQUIRED'] === '1' ? undefined : rocksDbUnavailable();
  if (reason !== undefined) context.skip(reason);
}

/** The engines of several members. A persistent engine has the same keys when it is reopened. */
export class TestEngines {
  readonly #engine: EngineName;
  readonly #clock: SimulatedClock | undefined;
  #folder: Promise<string> | undefined;
  #opening: Promise<unknown> | undefined;

  /** With a clock, simulated time does not advance while an engine works. */
  constructor(engine: EngineName, clock?: SimulatedClock) {
    this.#engine = engine;
    this.#clock = clock;
  }

  /**
   * Opens engines one at a time. Real file operations complete in any order, which would make runs nondeterministic.
   */
  async open(member = 'one'): Promise<OrderedEngine> {
    if (this.#engine === 'memory') return createMemoryEngine({ families: engineFamilies, packValues: true });
    const previous = this.#opening;
    const opening = hold(this.#clock, async () => {
      await previous;
      this.#folder ??= mkdtemp(join(tmpdir(), 'etcd-raft-test-'));
      const engine = await openRocksDbEngine({ path: join(await this.#folder, member), families: engineFamilies });
      return this.#clock === undefined ? engine : new TimelessEngine(engine, this.#clock);
    });
    this.#opening = opening.catch(() => undefined);
    return opening;
  }

  /** Removes the files. Call it after closing all engines. */
  async remove(): Promise<void> {
    if (this.#folder !== undefined) await rm(await this.#folder, { recursive: true });
  }
}

/** Runs real work with simulated time frozen. The clock fires no timer while `nextTurn` callbacks are pending. */
function hold<Result>(clock: SimulatedClock | undefined, work: () => Promise<Result>): Promise<Result> {
  let isOver = false;
  const turn = (): void => {
    if (!isOver) clock?.nextTurn(turn);
  };
  turn();
  return work().finally(() => (isOver = true));
}

class TimelessEngine implements OrderedEngine {
  readonly #engine: OrderedEngine;
  readonly #clock: SimulatedClock;

  constructor(engine: OrderedEngine, clock: SimulatedClock) {
    this.#engine = engine;
    this.#clock = clock;
  }

  get families(): readonly string[] {
    return this.#engine.families;
  }

  get isPersistent(): boolean {
    return this.#engine.isPersistent;
  }

  get(key: Uint8Array, family?: string): Promise<Uint8Array | undefined> {
    return this.#hold(async () => this.#engine.get(key, family));
  }

  getMany(keys: readonly Uint8Array[], family?: string): Promise<(Uint8Array | undefined)[]> {
    return this.#hold(async () => this.#engine.getMany(keys, family));
  }

  iterate(options: IterateOptions, visit: PairVisitor): Promise<void> {
    return this.#hold(async () => this.#engine.iterate(options, visit));
  }

  countKeys(): Promise<number> {
    return this.#hold(async () => this.#engine.countKeys());
  }

  approximateSize(): Promise<number> {
    return this.#hold(async () => this.#engine.approximateSize());
  }

  snapshot(): EngineSnapshot {
    const snapshot = this.#engine.snapshot();
    return {
      get: (key, family) => this.#hold(async () => snapshot.get(key, family)),
      getMany: (keys, family) => this.#hold(async () => snapshot.getMany(keys, family)),
      iterate: (options, visit) => this.#hold(async () => snapshot.iterate(options, visit)),
      countKeys: (range, family) => this.#hold(async () => snapshot.countKeys(range, family)),
      approximateSize: (range, family) => this.#hold(async () => snapshot.approximateSize(range, family)),
      close: () => snapshot.close(),
    };
  }

  write(batch: WriteBatch, options?: { readonly durable?: boolean | undefined }): Promise<void> {
    return this.#hold(async () => this.#engine.write(batch, options));
  }

  flush(): Promise<void> {
    return this.#hold(async () => this.#engine.flush());
  }

  reclaim(): Promise<void> {
    return this.#hold(async () => this.#engine.reclaim());
  }

  close(): Promise<void> {
    return this.#hold(async () => this.#engine.close());
  }

  #hold<Result>(work: () => Promise<Result>): Promise<Result> {
    return hold(this.#clock, work);
  }
}
