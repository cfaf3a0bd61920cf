import type { EmbeddedCluster } from '@tikv-client/embedded-tikv';
import { silentLogger } from '@tikv-client/runtime';
import type { Random } from '@tikv-client/runtime';
import type { World } from '@tikv-client/simulator';
import { createTikvClient } from 'tikv-client';
import type { TikvClient } from 'tikv-client';
import { decodeHead } from '../../../packages/etcd-tikv/src/format/head.js';
import { Layout } from '../../../packages/etcd-tikv/src/format/layout.js';
import { EtcdStoreError } from '../../../packages/etcd-tikv/src/format/store-error.js';
import { readOwnership } from '../../../packages/etcd-tikv/src/read/ownership.js';
import { restoreStore } from '../../../packages/etcd-tikv/src/snapshot/restore-store.js';
import type { SnapshotPairs } from '../../../packages/etcd-tikv/src/snapshot/restored-rows.js';
import { BrokenHistory } from '../broken-history.js';
import type { ScenarioOptions } from '../scenario-options.js';
import { restoreBugs } from './restore-bugs.js';
import type { TikvAccess } from './store-keys.js';

/** The machines on which `etcd-tikv snapshot restore` runs. */
export const restorerNames = ['r1', 'r2'] as const;

/** A store's rows in key order, as `tikv dump` saves them. */
export type DumpedRows = readonly { readonly key: Uint8Array; readonly value: Uint8Array }[];

const layout = new Layout('default', 4096);
const rowsPerBlock = 16;
const maxAttempts = 40;

/** Repeats a call that faults can make fail. @throws BrokenHistory if it never succeeds */
export async function retry<Result>(world: World, what: string, call: () => Promise<Result>): Promise<Result> {
  for (let attempt = 1; ; attempt += 1) {
    world.countOperations();
    try {
      return await call();
    } catch (error) {
      if (error instanceof BrokenHistory) throw error;
      if (attempt === maxAttempts) throw new BrokenHistory(`violated: ${what} never succeeds: ${String(error)}`);
      world.note(`${what} fails: ${String(error)}`);
      await world.clock.sleep(500);
    }
  }
}

/** The operator's commands that work on a store's rows in TiKV. */
export class Restorers {
  readonly #world: World;
  readonly #cluster: EmbeddedCluster;
  readonly #client: TikvClient;
  readonly #options: ScenarioOptions;
  readonly #random: Random;

  constructor(world: World, cluster: EmbeddedCluster, client: TikvClient, options: ScenarioOptions) {
    this.#world = world;
    this.#cluster = cluster;
    this.#client = client;
    this.#options = options;
    this.#random = world.random.fork('restorers');
  }

  /** Returns whether the store is complete. It deletes rows that a crashed front end wrote after `deleteStore`. */
  isComplete(): Promise<boolean> {
    const deps = { tikv: this.#client.txn, layout, random: this.#random, logger: silentLogger };
    return retry(this.#world, 'a look at the store', async () => {
      try {
        return (await readOwnership(deps)) !== undefined;
      } catch (error) {
        if (!(error instanceof EtcdStoreError)) throw error;
        if (error.code === 'not-a-store') await this.deleteStore();
        return false;
      }
    });
  }

  async deleteStore(): Promise<void> {
    await retry(this.#world, 'the deletion of the store', () =>
      this.#client.runTransaction(async (txn) => {
        for (const { key } of await txn.scan({ prefix: layout.prefix }, { keyOnly: true })) txn.delete(key);
      }),
    );
  }

  async dump(): Promise<{ readonly rows: DumpedRows; readonly revision: number }> {
    const rows = await retry(this.#world, 'a dump', async () => {
      using snapshot = await this.#client.snapshot();
      return await snapshot.scan({ prefix: layout.prefix });
    });
    return { rows, revision: decodeHead(rows[0]!.value).revision };
  }

  /** Writes rows in key order, a block per transaction, as a `tikv restore` does that is interrupted and resumed. */
  async restoreDump(rows: DumpedRows): Promise<void> {
    for (let start = 0; start < rows.length; start += rowsPerBlock) {
      await this.#world.clock.sleep(this.#random.below(start === rowsPerBlock ? 8000 : 500));
      await retry(this.#world, 'a block of a dump', () =>
        this.#client.runTransaction(async (txn) => {
          for (const { key, value } of rows.slice(start, start + rowsPerBlock)) txn.put(key, value);
        }),
      );
    }
  }

  /**
   * Runs a snapshot restore on a machine, and returns whether it reported success. With `hasFault`, the process is
   * killed or stalls in one of its transactions.
   */
  async restoreSnapshot(name: string, pairs: SnapshotPairs, bump: number, hasFault: boolean): Promise<boolean> {
    const [world, random] = [this.#world, this.#random];
    const { bug = '', totals } = this.#options;
    const { clock, network, random: own } = world.start(name);
    // The transactions check the target, claim it, clear it, write the keys, write the log, and finish.
    const faultAt = hasFault ? 2 + random.below(5) : 0;
    let onKilled!: (isRestored: false) => void;
    const killed = new Promise<false>((resolve) => (onKilled = resolve));
    const strike = async (): Promise<void> => {
      const fault = random.below(3) === 0 ? 'stall-restore' : 'kill-restore';
      world.note(`${name} meets ${fault} in transaction ${faultAt}`);
      world.countFaults();
      totals?.countFault(fault);
      if (fault === 'stall-restore') await clock.sleep(random.below(5000));
      else clock.setTimer(random.below(30), () => onKilled(false));
    };
    const restore = async (): Promise<boolean> => {
      const cluster = { pd: this.#cluster.pdEndpoints, apiVersion: 'v1' } as const;
      const { txn } = await createTikvClient(cluster, { clock, random: own, transport: network });
      let count = 0;
      const faulty: TikvAccess = {
        snapshot: (options) => txn.snapshot(options),
        async begin(options) {
          const begun = await txn.begin(options);
          if (++count === faultAt) await strike();
          return begun;
        },
      };
      const tikv = restoreBugs[bug]?.(faulty) ?? faulty;
      const openScratchFile = (): never => {
        throw new Error('a snapshot of this size is sorted in memory');
      };
      await restoreStore({ tikv, layout, random: own, openScratchFile }, pairs, { bump, maxCommandBytes: 2 ** 26 });
      return true;
    };
    const isRestored = await Promise.race([restore(), killed]).catch((error: unknown) => {
      world.note(`${name} fails: ${String(error)}`);
      if (String(error).includes('another restore')) totals?.countFault('overtake-restore');
      return false;
    });
    await world.crash(name, 'process');
    return isRestored;
  }
}
