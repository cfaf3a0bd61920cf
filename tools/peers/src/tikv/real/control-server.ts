import { once } from 'node:events';
import { createServer } from 'node:http';
import type { IncomingMessage, Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { json } from 'node:stream/consumers';
import type { ApiVersion } from '../peers.js';
import { RealCluster } from './real-cluster.js';

/** Maximum number of idle clusters that are kept for later tests. Each costs memory and some CPU. */
const maxIdleClusters = 3;

interface ClusterKind {
  readonly data: 'raw' | 'txn';
  readonly apiVersion: ApiVersion;
  readonly stores: number;
}

interface LeaseRequest {
  readonly lease: number;
  readonly storeId: number;
  readonly regionId: number;
  readonly targetId: number;
}

interface PooledCluster {
  /** Identifies the kind of cluster. Tests that request the same kind can reuse the cluster. */
  readonly key: string;
  readonly cluster: RealCluster;
}

/**
 * Lends real clusters to tests in another process, over HTTP on loopback. Its client is
 * `e2e/tikv/real-cluster/cluster-under-test.ts`. A cluster serves one test at a time and is healed between tests.
 */
export class ControlServer {
  readonly #binaries: string;
  readonly #server: Server;
  /** Least recently used first. */
  readonly #idle: PooledCluster[] = [];
  readonly #leases = new Map<number, PooledCluster>();
  readonly #inFlight = new Set<Promise<unknown>>();
  #lastLease = 0;

  private constructor(binaries: string) {
    this.#binaries = binaries;
    this.#server = createServer((request, response) => {
      const handled = this.#handle(request)
        .then(
          (result) => response.end(JSON.stringify(result)),
          (error: unknown) => response.writeHead(500).end(String(error)),
        )
        .finally(() => this.#inFlight.delete(handled));
      this.#inFlight.add(handled);
    });
    // A test can run for minutes between two requests. An idle timeout could close the connection just as the second
    // request is sent.
    this.#server.keepAliveTimeout = 0;
  }

  static async start(binaries: string): Promise<ControlServer> {
    const control = new ControlServer(binaries);
    await once(control.#server.listen(0, '127.0.0.1'), 'listening');
    return control;
  }

  get url(): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  async close(): Promise<void> {
    this.#server.close().closeAllConnections();
    await Promise.all(this.#inFlight);
    await Promise.all([...this.#idle, ...this.#leases.values()].map(({ cluster }) => cluster.stop()));
  }

  async #handle(request: IncomingMessage): Promise<object> {
    const body = await json(request);
    if (request.url === '/borrow') return this.#borrow(body as ClusterKind);
    const { lease, storeId, regionId, targetId } = body as LeaseRequest;
    const pooled = this.#leases.get(lease);
    if (pooled === undefined) throw new Error(`lease ${lease} does not exist`);
    const { cluster } = pooled;
    if (request.url === '/release') await this.#release(lease, pooled);
    else if (request.url === '/stop-store') await cluster.killStore(storeId);
    else if (request.url === '/start-store') await cluster.startStore(storeId);
    else if (request.url === '/pause-store') cluster.pauseStore(storeId);
    else if (request.url === '/resume-store') cluster.resumeStore(storeId);
    else if (request.url === '/transfer-leader') await cluster.transferLeader(regionId, storeId);
    else if (request.url === '/merge') await cluster.merge(regionId, targetId);
    else throw new Error(`unknown action ${request.url}`);
    return {};
  }

  async #borrow({ data, apiVersion, stores }: ClusterKind): Promise<object> {
    const key = [apiVersion, apiVersion === 'v2' ? 'any' : data, stores].join();
    const index = this.#idle.findIndex((pooled) => pooled.key === key);
    const cluster =
      (index < 0 ? undefined : this.#idle.splice(index, 1)[0]?.cluster) ??
      (await RealCluster.start(this.#binaries, apiVersion, stores));
    this.#lastLease += 1;
    this.#leases.set(this.#lastLease, { key, cluster });
    return { lease: this.#lastLease, pd: cluster.pd, storeIds: cluster.storeIds };
  }

  /** Throws if a server has crashed, which fails the test that held the lease. */
  async #release(lease: number, pooled: PooledCluster): Promise<void> {
    this.#leases.delete(lease);
    try {
      await pooled.cluster.heal();
    } catch (error) {
      await pooled.cluster.stop();
      throw error;
    }
    this.#idle.push(pooled);
    if (this.#idle.length > maxIdleClusters) await this.#idle.shift()?.cluster.stop();
  }
}
