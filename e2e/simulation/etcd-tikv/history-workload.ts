import { kvMethods } from '@tikv-client/etcd-proto';
import type { Random, SeededRandom } from '@tikv-client/runtime';
import type { World } from '@tikv-client/simulator';
import { StatusCode, StatusError } from '@tikv-client/transport';
import type { Change, Invariant } from '@tikv-client/workloads';
import { invariantOf } from '../broken-history.js';
import { bytesOf, compactedEnd, EtcdClient } from '../etcd/etcd-client.js';
import type { Totals } from '../totals.js';
import type { Access } from './access.js';
import { checkRead, checkReplay, checkWrite, describeKey } from './check-history.js';
import type { ManyWrite, OldRead, Replay } from './check-history.js';

export interface HistoryWorkloadOptions {
  readonly world: World;
  readonly access: Access;
  readonly endpoints: readonly string[];
  /** Returns the latest revision that may be compacted, because every long-running watch has seen it. */
  readonly watchedRevision: () => number;
  readonly totals: Totals | undefined;
}

const timeoutMs = 3000;
/** Two such values do not fit in one log row. */
const largeValueBytes = 34_000;
const transientCodes: ReadonlySet<number> = new Set([StatusCode.UNAVAILABLE, StatusCode.DEADLINE_EXCEEDED]);

/** Clients that use a store's history: they read old revisions, replay watches, compact, and write several keys at once. */
export class HistoryWorkload {
  /** The highest revision that a compaction was requested for. */
  oldestRevision = 1;
  readonly #options: HistoryWorkloadOptions;
  readonly #reads: OldRead[] = [];
  readonly #replays: Replay[] = [];
  readonly #writes: ManyWrite[] = [];
  readonly #unexpected: string[] = [];
  /** The highest revision that a compaction was acknowledged for. */
  #compacted = 0;

  constructor(options: HistoryWorkloadOptions) {
    this.#options = options;
  }

