import { tikvFault } from '@tikv-client/embedded-tikv';
import type { EmbeddedCluster, EmbeddedClusterOptions } from '@tikv-client/embedded-tikv';
import type { Random } from '@tikv-client/runtime';
import type { Scenario, World } from '@tikv-client/simulator';
import type { Listener } from '@tikv-client/transport';
import { bytesOf, textOf } from '@tikv-client/workloads';
import type { FeedEvidence, KnownWrite } from '@tikv-client/workloads/internal';
import { TxnAbortedByGcError } from 'tikv-client';
import type { TikvClient } from 'tikv-client';
import { BrokenHistory, assertInvariants } from '../broken-history.js';
import type { ScenarioOptions } from '../scenario-options.js';
import { tikvScenario } from '../tikv-scenario.js';
import type { ClientHost } from '../tikv-txn/client-host.js';
import type { TxnCompanion } from '../tikv-txn/txn-companion.js';
import { borderOf, workloads } from '../tikv-txn/txn-keys.js';
import { hasPipelining, TxnRun } from '../tikv-txn/txn-scenario.js';
import { bulkKeys, writeBulk } from './bulk-writer.js';
import { withFeedBug } from './feed-bugs.js';
import { FeedConsumer } from './feed-consumer.js';
import type { ConsumerStyle } from './feed-consumer.js';

/** Under API v1 a feed cannot cover keys that begin with `r`. */
const belowR = { start: 'a', end: 'r' };
const minBufferBytes = 64 * 1024;
const never = 1_000_000;

const steady: ConsumerStyle = {
  name: 'steady',
  range: belowR,
  options: { progress: true, protect: { id: 'steady' } },
  maxBatchMs: 0,
  restartOneIn: never,
};
const styles: readonly ConsumerStyle[] = [
  steady,
  { name: 'slow', range: belowR, options: { bufferBytes: minBufferBytes }, maxBatchMs: 1000, restartOneIn: 12 },
  // Its bounds lie inside regions, and it is reopened so often that most changes come from scans.
  { name: 'restless', range: { start: 'a3', end: 'm1' }, options: { progress: true }, maxBatchMs: 30, restartOneIn: 2 },
  { name: 'records', range: { start: 's', end: 'z' }, options: {}, maxBatchMs: 100, restartOneIn: 8 },
];
/** A consumer that opens its feed only while garbage collection is in progress. */
const late: ConsumerStyle = {
  name: 'late',
  range: belowR,
  options: { progress: true },
  maxBatchMs: 0,
  restartOneIn: never,
};

const resolvedTsIntervalsMs = [20, 50, 200, 1000] as const;
const bulkTransactions = 40;
const regionMoves = ['split', 'transfer-leader', 'split', 'merge', 'transfer-leader', 'merge', 'split'] as const;
const maxMovePauseMs = 200;
/** The number of transactions that are written while the protected consumer is closed. */
const quietTransactions = 8;
/** The collection and the late consumer each start at a random time within this window, in ms. */
const collectionRaceMs = 150;

/**
 * Change feeds on top of the transaction scenario, with all its faults and commit protocols. Consumers restart, crash,
 * read slowly and overflow their buffers. The run fails unless each consumer's copy equals a snapshot at the same
 * timestamp and has received every committed write once, in order. Then garbage is collected: a protected feed must
 * resume, and an unprotected one must either be complete or fail with `TxnAbortedByGcError`.
 */
export function feedScenario(options: ScenarioOptions = {}): Scenario {
  return tikvScenario('feed', options, (world, startCluster) =>
    new TxnRun(world, options, new FeedRun(world, options)).run(startCluster),
  );
}

class FeedRun implements TxnCompanion {
  readonly clusterOptions: EmbeddedClusterOptions;
  readonly #world: World;
  readonly #options: ScenarioOptions;
  readonly #random: Random;
  #started: Started | undefined;

