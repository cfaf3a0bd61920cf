import { TikvError } from '@tikv-client/errors';
import type { Random } from '@tikv-client/runtime';
import { bytesOf } from '@tikv-client/workloads';
import { FeedCopy } from '@tikv-client/workloads/internal';
import type { CopyState } from '@tikv-client/workloads/internal';
import type { ChangeFeed, TikvClient, WatchOptions } from 'tikv-client';
import { BrokenHistory } from '../broken-history.js';
import type { ClientHost } from '../tikv-txn/client-host.js';
import type { Counter } from '../totals.js';

/** How a consumer behaves. */
export interface ConsumerStyle {
  readonly name: string;
  readonly range: { readonly start: string; readonly end: string };
  readonly options: Pick<WatchOptions, 'bufferBytes' | 'progress' | 'protect'>;
  /** It takes up to this long to process a batch, in ms. */
  readonly maxBatchMs: number;
  /** It reopens its feed after one in this many batches. */
  readonly restartOneIn: number;
}

export interface ConsumerDeps {
  readonly host: ClientHost;
  readonly random: Random;
  readonly note: (line: string) => void;
  readonly count: (counter: Counter, by?: number) => void;
}

const scanLimit = 10_000;
const startTimeoutMs = 1000;
const retryDelayMs = 50;
/** The copy is kept for a comparison with a snapshot after one in this many batches with changes. */
const sampleOneIn = 4;
/** Long enough for a feed to notice an abandoned lock and wait for it to expire, after PD's time has jumped ahead. */
const catchUpTimeoutMs = 60_000;

/** A program that keeps a copy of a range, and saves it together with each batch's timestamp. It survives crashes of its host. */
export class FeedConsumer {
  readonly style: ConsumerStyle;
  readonly copy: FeedCopy;
  readonly samples: { readonly timestamp: bigint; readonly copy: CopyState }[] = [];
  readonly #deps: ConsumerDeps;
  #interrupt = new AbortController();
  #following: Promise<{ readonly error: unknown } | undefined> | undefined;
  #goal: bigint | undefined;
  #feed: ChangeFeed | undefined;

  private constructor(style: ConsumerStyle, copy: FeedCopy, deps: ConsumerDeps) {
    this.style = style;
    this.copy = copy;
    this.#deps = deps;
  }

  /** Loads the range from a snapshot. */
  static async load(style: ConsumerStyle, deps: ConsumerDeps): Promise<FeedConsumer> {
    const snapshot = await (await deps.host.client()).snapshot();
    const pairs = await snapshot.scan(style.range, { limit: scanLimit });
    return new FeedConsumer(style, new FeedCopy(snapshot.timestamp, pairs), deps);
  }

  contains(key: Uint8Array): boolean {
    const { start, end } = this.style.range;
    return Buffer.compare(key, bytesOf(start)) >= 0 && Buffer.compare(key, bytesOf(end)) < 0;
  }

  /** Reads the range at a timestamp. */
  async scanAt(client: TikvClient, timestamp: bigint): Promise<{ key: Uint8Array; value: Uint8Array }[]> {
    return (await client.snapshot({ timestamp })).scan(this.style.range, { limit: scanLimit });
  }

  /** Follows the feed in the background. */
  start(): void {
    this.#goal = undefined;
    this.#run();
  }

  #run(): void {
    this.#following ??= this.#follow().then(
      () => undefined,
      (error: unknown) => ({ error }),
    );
  }

  /** Follows the feed up to `goal` and closes it. Rejects with the feed's error if it has failed. */
  async catchUp(goal: bigint): Promise<void> {
    this.#goal = goal;
    // Only a feed with `progress` reports that it has passed the goal.
    if (this.style.options.progress !== true) this.#interrupt.abort(restart);
    this.#run();
    const timer = this.#deps.host.machine.clock.setTimer(catchUpTimeoutMs, () => {
      const state = JSON.stringify(this.#feed?.debugSnapshot());
      this.#interrupt.abort(new BrokenHistory(`violated: ${this.style.name} has not reached ${goal}: ${state}`));
    });
    const failure = await this.#following;
    timer.cancel();
    this.#following = undefined;
    if (failure !== undefined) throw failure.error;
    this.samples.push({ timestamp: this.copy.timestamp, copy: this.copy.state() });
  }

  async #follow(): Promise<void> {
    const { host, note } = this.#deps;
    while (!this.#isDone()) {
      const client = await host.client();
      const { generation } = host;
      const { signal } = this.#interrupt;
      let isOpen = false;
      try {
        const { range, options } = this.style;
        const progress = options.progress === true || this.#goal !== undefined;
        const after = this.copy.timestamp;
        const feed = await client.txn.watch(range, { ...options, progress, after, signal, timeoutMs: startTimeoutMs });
        isOpen = true;
        await this.#consume(feed, generation);
      } catch (error) {
        note(`${this.style.name} at ${this.copy.timestamp}: ${String(error)}`);
        if (signal.aborted && signal.reason !== restart) throw signal.reason;
        if (signal.aborted) this.#interrupt = new AbortController();
        else if (host.generation === generation && (isOpen || !isStartFailure(error))) throw error;
        await host.machine.clock.sleep(retryDelayMs);
      }
    }
  }

  async #consume(feed: ChangeFeed, generation: number): Promise<void> {
    const { host, random, note, count } = this.#deps;
    const { name, maxBatchMs, restartOneIn } = this.style;
    this.#feed = feed;
    count('feedStarts');
    for await (const batch of feed) {
      if (host.generation !== generation) return;
      this.copy.apply(batch);
      if (this.#isDone()) return;
      if (batch.changes.length === 0) continue;
      note(`${name} applies ${batch.changes.length} changes up to ${batch.timestamp}`);
      if (random.below(sampleOneIn) === 0) this.samples.push({ timestamp: batch.timestamp, copy: this.copy.state() });
      if (maxBatchMs > 0) await host.machine.clock.sleep(random.next() * maxBatchMs);
      if (feed.debugSnapshot().paused) count('feedPauses');
      if (random.below(restartOneIn) === 0) return;
    }
  }

  #isDone(): boolean {
    return this.#goal !== undefined && this.copy.timestamp >= this.#goal;
  }
}

const restart = new Error('the consumer reopens its feed');

/** A fault may keep a feed from starting. Once it is open, no fault may end it. */
function isStartFailure(error: unknown): boolean {
  return (
    error instanceof TikvError && ['DEADLINE_EXCEEDED', 'RETRIES_EXHAUSTED', 'TIMESTAMP_FALLBACK'].includes(error.code)
  );
}
