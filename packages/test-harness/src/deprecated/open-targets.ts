// The public functions that open targets. Each wraps the current function, accepts deprecated arguments, and adds the
// members of `DemoTarget` to its result.
import type { EmbeddedCluster } from '@tikv-client/embedded-tikv';
import { SeededRandom } from '@tikv-client/runtime';
import type { Random } from '@tikv-client/runtime';
import type { KeyMode } from '@tikv-client/workloads';
import type { ClusterAddress, openClient } from '../target/tikv/client-target.js';
import { openClusterTarget as openCurrentClusterTarget } from '../target/tikv/cluster-target.js';
import { startEmbeddedTarget } from '../target/tikv/embedded-target.js';
import type { EmbeddedTargetDeps, EmbeddedTargetOptions } from '../target/tikv/embedded-target.js';
import type { DemoTarget } from './demo-target.js';
import { completeClient } from './minimal-client.js';
import type { MinimalClient } from './minimal-client.js';

type OpenArgs = Parameters<typeof openClient>;

/**
 * Opens a real cluster as a target. It uses one random prefix in each of `modes`, injects no faults, and deletes its
 * keys on `close`. `timeoutMs` bounds connecting and each call of the clean-up.
 */
export async function openClusterTarget(
  address: ClusterAddress & { readonly timeoutMs: number } & (
      | { readonly modes: readonly KeyMode[] }
      | {
          /** @deprecated Use `modes`. */
          readonly mode: KeyMode | 'both';
        }
    ),
  connect?: (address: ClusterAddress, options: OpenArgs[1], deps?: OpenArgs[2]) => Promise<MinimalClient>,
  random?: Random,
): Promise<DemoTarget> {
  const modes: readonly KeyMode[] =
    'modes' in address ? address.modes : address.mode === 'both' ? ['raw', 'txn'] : [address.mode];
  const open: typeof openClient | undefined = connect && (async (...args) => completeClient(await connect(...args)));
  return { ...(await openCurrentClusterTarget({ ...address, modes }, open, random)), stores: 0 };
}

/**
 * Starts a cluster in this process and opens it as a target that can inject faults.
 * @example
 * ```ts
 * const target = await openEmbeddedTarget({ apiVersion: 2, stores: 3, regions: 4 });
 * console.log(target.faults?.names);
 * await target.close();
 * ```
 */
export async function openEmbeddedTarget(
  options: EmbeddedTargetOptions & {
    /** @deprecated Only seeds `perform`. `Target.faults.draw` takes a random source. */
    readonly seed?: number | undefined;
  },
  deps?: EmbeddedTargetDeps,
): Promise<DemoTarget> {
  const { cluster, target } = await startEmbeddedTarget(options, deps);
  const random = new SeededRandom(options.seed ?? 1).fork('embedded');
  const stopped = new Set<bigint>();
  return {
    ...target,
    stores: options.stores,
    prepare: async (mode, prefix) => target.split?.(mode, splitKeysBelow(prefix)),
    async perform(action, mode, key) {
      switch (action.fault) {
        case 'split':
        case 'transfer-leader':
          await target.faults?.draw(action.fault, random, mode, [key]).perform();
          return;
        case 'kill-store':
          stopped.add(storeIdAt(cluster, action.store));
          return cluster.stopStore(storeIdAt(cluster, action.store));
        case 'start-store':
          await cluster.startStore(storeIdAt(cluster, action.store));
          stopped.delete(storeIdAt(cluster, action.store));
          return;
        case 'pd-leaderless':
        case 'pd-leader':
          cluster.setPdLeaderless(action.fault === 'pd-leaderless');
      }
    },
    async heal() {
      cluster.setPdLeaderless(false);
      for (const id of stopped) await cluster.startStore(id);
      stopped.clear();
    },
  };
}

function storeIdAt(cluster: EmbeddedCluster, index: number): bigint {
  const store = cluster.stores[index];
  if (store === undefined) throw new RangeError(`there is no store ${index + 1}`);
  return store.id;
}

/** The start keys of four regions, for a bank's accounts and transfers or for YCSB records. */
function splitKeysBelow(prefix: Uint8Array): Uint8Array[] {
  const isBank = Buffer.from(prefix).toString('latin1').endsWith('bank/');
  const suffixes = isBank ? ['', 'account/00050', 'account/00100', 'transfer'] : ['', 'user2', 'user4', 'user6'];
  return suffixes.map((suffix) => Buffer.concat([prefix, Buffer.from(suffix)]));
}