  constructor(world: World, options: ScenarioOptions) {
    this.#world = world;
    this.#options = options;
    this.#random = world.random.fork('feeds');
    this.clusterOptions = {
      cdcResolvedTsIntervalMs: resolvedTsIntervalsMs[this.#random.below(resolvedTsIntervalsMs.length)],
      // With so small a quota, a large transaction congests the store.
      cdcMemoryQuotaBytes: this.#random.below(4) === 0 ? 16 * 1024 : undefined,
    };
  }

  wrap(listener: Listener): Listener {
    return withFeedBug(listener, this.#options.bug);
  }

  async start(cluster: EmbeddedCluster, hosts: readonly ClientHost[]): Promise<void> {
    const hostAt = (at: number): ClientHost => hosts[at % hosts.length] as ClientHost;
    const load = (style: ConsumerStyle, at: number): Promise<FeedConsumer> =>
      FeedConsumer.load(style, {
        host: hostAt(at),
        random: this.#world.random.fork(`feed.${style.name}`),
        note: (line) => this.#world.note(line),
        count: (counter, by) => this.#options.totals?.count(counter, by),
      });
    const consumers = await Promise.all(styles.map(load));
    this.#started = { cluster, consumers, late: await load(late, 1), writer: hostAt(this.#random.below(hosts.length)) };
    for (const consumer of consumers) consumer.start();
  }

  work(): Promise<void> {
    return this.#write(bulkTransactions);
  }

  async settle(): Promise<void> {
    // No read has resolved the last abandoned locks, so the feeds have to resolve them.
    await this.#catchUpAll();
    // The faults overlap so much that feeds learn most changes from scans. These steps hit feeds that are streaming.
    for (const consumer of this.#parts.consumers) consumer.start();
    await Promise.all([this.#write(bulkTransactions), this.#moveRegions()]);
    await this.#catchUpAll();
  }

  async check(): Promise<void> {
    const { cluster, consumers, late: unprotected } = this.#parts;
    const client = await this.#client();
    await this.#write(quietTransactions);
    await client.txn.backgroundIdle();
    const goal = await client.pd.getTimestamp();
    const writes = await storedWrites(cluster, client);
    for (const consumer of consumers) await this.#checkCopy(consumer, writes);

    const resume = async (consumer: FeedConsumer): Promise<void> => {
      await catchUp(consumer, goal);
      // Earlier samples may be below the safe point now.
      consumer.samples.splice(0, consumer.samples.length - 1);
      await this.#checkCopy(consumer, writes, { isCollected: true });
    };
    const collect = async (): Promise<void> => {
      await this.#world.clock.sleep(this.#random.next() * collectionRaceMs);
      await client.admin.collectGarbage(goal);
      cluster.pollGcSafePoint();
    };
    const resumeLate = async (): Promise<void> => {
      await this.#world.clock.sleep(this.#random.next() * collectionRaceMs);
      await resume(unprotected).catch((error: unknown) => {
        if (!(error instanceof BrokenHistory && error.cause instanceof TxnAbortedByGcError)) throw error;
        this.#options.totals?.count('feedsBehindGc');
      });
    };
    await Promise.all([collect(), resumeLate()]);
    await this.#world.clock.sleep(collectionRaceMs);
    for (const consumer of consumers) if (consumer.style.options.protect !== undefined) await resume(consumer);
    for (const { copy } of consumers) this.#options.totals?.count('feedChanges', copy.changes);
  }

  get #parts(): Started {
    if (this.#started === undefined) throw new Error('the feeds have not been started');
    return this.#started;
  }

  #client(): Promise<TikvClient> {
    return this.#parts.writer.client();
  }

  async #catchUpAll(): Promise<void> {
    const goal = await (await this.#client()).pd.getTimestamp();
    try {
      await Promise.all(this.#parts.consumers.map((consumer) => catchUp(consumer, goal)));
    } catch (error) {
      // A lock is the usual reason for a feed that stands still.
      for (const { key, lock } of this.#parts.cluster.locks()) {
        const { kind, startTs, ttlMs, primary } = lock;
        this.#world.note(
          `${textOf(key)} has a ${kind} lock of ${startTs}, TTL ${ttlMs} ms, primary ${textOf(primary)}`,
        );
      }
      throw error;
    }
  }

  /** Splits, merges and moves the regions of the bulk writer, one step at a time. */
  async #moveRegions(): Promise<void> {
    const { cluster } = this.#parts;
    const random = this.#world.random.fork('region moves');
    const limits = { storeIds: cluster.stores.map(({ id }) => id), pds: 1, keys: bulkKeys.map(borderOf), methods: [] };
    for (const name of regionMoves) {
      await this.#world.clock.sleep(random.next() * maxMovePauseMs);
      const fault = tikvFault(name).draw(random, limits);
      this.#world.note(fault.text);
      await fault.perform(cluster).catch((error: unknown) => this.#world.note(`${name} was refused: ${String(error)}`));
    }
  }

  #write(transactions: number): Promise<void> {
    const mayPipeline = hasPipelining(this.#options.tikvVersion);
    return writeBulk({ host: this.#parts.writer, random: this.#random, mayPipeline }, transactions);
  }

  async #checkCopy(consumer: FeedConsumer, all: readonly KnownWrite[], { isCollected = false } = {}): Promise<void> {
    const client = await this.#client();
    const snapshots: FeedEvidence['snapshots'] = await Promise.all(
      consumer.samples.map(async (sample) => ({ ...sample, pairs: await consumer.scanAt(client, sample.timestamp) })),
    );
    const writes = all.filter(({ key }) => consumer.contains(key));
    const invariants = consumer.copy.check({ snapshots, writes, isComplete: true, hasPreviousValues: !isCollected });
    assertInvariants(invariants.map((one) => ({ ...one, name: `${one.name} (consumer ${consumer.style.name})` })));
  }
}

interface Started {
  readonly cluster: EmbeddedCluster;
  readonly consumers: readonly FeedConsumer[];
  readonly late: FeedConsumer;
  readonly writer: ClientHost;
}

/** A feed that fails has broken its guarantee just as one that delivers the wrong changes. */
async function catchUp(consumer: FeedConsumer, goal: bigint): Promise<void> {
  try {
    await consumer.catchUp(goal);
  } catch (error) {
    if (error instanceof BrokenHistory) throw error;
    throw new BrokenHistory(`violated: the feed of ${consumer.style.name} failed: ${String(error)}`, { cause: error });
  }
}

/**
 * Returns every put and delete in the cluster. A scan misses deleted keys, so the keys of the workloads and the bulk
 * writer are added. No others are ever deleted.
 */
async function storedWrites(cluster: EmbeddedCluster, client: TikvClient): Promise<KnownWrite[]> {
  const present = await (await client.snapshot()).scan({ start: 'a', end: 'z' }, { limit: 10_000 });
  const names = [...workloads.flatMap(([{ keys }]) => keys), ...bulkKeys, ...present.map(({ key }) => textOf(key))];
  return [...new Set(names)].map(bytesOf).flatMap((key) =>
    cluster
      .mvcc(key)
      .writes.filter(({ record: { kind } }) => kind === 'put' || kind === 'delete')
      .map(({ commitTs, record: { kind, startTs } }) => ({ key, kind, startTs, commitTs })),
  );
}
