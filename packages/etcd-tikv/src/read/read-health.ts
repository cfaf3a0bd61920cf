import type { Clock } from '@tikv-client/runtime';
import { isUnreachable, readAt } from './tikv-access.js';
import type { RowReader, TikvAccess } from './tikv-access.js';

/** The resources of a `ReadHealth`. */
export interface ReadHealthDeps {
  readonly tikv: TikvAccess;
  readonly clock: Clock;
  readonly timing: { readonly failingMs: number; readonly retryMs: number; readonly stallMs: number };
}

/**
 * Detects that a front end cannot read a part of its store, by repeating a failed read until it succeeds. Later client
 * reads cannot show recovery: they may go to other regions, and a front end that reports itself as not ready may get
 * none.
 */
export class ReadHealth {
  readonly #deps: ReadHealthDeps;
  /** The time at which the read that is being repeated first failed. */
  #failingSince: number | undefined;
  #lastFailureAt = -Infinity;

  constructor(deps: ReadHealthDeps) {
    this.#deps = deps;
  }

  /** Whether a failed read has been repeated for `stallMs` without success. */
  get isFailing(): boolean {
    const { clock, timing } = this.#deps;
    return this.#failingSince !== undefined && clock.monotonic() - this.#failingSince >= timing.stallMs;
  }

  /** Like `readAt`, and monitors the snapshot's reads. */
  async open(timestamp: bigint, options?: { readonly cache: boolean }): Promise<RowReader> {
    const reader = await this.#monitor(() => readAt(this.#deps.tikv, timestamp, options));
    return {
      get: (key, call) => this.#monitor(() => reader.get(key, call)),
      batchGet: (keys, call) => this.#monitor(() => reader.batchGet(keys, call)),
      scan: (range, call) => this.#monitor(() => reader.scan(range, call)),
      reverseScan: (range, call) => this.#monitor(() => reader.reverseScan(range, call)),
    };
  }

  #monitor<Result>(read: () => Promise<Result>): Promise<Result> {
    return read().catch((error: unknown) => {
      if (isUnreachable(error)) {
        this.#lastFailureAt = this.#deps.clock.monotonic();
        if (this.#failingSince === undefined) void this.#repeat(read);
      }
      throw error;
    });
  }

  /**
   * Repeats a failed read. Gives up `failingMs` after the last failure of a caller's read, because this particular read
   * may be too slow to ever succeed, even on a healthy cluster.
   */
  async #repeat(read: () => Promise<unknown>): Promise<void> {
    const { clock, timing } = this.#deps;
    this.#failingSince = this.#lastFailureAt;
    while (clock.monotonic() - this.#lastFailureAt < timing.failingMs) {
      if (!(await read().then(() => false, isUnreachable))) break;
      await clock.sleep(timing.retryMs);
    }
    this.#failingSince = undefined;
  }
}
