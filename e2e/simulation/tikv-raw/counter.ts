import { UndeterminedError } from '@tikv-client/errors';
import type { Invariant } from '@tikv-client/workloads';
import type { TikvClient } from 'tikv-client';

/** Sorts after every key of the other sessions, whose scans and range deletions do not reach it. */
export const counterKey = 'z-counter';

/**
 * Increments one key and checks that each call counts at most once. The history of attempts cannot show that: a
 * compare-and-swap that is applied, retried and applied again is linearizable.
 */
export class Counter {
  #acknowledged = 0n;
  #undetermined = 0n;

  async increment(client: TikvClient, timeoutMs: number): Promise<string> {
    try {
      const value = await client.raw.increment(counterKey, 1n, { timeoutMs });
      this.#acknowledged += 1n;
      return String(value);
    } catch (error) {
      if (error instanceof UndeterminedError) this.#undetermined += 1n;
      throw error;
    }
  }

  /** Call once all increments have settled. */
  async check(client: TikvClient, timeoutMs: number): Promise<Invariant> {
    const stored = await client.raw.get(counterKey, { timeoutMs });
    const value = stored === undefined ? 0n : BigInt(Buffer.from(stored).toString());
    const holds = value >= this.#acknowledged && value <= this.#acknowledged + this.#undetermined;
    const detail = `${this.#acknowledged} acknowledged and ${this.#undetermined} undetermined increments`;
    return {
      name: 'every increment counts once',
      result: holds ? 'held' : 'violated',
      detail,
      findings: holds ? [] : [`the counter is not linearizable: it is ${value} after ${detail}`],
    };
  }
}
