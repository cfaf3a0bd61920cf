import { createEtcdClient, operation, text } from '@tikv-client/etcd-client';
import type { EtcdClient, Mirror } from '@tikv-client/etcd-client';
import { kvMethods } from '@tikv-client/etcd-proto';
import { SeededRandom, SimulatedClock } from '@tikv-client/runtime';
import { MemoryNetwork } from '@tikv-client/transport';
import type { Transport } from '@tikv-client/transport';
import { assert, expect, test } from 'vitest';
import { until } from '../until.js';
import { RestorableCluster } from './restorable-cluster.js';
import type { Backup } from './restorable-cluster.js';

const prefix = 'm/';
const seeds = Array.from({ length: Number(process.env['MIRROR_SEEDS'] ?? 2) }, (_, seed) => seed);

const describeMap = (entries: Iterable<readonly [string, string]>): string =>
  Array.from(entries, (entry) => entry.join('='))
    .toSorted()
    .join();

function afterEachRange(inner: Transport, listener: () => void): Transport {
  return {
    open(address, options) {
      const channel = inner.open(address, options);
      const unary = channel.unary.bind(channel);
      channel.unary = (path, request, rpc, done) =>
        unary(path, request, rpc, (...outcome) => {
          if (path === kvMethods.Range.path && outcome[1] !== undefined) listener();
          done(...outcome);
        });
      return channel;
    },
  };
}

/** Runs every fault once, in an order and with writes that the seed picks, while a mirror follows the prefix. */
class Simulation {
  readonly clock = new SimulatedClock();
  /** Each state that the store has had, as `revision: contents`. A restore can give a revision a second state. */
  readonly stored = new Set<string>();
  /** Each state that the mirror has had. */
  readonly mirrored = new Set<string>();
  readonly #random: SeededRandom;
  readonly #network: MemoryNetwork;
  readonly #cluster: RestorableCluster;
  readonly #writer: EtcdClient;
  readonly #reader: EtcdClient;
  #isReaderCutOff = false;
  /** The member that cannot reach the other members. Clients still reach it. */
  #isolated: string | undefined;
  #onListed: (() => void) | undefined;
  #recorded = 0n;
  #latest = '';
  #writes = 0;

