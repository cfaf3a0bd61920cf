import type { Verdict } from '../runner/peer-result.js';
import { Cluster } from './cluster.js';
import { apiFlags } from './peers.js';
import type { ApiVersion } from './peers.js';
import { imitatedVersion } from './release-features.js';

/** A cluster of three stores on which the shared cases run. Keys are encoded as region boundaries are. */
export interface CaseCluster {
  readonly pd: readonly string[];
  /** Resolves when PD reports a region that starts at the key. */
  split(key: Uint8Array): Promise<void>;
  /** Transfers leadership of the key's region to another store. */
  moveLeader(key: Uint8Array): Promise<void>;
  /** Reports server-side failures that clients recover from silently. */
  finalVerdict(): Verdict;
  stop(): Promise<void>;
}

interface RegionRow {
  readonly id: number;
  readonly startKey: string;
  readonly endKey: string;
  readonly leaderStoreId?: number;
  readonly storeIds: readonly number[];
}

export async function startEmbeddedCaseCluster(api: ApiVersion): Promise<CaseCluster> {
  const version = imitatedVersion === undefined ? [] : ['--tikv-version', imitatedVersion];
  // The cases set safe points of their own, up to an hour in the past. PD rejects those once its collector has run.
  const keepHistory = ['--gc-life-time-ms', String(24 * 60 * 60 * 1000)];
  const cluster = await Cluster.start([
    '--stores',
    '3',
    '--regions',
    '4',
    ...keepHistory,
    ...apiFlags(api),
    ...version,
  ]);
  return {
    pd: cluster.pd,
    async split(key) {
      await cluster.admin('split', { key: Buffer.from(key).toString('hex') });
    },
    async moveLeader(key) {
      const at = Buffer.from(key).toString('hex');
      const { result } = (await cluster.regions()) as { result: readonly RegionRow[] };
      const region = result.find(({ startKey, endKey }) => startKey <= at && (endKey === '' || at < endKey));
      const store = region?.storeIds.find((id) => id !== region.leaderStoreId);
      if (region === undefined || store === undefined) throw new Error('no store to transfer the leader to');
      await cluster.admin('transfer-leader', { region_id: region.id, store_id: store });
    },
    finalVerdict: () => cluster.disconnections.verdict(`${api}: no client is disconnected`),
    stop: () => cluster.stop(),
  };
}
