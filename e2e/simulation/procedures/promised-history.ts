import type { Clock } from '@tikv-client/runtime';
import { TikvError, TxnAbortedByGcError } from 'tikv-client';
import { textOf } from './commit-log.js';
import type { Findings } from './findings.js';
import type { Site } from './site.js';

/** Returns the oldest timestamp that a hold has to protect right now, or undefined while it promises nothing. */
type Promised = () => bigint | undefined;

/** The history that the product has promised to keep, by holder, and the check that it can be read. */
export class PromisedHistory {
  /** The safe point of a collector that ignores holds: the highest that it has sent to PD, and that PD has confirmed. */
  readonly unenforced = { sent: 0n, confirmed: 0n };
  readonly #clock: Clock;
  readonly #site: Site;
  readonly #findings: Findings;
  readonly #promises = new Map<string, Promised>();

  constructor(clock: Clock, site: Site, findings: Findings) {
    this.#clock = clock;
    this.#site = site;
    this.#findings = findings;
  }

  /** Adds or replaces a holder's promise. */
  set(holder: string, promised: Promised): void {
    this.#promises.set(holder, promised);
  }

  /** Promises a timestamp for the next `ms`. */
  setFor(holder: string, timestamp: bigint, ms: number): void {
    const untilMs = this.#clock.monotonic() + ms;
    this.set(holder, () => (this.#clock.monotonic() < untilMs ? timestamp : undefined));
  }

  withdraw(holder: string): void {
    this.#promises.delete(holder);
  }

  /** Reads the keys with a prefix at the oldest promised timestamp. Resolves to whether there was one, and it could be read. */
  async audit(prefix: string): Promise<boolean> {
    const timestamp = this.#inForce().reduce((min, one) => (one.timestamp < min ? one.timestamp : min), 2n ** 64n);
    if (timestamp === 2n ** 64n) return false;
    const { observer, log } = this.#site;
    try {
      using snapshot = await observer.snapshot({ timestamp });
      const pairs = await snapshot.scan({ prefix }, { limit: 1000 });
      if (!this.#inForce().some((one) => one.timestamp <= timestamp)) return false;
      const read = new Map(pairs.map(({ key, value }) => [textOf(key), textOf(value)]));
      const expected = () => log.at(timestamp, prefix);
      this.#findings.expectEqual('history', `a read at ${timestamp}`, () => read, expected);
      return true;
    } catch (error) {
      if (!(error instanceof TikvError)) throw error;
      if (error instanceof TxnAbortedByGcError) this.#reportPassed(error.safePoint);
      return false;
    }
  }

  /**
   * Reports each promised timestamp below the safe point. A promise can advance or end during the read, so only those
   * that are still in force count.
   */
  #reportPassed(safePoint: bigint): void {
    for (const { holder, timestamp } of this.#inForce()) {
      if (timestamp >= safePoint) continue;
      const passed = `the safe point ${safePoint} is ${(safePoint - timestamp) >> 18n} ms past it`;
      this.#findings.add('history', `${holder} protects ${timestamp}, but ${passed}`);
      this.withdraw(holder);
    }
  }

  #inForce(): { readonly holder: string; readonly timestamp: bigint }[] {
    return [...this.#promises].flatMap(([holder, promised]) => {
      const timestamp = promised();
      return timestamp === undefined || timestamp < this.unenforced.sent ? [] : [{ holder, timestamp }];
    });
  }
}