  constructor(seed: number) {
    const { clock } = this;
    const random = new SeededRandom(seed);
    this.#random = random;
    this.#network = new MemoryNetwork({
      clock,
      link: (from, to) => (this.#isCut([from, to]) ? 'stall' : { delayMs: 1 + random.below(5) }),
    });
    this.#cluster = new RestorableCluster(this.#network, clock, random);
    const { endpoints } = this.#cluster;
    const client = (transport: Transport): EtcdClient => createEtcdClient({ endpoints }, { clock, random, transport });
    this.#writer = client(this.#network.from('writer'));
    this.#reader = client(afterEachRange(this.#network.from('reader'), () => this.#onListed?.()));
  }

  async run(): Promise<void> {
    await this.#cluster.start();
    await this.#write(3);
    const mirror = await this.#reader.mirror(prefix, text());
    const replayed = this.#observe(mirror);
    const faults = this.#faults(mirror);
    while (faults.length > 0) {
      const backup = await this.#cluster.backUp();
      await this.#write(3);
      const [fault] = faults.splice(this.#random.below(faults.length), 1);
      await fault!(backup);
      await this.#write(this.#random.below(3));
      await this.#caughtUp(mirror);
      assert.equal(describeMap(replayed), this.#latest);
    }
    this.#reader.close();
    this.#writer.close();
    await this.#cluster.stop();
  }

  #isCut(ends: readonly string[]): boolean {
    if (ends.includes('reader')) return this.#isReaderCutOff;
    return !ends.includes('writer') && ends.some((end) => end.split(':')[0] === this.#isolated);
  }

  #caughtUp(mirror: Mirror<string>): Promise<void> {
    return until(this.clock, () => mirror.isCurrent && describeMap(mirror) === this.#latest);
  }

  #faults(mirror: Mirror<string>): ((backup: Backup) => Promise<void>)[] {
    const compact = (): Promise<void> => this.#writer.compact(this.#recorded);
    const restore = (how: Parameters<RestorableCluster['restore']>[1], writes: number) => (backup: Backup) =>
      this.#unseen(async () => {
        await this.#cluster.restore(backup, how);
        this.#recorded = backup.revision + BigInt(how.bump ?? 0) - 1n;
        await this.#write(writes);
      });
    const disconnect = async (): Promise<void> => {
      for (const endpoint of this.#cluster.endpoints) this.#network.breakConnections('reader', endpoint);
    };
    return [
      disconnect,
      // Isolate each member in turn, which includes the leader and the mirror's member. The mirror catches up before
      // the partition ends.
      async () => {
        for (const endpoint of this.#cluster.endpoints) {
          this.#isolated = endpoint.split(':')[0];
          await this.#write(2);
          await this.#caughtUp(mirror);
          this.#isolated = undefined;
          this.#network.wake();
        }
      },
      () => this.#unseen(() => this.#write(3).then(compact)),
      () => this.#unseen(() => this.#write(2).then(() => this.clock.sleep(12_000))),
      async () => {
        for (const place of [0, 1, 2]) await this.#cluster.whileDown(place, () => this.#write(1));
      },
      restore({ bump: 1_000 }, 1),
      restore({ newClusterId: true }, 6),
      // Restores that keep the cluster ID. The store ends up behind the mirror's revision, and then past it.
      restore({}, 0),
      restore({}, 6),
      // A restore that keeps the cluster ID, right after the mirror has read its listing.
      async (backup) => {
        await disconnect();
        await new Promise<void>((resolve) => {
          this.#onListed = () => {
            this.#onListed = undefined;
            this.#isReaderCutOff = true;
            resolve();
          };
        });
        await restore({}, 6)(backup);
      },
    ];
  }

  /** Returns a map that is built only from the reported changes. */
  #observe(mirror: Mirror<string>): Map<string, string> {
    const replayed = new Map(mirror);
    const note = (): void => void this.mirrored.add(`${mirror.revision}: ${describeMap(mirror)}`);
    mirror.onStatusChange(note);
    mirror.onChange((changes) => {
      note();
      for (const change of changes) {
        if (change.type === 'put') replayed.set(change.key, change.value);
        else replayed.delete(change.key);
      }
    });
    return replayed;
  }

  async #unseen(work: () => Promise<void>): Promise<void> {
    this.#isReaderCutOff = true;
    await work();
    this.#isReaderCutOff = false;
    this.#network.wake();
  }

  /** Writes, then reads the state at each new revision from the store's own history. */
  async #write(count: number): Promise<void> {
    const patient = { timeoutMs: 60_000 };
    for (let i = 0; i < count; i += 1) {
      const [written, deleted] = [this.#random.below(6), this.#random.below(6)];
      const success = [
        operation.put(`${prefix}${written}`, String((this.#writes += 1))),
        operation.delete(written === deleted ? 'other' : `${prefix}${deleted}`),
      ];
      // The read finds a member that works, so that the write has a definite outcome.
      await this.#writer.get('other', patient);
      await this.#writer.txn({ success }, patient);
    }
    const { revision: newest } = await this.#writer.range('other', patient);
    while (this.#recorded < newest) {
      const revision = (this.#recorded += 1n);
      const { kvs } = await this.#writer.namespace(prefix).range({ prefix: '' }, { revision, ...patient });
      this.#latest = describeMap(kvs.map((kv) => [kv.keyText, kv.text]));
      this.stored.add(`${revision}: ${this.#latest}`);
    }
  }
}

test.each(seeds)(
  'seed %i: a mirror equals the store at its revision, and catches up after every fault',
  async (seed) => {
    const simulation = new Simulation(seed);
    await simulation.clock.runUntil(simulation.run(), { limitMs: 300_000 });
    const { mirrored, stored } = simulation;
    expect(mirrored.size).toBeGreaterThan(10);
    expect([...mirrored].filter((state) => !stored.has(state))).toEqual([]);
  },
);
