import { encodeBytes } from '@tikv-client/codec';
import type { EmbeddedCluster } from '@tikv-client/embedded-tikv';
import { createTikvClient } from 'tikv-client';
import type { RpcInterceptor, TikvClient } from 'tikv-client';
import { onTestFinished } from 'vitest';
import { Simulated } from '../hostile/simulated.js';
import { dyingClient } from '../txn/dying-client.js';
import type { DyingClient } from '../txn/dying-client.js';
import { put, text } from '../txn/txn-setup.js';

/** Two in each of the two regions. */
export const keys: readonly string[] = ['a', 'b', 'n', 'z'];

/** Split keys between the two keys of a region, so that a split divides its batch. */
export const splitPoints: readonly [from: string, at: string][] = [
  ['m', 'p'],
  ['', 'b'],
];

/** The TTL of locks in ms, and so the longest that others wait. Optimistic locks of small transactions have it too. */
export const ttlMs = 3000;

/** A commit protocol that is faster than two-phase commit. */
export type CommitProtocol = 'asyncCommit' | 'onePhaseCommit';

/**
 * A cluster of two regions in which every key holds `old`, with one client that the fault hits and one that it does
 * not.
 */
export class Stage {
  readonly sim: Simulated;
  readonly actor: TikvClient;
  readonly rival: TikvClient;

  private constructor(sim: Simulated, actor: TikvClient, rival: TikvClient) {
    this.sim = sim;
    this.actor = actor;
    this.rival = rival;
  }

  /**
   * The actor uses two-phase commit unless `protocol` selects another protocol. For one-phase commit, all keys are in one
   * region.
   */
  static async set(fault: RpcInterceptor, protocol?: CommitProtocol): Promise<Stage> {
    const sim = await (protocol === 'onePhaseCommit' ? clusterOf() : clusterOf('m'));
    const connect = async (name: string, interceptors: RpcInterceptor[]): Promise<TikvClient> => {
      const { clock, network, random, cluster } = sim;
      const deps = { clock, transport: network.from(name), random: random.fork(name), interceptors };
      const ways = { asyncCommit: protocol === 'asyncCommit', onePhaseCommit: protocol === 'onePhaseCommit' };
      const txn = { managedLockTtlMs: ttlMs, ...(name === 'actor' ? ways : {}) };
      const client = await sim.run(createTikvClient({ pd: cluster.pdEndpoints, txn, timeoutMs: 60_000 }, deps));
      onTestFinished(async () => sim.run(client.close()));
      return client;
    };
    const stage = new Stage(sim, await connect('actor', [fault]), await connect('rival', []));
    await sim.run(put(stage.rival, Object.fromEntries(keys.map((key) => [key, 'old']))));
    // That commit's timestamp can equal PD's next one. A transaction that starts at it must abort if a store loses its
    // in-memory locks, so use that timestamp up.
    await sim.run(stage.rival.pd.getTimestamp());
    return stage;
  }

  get cluster(): EmbeddedCluster {
    return this.sim.cluster;
  }

  async sleep(ms: number): Promise<void> {
    await this.sim.clock.sleep(ms);
  }

  /** The rival writes all keys. Resolves to the values that it read first. */
  async takeOver(value: string): Promise<(string | undefined)[]> {
    return this.rival.runTransaction(async (txn) => {
      const before = await txn.batchGet(keys);
      for (const key of keys) txn.put(key, value);
      return before.map(text);
    });
  }

  /** The rival reads all keys after the current locks have expired, which resolves their transactions. */
  async readOnceExpired(): Promise<void> {
    await this.sleep(ttlMs + 100);
    await (await this.rival.snapshot()).batchGet(keys);
    await this.rival.txn.backgroundIdle();
  }

  /** A third client, which can be crashed. */
  async dying(): Promise<DyingClient> {
    return dyingClient(this.sim, { txn: { managedLockTtlMs: ttlMs } });
  }
}

/** A cluster of three stores with regions that start at these keys. Adjacent regions have different leaders. */
export async function clusterOf(...boundaries: readonly string[]): Promise<Simulated> {
  // Elections matter only after a store crashes. Infrequent ticks make simulated seconds cheap.
  const sim = await Simulated.start({ stores: 3, tickMs: 100, electionTimeoutMs: 300 });
  const { cluster } = sim;
  for (const key of boundaries) await sim.run(cluster.splitRegion(boundary(key)));
  for (const [index, { id }] of cluster.regions().entries()) {
    const leader = cluster.stores[index % cluster.stores.length];
    if (leader !== undefined) cluster.transferLeader(id, leader.id);
  }
  await sim.clock.advance(10);
  return sim;
}

export function boundary(key: string): Uint8Array {
  return encodeBytes(Buffer.from(key));
}