  /** Runs the clients until the simulated time `untilMs`. */
  async run(untilMs: number): Promise<void> {
    const repeat = async (
      name: string,
      pauseMs: number,
      step: (client: EtcdClient, random: Random) => Promise<unknown>,
    ) => {
      const { clock, random: root } = this.#options.world;
      const random: SeededRandom = root.fork(name);
      const client = new EtcdClient(this.#options.access.transport(name), clock);
      while (clock.monotonic() < untilMs) {
        await clock.sleep(random.below(pauseMs));
        await step(client, random);
      }
      client.close();
    };
    await Promise.all([
      repeat('reader', 400, (client, random) => {
        const read = { revision: this.#someRevision(random), limit: random.below(2) * (1 + random.below(6)) };
        return this.#attempt('reader', () => this.#read(client, this.#endpoint(random), read, random.below(2) === 0));
      }),
      repeat('replayer', 400, (client, random) => this.#replay(client, random)),
      repeat('compactor', 6000, (client, random) => this.#attempt('compactor', () => this.#compact(client, random))),
      // Concurrent writes share a batch, so that some revisions lie inside one.
      repeat('writer', 2000, (client, random) => {
        const endpoint = this.#endpoint(random);
        return Promise.all([0, 1, 2].map(() => this.#attempt('writer', () => this.#write(client, endpoint, random))));
      }),
    ]);
  }

  /** Reads the oldest and the latest revision through every front end. Call it after the faults: no read may fail. */
  async readEnds(): Promise<void> {
    const { access, endpoints, world } = this.#options;
    const client = new EtcdClient(access.transport('auditor'), world.clock);
    for (const endpoint of endpoints) {
      for (const revision of [this.oldestRevision, 0]) {
        await this.#read(client, endpoint, { revision, limit: 0 }, false).catch((error: unknown) => {
          this.#unexpected.push(`${endpoint} does not read revision ${revision} after the faults: ${String(error)}`);
        });
      }
    }
    client.close();
  }

  check(truth: readonly Change[]): Invariant[] {
    return [
      invariantOf(
        'reads match the history at their revision',
        this.#reads.flatMap((read) => checkRead(truth, read)),
      ),
      invariantOf(
        'watches from any revision are exact, with prev_kv',
        this.#replays.flatMap((replay) => checkReplay(truth, replay)),
      ),
      invariantOf(
        'a transaction is applied once and at one revision, or not at all',
        this.#writes.flatMap((write) => checkWrite(truth, write)),
      ),
      invariantOf('calls fail only as the faults and compactions explain', this.#unexpected),
    ];
  }

  async #read(
    client: EtcdClient,
    endpoint: string,
    { revision, limit }: Pick<OldRead, 'revision' | 'limit'>,
    serializable: boolean,
  ): Promise<string> {
    const { totals } = this.#options;
    const compacted = this.#compacted;
    const all = { key: Uint8Array.of(0), rangeEnd: Uint8Array.of(0) };
    const request = { ...all, revision: BigInt(revision), limit: BigInt(limit), serializable };
    try {
      const { header, kvs, count } = await client.call(endpoint, kvMethods.Range, request, timeoutMs);
      this.#reads.push({
        revision: revision || Number(header!.revision),
        limit,
        count: Number(count),
        keys: kvs.map(describeKey),
      });
      if (!serializable && revision > 0 && revision < compacted) {
        this.#unexpected.push(`${endpoint} reads revision ${revision} after a compaction to ${compacted}`);
      }
      totals?.count('oldReads');
      return `reads revision ${revision} at ${endpoint}`;
    } catch (error) {
      // A serializable read may reach a front end that is behind.
      if (serializable && String(error).includes('future revision')) return `is ahead of ${endpoint}`;
      if (revision >= this.oldestRevision || !String(error).includes('compacted')) throw error;
      totals?.count('compactedReads');
      return `finds revision ${revision} compacted`;
    }
  }

  async #replay(client: EtcdClient, random: Random): Promise<void> {
    const { totals, world } = this.#options;
    const endpoint = this.#endpoint(random);
    const replay: Replay = { from: this.#someRevision(random), events: [] };
    const watch = client.watch(
      endpoint,
      replay.from,
      (changes, events) => {
        for (const [at, change] of changes.entries()) {
          const { prevKv } = events[at]!;
          const mayLackPrevious = change.revision === replay.from && change.revision <= this.oldestRevision;
          replay.events.push({ change, previous: prevKv && describeKey(prevKv), mayLackPrevious });
        }
      },
      { prevKv: true },
    );
    const end = await Promise.race([watch.ended, world.clock.sleep(100 + random.below(2000)).then(() => 'and stops')]);
    watch.stop();
    this.#replays.push(replay);
    totals?.count('replayedEvents', replay.events.length);
    const next = (replay.events.at(-1)?.change.revision ?? replay.from - 1) + 1;
    world.note(`replayer sees ${replay.from} to ${next - 1} at ${endpoint}, ${end}`);
    // The previous values of the compact revision itself are gone too.
    if (end === compactedEnd && next <= this.oldestRevision) totals?.count('compactedReads');
    else if (end === compactedEnd || /^canceled|LogGapError/.test(end)) {
      this.#unexpected.push(`a watch at ${endpoint} ends before revision ${next}: ${end}`);
    }
  }

  async #compact(client: EtcdClient, random: Random): Promise<string> {
    const revision = this.#options.watchedRevision() - random.below(3) * random.below(60);
    if (revision <= this.oldestRevision) return 'has nothing to compact';
    this.oldestRevision = revision;
    await client.call(this.#endpoint(random), kvMethods.Compact, { revision: BigInt(revision) }, timeoutMs);
    this.#compacted = revision;
    this.#options.totals?.countFault('compact');
    return `compacts to ${revision}`;
  }

  async #write(client: EtcdClient, endpoint: string, random: Random): Promise<string> {
    const id = `many-${this.#writes.length}`;
    const first = random.below(3);
    const padding = random.below(25) === 0 ? '.'.repeat(largeValueBytes) : '';
    const keys = [`many/${first}`, `many/${first + 1}`];
    const write: ManyWrite = { values: keys.map((key) => `${id} ${key}${padding}`), revision: undefined };
    this.#writes.push(write);
    const puts = keys.map((key, at) => ({
      request: { $case: 'requestPut' as const, requestPut: { key: bytesOf(key), value: bytesOf(write.values[at]!) } },
    }));
    const requestDeleteRange = { key: bytesOf(`many/${first + 2}`), rangeEnd: bytesOf('many0') };
    const deletions =
      random.below(3) === 0 ? [{ request: { $case: 'requestDeleteRange' as const, requestDeleteRange } }] : [];
    const { header } = await client.call(endpoint, kvMethods.Txn, { success: [...puts, ...deletions] }, timeoutMs);
    write.revision = Number(header!.revision);
    return `writes ${id} at revision ${write.revision}`;
  }

  async #attempt(name: string, call: () => Promise<string>): Promise<void> {
    const { totals, world } = this.#options;
    world.countOperations();
    try {
      world.note(`${name} ${await call()}`);
      totals?.count('answered');
    } catch (error) {
      world.note(`${name} fails: ${String(error)}`);
      totals?.count('failed');
      if (!(error instanceof StatusError && transientCodes.has(error.status.code))) {
        this.#unexpected.push(`${name} fails at ${world.clock.monotonic().toFixed(0)} ms: ${String(error)}`);
      }
    }
  }

  /** Returns a revision that exists. A few are compacted. */
  #someRevision(random: Random): number {
    const lowest = Math.max(1, this.oldestRevision - 3);
    return lowest + random.below(this.#options.watchedRevision() - lowest + 1);
  }

  #endpoint(random: Random): string {
    const { endpoints } = this.#options;
    return endpoints[random.below(endpoints.length)]!;
  }
}
