import { describe, expect, test } from 'vitest';
import type { OrderedEngine, WriteOptions } from '../engine.js';
import { createMemoryEngine, MemoryEngine } from '../memory/memory-engine.js';
import type { WriteBatch } from '../write-batch.js';
import { engineCompliance } from './compliance.js';

const families = ['default', 'other'];

/** A fake disk engine in which a power failure keeps what was flushed. `forgets` is a bug that the suite must find. */
class FlushedEngine extends MemoryEngine {
  override readonly isPersistent = true;
  #onDisk = createMemoryEngine({ families });
  readonly #forgets: 'nothing' | 'durable writes' | 'flushes';

  constructor(forgets: 'nothing' | 'durable writes' | 'flushes' = 'nothing') {
    super({ families });
    this.#forgets = forgets;
  }

  override write(batch: WriteBatch, options: WriteOptions = {}): void {
    super.write(batch);
    if (options.durable === true && this.#forgets !== 'durable writes') this.#onDisk = this.clone();
  }

  override flush(): void {
    super.flush();
    if (this.#forgets !== 'flushes') this.#onDisk = this.clone();
  }

  afterPowerFailure(): OrderedEngine {
    return this.#onDisk;
  }
}

const powerFailure = (engine: OrderedEngine): OrderedEngine => (engine as FlushedEngine).afterPowerFailure();

engineCompliance('loses what was not flushed', { describe, test }, () => new FlushedEngine(), { powerFailure });

describe('the suite itself', () => {
  test.each(['durable writes', 'flushes'] as const)('finds an engine that forgets %s', async (forgets) => {
    const bodies = new Map<string, () => Promise<void>>();
    const runner = {
      describe: (_name: string, body: () => void) => body(),
      test: (name: string, body: () => Promise<void>) => void bodies.set(name, body),
    };
    engineCompliance('forgetful', runner, () => new FlushedEngine(forgets), { powerFailure });
    const failed: string[] = [];
    for (const [name, body] of bodies) await body().catch(() => failed.push(name));
    expect(failed.join()).toContain(forgets === 'flushes' ? 'before flush' : 'a durable write survives');
  });
});
