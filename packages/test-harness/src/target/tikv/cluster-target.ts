import type { Random } from '@tikv-client/runtime';
import { systemRandom } from '@tikv-client/runtime';
import { confineTo, confineTxnTo } from '@tikv-client/workloads';
import type { KeyMode, OpenedClient, RawTarget, Target, TxnTarget } from '@tikv-client/workloads';
import { persist, randomPrefix } from '@tikv-client/workloads/internal';
import { openClient } from './client-target.js';
import type { ClusterAddress } from './client-target.js';

/**
 * Opens a real TiKV cluster. The target uses a random prefix, which `close` deletes in each mode, and has no faults.
 */
export async function openClusterTarget(
  address: ClusterAddress & {
    readonly modes: readonly KeyMode[];
    /** The timeout of connecting, and of each call of the clean-up. */
    readonly timeoutMs: number;
  },
  connect: typeof openClient = openClient,
  random: Random = systemRandom,
): Promise<Target> {
  const { pd, modes, keyspace, timeoutMs } = address;
  const prefix = randomPrefix(random);
  const opened = await connect(address, { interceptors: [], atomic: false, timeoutMs });
  const where = keyspace === undefined ? '' : `, keyspace ${keyspace}`;
  return {
    description: `cluster at ${pd.join(', ')}${where}, prefix ${Buffer.from(prefix).toString()}`,
    prefix,
    hasSerializable: opened.txn.hasSerializable,
    hasChangeFeed: opened.feed !== undefined,
    connect: async (options): Promise<OpenedClient> => connect(address, options),
    async close() {
      try {
        const removals: Array<Promise<void>> = [];
        if (modes.includes('raw')) removals.push(removeRaw(confineTo(opened.raw, prefix)));
        if (modes.includes('txn')) removals.push(removeTransactional(confineTxnTo(opened.txn, prefix)));
        // A failure in one mode does not stop the other.
        for (const removal of await Promise.allSettled(removals)) {
          if (removal.status === 'rejected') throw removal.reason;
        }
      } finally {
        await opened.close();
      }
    },
  };
}

const all = new Uint8Array(0);

async function removeRaw(mine: RawTarget): Promise<void> {
  await mine.deleteRange(all, all);
  const left = await mine.scan(all, all, 1);
  if (left.length > 0) throw new Error('keys remain under the prefix after it was deleted');
}

/** Deletes with ordinary transactions, which are safe on a cluster in use. The scans resolve leftover locks. */
async function removeTransactional(mine: TxnTarget): Promise<void> {
  const page = 1024;
  for (;;) {
    const pairs = await (await mine.snapshot()).scan(all, all, page);
    if (pairs.length === 0) return;
    await persist(() =>
      mine.runTransaction('optimistic', async (txn) => {
        for (const { key } of pairs) txn.delete(key);
      }),
    );
  }
}
