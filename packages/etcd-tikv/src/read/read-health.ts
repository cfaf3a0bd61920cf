import type { Clock } from '@tikv-client/runtime';
import type { AdminClient } from 'tikv-client';
import type { Layout } from '../format/layout.js';
import { isUnreachable, readAt } from './tikv-access.js';
import type { RowReader, TikvAccess } from './tikv-access.js';

/** The resources of a `ReadHealth`. */
export interface ReadHealthDeps {
  readonly tikv: TikvAccess;
  readonly admin: Pick<AdminClient, 'regions'>;
  readonly layout: Layout;
  readonly clock: Clock;
  readonly timing: { readonly retryMs: number; readonly stallMs: number };
}

const regionsPerRead = 64;

/**
 * Detects that a front end cannot reach a part of its store. After a failure, it reads one key from each of the store's
 * regions until all of them respond. Client requests cannot show recovery: they may go to other regions, and a front end
 * that reports itself as not ready may get none. Nor can the failed read, which may be too slow for a healthy cluster.
 */
export class ReadHealth {
  readonly #deps: ReadHealthDeps;
  #isProbing = false;
  #isFailing = false;

  constructor(deps: ReadHealthDeps) {
    this.#deps = deps;
  }

  /** True from when the probe has made no progress for `stallMs` until it has reached every region. */
  get isFailing(): boolean {
    return this.#isFailing;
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

  /** Starts the probe, unless it is running. Call it when a request to TiKV has failed. */
  probe(): void {
    if (!this.#isProbing) void this.#probeUntilReached();
  }

  #monitor<Result>(read: () => Promise<Result>): Promise<Result> {
    return read().catch((error: unknown) => {
      if (isUnreachable(error)) this.probe();
      throw error;
    });
  }

  /** Any other error than a timeout ends the probe too, such as that of a closed client. */
  async #probeUntilReached(): Promise<void> {
    const { clock, timing } = this.#deps;
    this.#isProbing = true;
    while (await this.#readEachRegion().then(() => false, isUnreachable)) {
      this.#isFailing = true;
      await clock.sleep(timing.retryMs);
    }
    this.#isProbing = this.#isFailing = false;
  }

  async #readEachRegion(): Promise<void> {
    const { admin, layout, tikv } = this.#deps;
    const prefix = Buffer.from(layout.prefix);
    const regions = await this.#timed(admin.regions({ prefix }, { data: 'txn' }));
    // The first region can start before the store.
    const keys = [prefix, ...regions.slice(1).map(({ startKey }) => startKey)];
    const snapshot = await this.#timed(tikv.snapshot());
    snapshot.release();
    for (let at = 0; at < keys.length; at += regionsPerRead) {
      await this.#timed(snapshot.batchGet(keys.slice(at, at + regionsPerRead)));
    }
  }

  #timed<Result>(step: Promise<Result>): Promise<Result> {
    const { clock, timing } = this.#deps;
    const timer = clock.setTimer(timing.stallMs, () => (this.#isFailing = true));
    return step.finally(() => timer.cancel());
  }
}
