import type { CallLimits } from '@tikv-client/runtime';
import type { PdClientSnapshot } from '../pd-client.js';
import { HighestTimestamp, TsoClient } from './tso-client.js';
import type { TsoDeps } from './tso-client.js';

/** Fetches timestamps over one or more streams. Each call uses the stream with the fewest waiting calls. */
export class TsoStreams {
  readonly #first: TsoClient;
  readonly #all: readonly TsoClient[];
  readonly #highest = new HighestTimestamp();

  constructor(deps: Omit<TsoDeps, 'highest'>) {
    const open = (): TsoClient => new TsoClient({ ...deps, highest: this.#highest });
    this.#first = open();
    this.#all = [this.#first, ...Array.from({ length: deps.settings.tsoStreams - 1 }, open)];
  }

  /** Gets `count` timestamps. See `TsoClient.request`. */
  get(count: number, limits: CallLimits): Promise<bigint[]> {
    return new Promise((resolve, reject) => this.#leastBusy().request(count, limits, resolve, reject));
  }

  /** Gets one timestamp. This is the hot path, as every transaction needs one or two. */
  getOne(limits: CallLimits): Promise<bigint> {
    return new Promise((resolve, reject) => {
      this.#leastBusy().request(1, limits, ([timestamp]) => resolve(timestamp as bigint), reject);
    });
  }

  get waiting(): number {
    return this.#all.reduce((sum, { waiting }) => sum + waiting, 0);
  }

  get snapshot(): PdClientSnapshot['tso'] {
    const parts = this.#all.map(({ snapshot }) => snapshot);
    const sum = (read: (part: PdClientSnapshot['tso']) => number): number =>
      parts.reduce((total, part) => total + read(part), 0);
    return {
      queued: sum(({ queued }) => queued),
      batchesInFlight: sum(({ batchesInFlight }) => batchesInFlight),
      streamsOpened: sum(({ streamsOpened }) => streamsOpened),
      batchesSent: sum(({ batchesSent }) => batchesSent),
      timestampsHandedOut: sum(({ timestampsHandedOut }) => timestampsHandedOut),
      last: this.#highest.value,
    };
  }

  close(): void {
    for (const one of this.#all) one.close();
  }

  #leastBusy(): TsoClient {
    let least = this.#first;
    if (this.#all.length > 1) for (const one of this.#all) if (one.waiting < least.waiting) least = one;
    return least;
  }
}
