import { chmodSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Cluster } from '../../tikv/cluster.js';
import type { Deployment } from './deploy-files.js';
import { LocalCluster } from './local-cluster.js';
import type { Program } from './local-cluster.js';

/** The temporary folder and the processes of one job. */
export class Scratch {
  readonly folder = mkdtempSync(join(tmpdir(), 'peers-deploy-'));
  readonly #clusters: LocalCluster[] = [];
  readonly #tikvs: Cluster[] = [];

  constructor() {
    // Servers may run as another user.
    chmodSync(this.folder, 0o755);
  }

  /** Starts an embedded TiKV cluster, and returns its value for `--pd`. */
  async startTikv(): Promise<string> {
    const tikv = await Cluster.start(['--stores', '1']);
    this.#tikvs.push(tikv);
    return tikv.pd.join();
  }

  /** Prepares a cluster without starting it. */
  async prepare(deployment: Deployment, program?: Program): Promise<LocalCluster> {
    const cluster = await LocalCluster.prepare(deployment, join(this.folder, `${this.#clusters.length}`), program);
    this.#clusters.push(cluster);
    return cluster;
  }

  /** Stops all processes and removes the folder. */
  async close(): Promise<void> {
    await Promise.all(this.#clusters.map((cluster) => cluster.stop('SIGKILL')));
    await Promise.all(this.#tikvs.map((tikv) => tikv.stop()));
    rmSync(this.folder, { recursive: true, force: true });
  }
}
