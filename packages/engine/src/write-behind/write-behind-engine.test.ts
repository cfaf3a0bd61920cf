import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { engineCompliance } from '../compliance/compliance.js';
import type { OrderedEngine, WriteOptions } from '../engine.js';
import type { MemoryEngine } from '../memory/memory-engine.js';
import { createMemoryEngine } from '../memory/memory-engine.js';
import { WriteBatch } from '../write-batch.js';
import { WriteBehindEngine } from './write-behind-engine.js';

const families = ['default', 'other'];

/** A clock whose timers the test fires manually. */
class ManualClock {
  readonly #timers = new Set<() => void>();

  setTimer(_ms: number, fn: () => void): { cancel(): void } {
    this.#timers.add(fn);
    return { cancel: () => void this.#timers.delete(fn) };
  }

  get isSet(): boolean {
    return this.#timers.size > 0;
  }

  fire(): void {
    const timers = Array.from(this.#timers);
    this.#timers.clear();
    for (const fn of timers) fn();
  }
}

/** A fake disk engine: it responds asynchronously, and a power failure keeps only what was flushed. */
class LateEngine implements OrderedEngine {
  readonly families = families;
  readonly isPersistent = true;
  readonly batches: number[] = [];
  #onDisk = createMemoryEngine({ families });
  #failure: Error | undefined;
  readonly #memory: MemoryEngine;

  constructor(memory = createMemoryEngine({ families })) {
    this.#memory = memory;
  }

  failWith(error: Error): void {
    this.#failure = error;
  }

  afterPowerFailure(): LateEngine {
    return new LateEngine(this.#onDisk.clone());
  }

  async write(batch: WriteBatch, { durable = false }: WriteOptions = {}): Promise<void> {
    await later();
    if (this.#failure !== undefined) throw this.#failure;
    this.#memory.write(batch);
    this.batches.push(batch.operations.length);
    if (durable) await this.flush();
  }

  async flush(): Promise<void> {
    await later();
    this.#onDisk = this.#memory.clone();
  }

  get = async (key: Uint8Array, family?: string) => (await later(), this.#memory.get(key, family));
  getMany = async (keys: readonly Uint8Array[], family?: string) => (await later(), this.#memory.getMany(keys, family));
  iterate: OrderedEngine['iterate'] = async (options, visit) => (await later(), this.#memory.iterate(options, visit));
  countKeys: OrderedEngine['countKeys'] = async (range, family) => (
    await later(),
    this.#memory.countKeys(range, family)
  );
  approximateSize: OrderedEngine['approximateSize'] = async (range, family) => (
    await later(),
    this.#memory.approximateSize(range, family)
  );
  snapshot = () => this.#memory.snapshot();
  reclaim = () => this.#memory.reclaim();
  close = () => this.#memory.close();
}

/** Lets pending promise callbacks run. */
async function later(): Promise<void> {
  for (let step = 0; step < 3; step += 1) await Promise.resolve();
}

const below = new WeakMap<OrderedEngine, LateEngine>();
const behind = (engine = new LateEngine()): WriteBehindEngine => {
  const made = new WriteBehindEngine(engine, { clock: new ManualClock(), operations: 3 });
  below.set(made, engine);
  return made;
};
const powerFailure = (engine: OrderedEngine): OrderedEngine => behind(below.get(engine)!.afterPowerFailure());

engineCompliance('write-behind', { describe, test }, () => behind(), { powerFailure });

const bytes = (text: string): Uint8Array => Buffer.from(text);

describe('WriteBehindEngine', () => {
  test('writes are acknowledged and readable immediately, and reach the engine in one batch', async () => {
    const engine = new LateEngine();
    const clock = new ManualClock();
    const faster = new WriteBehindEngine(engine, { clock });
    for (const value of ['1', '2', '3']) {
      expect(
        faster.write(new WriteBatch().put(bytes('a'), bytes(value)).put(bytes(value), bytes('x'))),
      ).toBeUndefined();
    }
    expect(faster.get(bytes('a'))).toEqual(bytes('3'));
    expect(await engine.get(bytes('a'))).toBeUndefined();
    clock.fire();
    await faster.flush();
    expect(await engine.get(bytes('a'))).toEqual(bytes('3'));
    expect(engine.batches).toEqual([4]);
    expect(clock.isSet).toBe(false);
    await faster.close();
  });

  test('a writer that is faster than the engine gets backpressure', async () => {
    const faster = behind();
    const results = Array.from({ length: 20 }, (_, at) =>
      faster.write(new WriteBatch().put(bytes(`${at}`), bytes('x'))),
    );
    expect(results.filter((result) => result === undefined).length).toBeLessThan(15);
    for (const result of results) await result;
    await faster.close();
  });

  test('a failed write is reported by the next write, and can still be read', async () => {
    const engine = new LateEngine();
    const faster = behind(engine);
    engine.failWith(new Error('no space'));
    await faster.write(new WriteBatch().put(bytes('a'), bytes('1')));
    await expect(faster.flush()).rejects.toThrow('no space');
    expect(() => faster.write(new WriteBatch().put(bytes('b'), bytes('1')))).toThrow('no space');
    expect(faster.get(bytes('a'))).toEqual(bytes('1'));
    const snapshot = faster.snapshot();
    await expect(snapshot.get(bytes('a'))).rejects.toThrow('no space');
    snapshot.close();
    await expect(faster.close()).rejects.toThrow('no space');
  });

  test('reads and snapshots match those of an engine that writes immediately', async () => {
    const key = fc.constantFrom('a', 'b', 'c', 'd');
    const step = fc.oneof(
      fc.record({ kind: fc.constant('put' as const), keys: fc.uniqueArray(key, { minLength: 1 }), value: fc.string() }),
      fc.record({ kind: fc.constant('delete' as const), keys: fc.uniqueArray(key, { minLength: 1 }) }),
      fc.record({ kind: fc.constant('deleteRange' as const), from: key, to: key }),
      fc.record({ kind: fc.constant('read' as const), keys: fc.array(key) }),
      fc.record({ kind: fc.constantFrom('snapshot' as const, 'rows' as const, 'timer' as const, 'pause' as const) }),
    );
    await fc.assert(
      fc.asyncProperty(fc.array(step, { maxLength: 40 }), async (steps) => {
        const model = createMemoryEngine({ families });
        const clock = new ManualClock();
        const faster = new WriteBehindEngine(new LateEngine(), { clock, operations: 5 });
        const pending: Promise<void>[] = [];
        const same = async (found: Promise<unknown>, expected: unknown) => expect(await found).toEqual(expected);
        for (const one of steps) {
          const batch = new WriteBatch();
          if (one.kind === 'put') for (const name of one.keys) batch.put(bytes(name), bytes(one.value));
          else if (one.kind === 'delete') for (const name of one.keys) batch.delete(bytes(name));
          else if (one.kind === 'deleteRange') batch.deleteRange(bytes(one.from), bytes(one.to));
          else if (one.kind === 'timer') clock.fire();
          else if (one.kind === 'pause') await later();
          else if (one.kind === 'rows') await same(rowsOf(faster), await rowsOf(model));
          else if (one.kind === 'read') {
            const keys = one.keys.map(bytes);
            pending.push(same(Promise.resolve(faster.getMany(keys)), model.getMany(keys)));
          } else {
            const [snapshot, expected] = [faster.snapshot(), await rowsOf(model)];
            pending.push(same(rowsOf(snapshot), expected).finally(() => snapshot.close()));
          }
          if (batch.isEmpty) continue;
          model.write(batch);
          await faster.write(batch);
        }
        await Promise.all(pending);
        await same(rowsOf(faster), await rowsOf(model));
        await faster.close();
      }),
    );
  });
});

async function rowsOf(reader: Pick<OrderedEngine, 'iterate'>): Promise<string[]> {
  const rows: string[] = [];
  await reader.iterate({}, (key, value) => {
    rows.push(`${Buffer.from(key).toString()}=${Buffer.from(value).toString()}`);
  });
  return rows;
}
