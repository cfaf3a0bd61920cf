import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePorts } from '@tikv-client/simulator';
import { eventually } from '../../runner/eventually.js';
import type { ServerProcess } from '../../runner/launch.js';
import type { Verdict } from '../../runner/peer-result.js';
import type { CaseCluster } from '../case-cluster.js';
import type { ApiVersion } from '../peers.js';
import { launchRealServer } from './launch-real-server.js';
import { PdApi } from './pd-api.js';
import { pdConfig, storeConfig } from './server-config.js';
import type { ClusterSetup } from './server-config.js';
import { callServer } from './server-http.js';

interface Store {
  readonly address: string;
  readonly statusAddress: string;
  readonly process: ServerProcess;
}

/** A replica, as its store's status port reports it. */
interface PeerState {
  readonly raft_status: { readonly soft_state: { raft_state: string }; readonly hard_state: { term: number } };
  readonly raft_apply: { readonly commit_term: number };
}

/** One `pd-server` and some `tikv-server` processes on loopback, with their data in a temporary folder. */
export class RealCluster implements CaseCluster {
  readonly pd: readonly string[];
  readonly #api: ApiVersion;
  readonly #setup: ClusterSetup;
  readonly #folder = mkdtempSync(join(tmpdir(), 'peers-real-tikv-'));
  readonly #pdApi: PdApi;
  readonly #processes: ServerProcess[] = [];
  readonly #stores: Store[] = [];
  readonly #storesById = new Map<number, Store>();
  #crash: string | undefined;

  private constructor(api: ApiVersion, pd: string, setup: ClusterSetup) {
    this.pd = [pd];
    this.#api = api;
    this.#setup = setup;
    this.#pdApi = new PdApi(pd, setup.tls);
  }

  /** Resolves when every region has a leader and a replica on every store. `binaries` is the servers' folder. */
  static async start(
    binaries: string,
    api: ApiVersion,
    storeCount: number,
    setup: ClusterSetup = {},
  ): Promise<RealCluster> {
    const addresses = (await freePorts(2 + 2 * storeCount)).map((port) => `127.0.0.1:${port}`);
    const cluster = new RealCluster(api, addresses[0]!, setup);
    try {
      await cluster.#boot(binaries, storeCount, addresses);
      return cluster;
    } catch (error) {
      await cluster.stop();
      throw error;
    }
  }

  /** In the order of `storeFolders`. */
  get storeIds(): number[] {
    const indexOf = (id: number): number => this.#stores.indexOf(this.#store(id));
    return [...this.#storesById.keys()].toSorted((a, b) => indexOf(a) - indexOf(b));
  }

  /** Describes the first server that exited by itself, if there is one. */
  get crash(): string | undefined {
    return this.#crash;
  }

  async split(key: Uint8Array): Promise<void> {
    await this.#until('the region splits', () => this.#pdApi.trySplit(key));
    // TiKV reports a leader of the new region before its election, and some cases send requests without retries.
    await this.#until('the new region has a leader', async () => {
      const region = await this.#pdApi.regionEndingAt(key);
      if (region?.leader?.store_id === undefined) return false;
      const target = `${this.#store(region.leader.store_id).statusAddress}/region/${region.id}`;
      const body = await callServer(target, { tls: this.#setup.tls, timeoutMs: 5000 });
      const { raft_status: status, raft_apply: applied } = JSON.parse(body) as PeerState;
      return status.soft_state.raft_state === 'Leader' && applied.commit_term === status.hard_state.term;
    });
  }

  merge(sourceId: number, targetId: number): Promise<void> {
    return this.#until(`region ${sourceId} is merged`, () => this.#pdApi.tryMerge(sourceId, targetId));
  }

  async moveLeader(key: Uint8Array): Promise<void> {
    await this.#untilReplicated();
    const { id, leader } = await this.#pdApi.regionOf(key);
    const target = this.storeIds.find((storeId) => storeId !== leader?.store_id);
    if (target === undefined) throw new Error('no store to transfer the leader to');
    await this.transferLeader(id, target);
  }

  transferLeader(regionId: number, storeId: number): Promise<void> {
    return this.#until(`store ${storeId} leads region ${regionId}`, () => {
      return this.#pdApi.tryTransferLeader(regionId, storeId);
    });
  }

  async transferAllLeaders(storeId: number): Promise<void> {
    for (const { id } of await this.#pdApi.regions()) await this.transferLeader(id, storeId);
  }

  killStore(id: number): Promise<void> {
    return this.#store(id).process.kill();
  }

  async startStore(id: number): Promise<void> {
    const store = this.#store(id);
    store.process.start();
    await this.#untilServing(store);
  }

  pauseStore(id: number): void {
    this.#store(id).process.pause();
  }

  resumeStore(id: number): void {
    this.#store(id).process.resume();
  }

  /** Resumes and restarts all stores, and waits until their replicas have caught up. */
  async heal(): Promise<void> {
    for (const id of this.storeIds) this.resumeStore(id);
    await Promise.all(this.storeIds.map((id) => this.startStore(id)));
    await this.#untilReplicated();
  }

  finalVerdict(): Verdict {
    const id = `${this.#api}: no server crashes`;
    return this.crash === undefined ? { id, outcome: 'passed' } : { id, outcome: 'failed', detail: this.crash };
  }

  /** Kills the servers and removes their folder. After a crash the folder is kept for its logs. */
  async stop(): Promise<void> {
    await Promise.all(this.#processes.map((server) => server.kill()));
    if (this.crash === undefined) rmSync(this.#folder, { recursive: true, force: true });
    else process.stderr.write(`a server crashed; its logs and data are in ${this.#folder}\n`);
  }

  async #boot(binaries: string, storeCount: number, [pd, peer, ...others]: readonly string[]): Promise<void> {
    const start = (program: string, base: string, config: string, flags: readonly string[]): ServerProcess => {
      const onCrash = (crash: string): void => void (this.#crash ??= crash);
      const server = launchRealServer([join(binaries, program), ...flags], base, config, onCrash);
      this.#processes.push(server);
      return server;
    };
    const scheme = this.#setup.tls === undefined ? 'http' : 'https';
    const urls = [`--client-urls=${scheme}://${pd}`, `--peer-urls=${scheme}://${peer}`];
    start('pd-server', join(this.#folder, 'pd'), pdConfig(storeCount, this.#setup), ['--name=pd', ...urls]);
    await this.#until('PD has a leader', () => this.#pdApi.hasLeader());
    for (let index = 0; index < storeCount; index += 1) {
      const [address = '', statusAddress = ''] = others.slice(2 * index);
      const flags = [`--pd-endpoints=${pd}`, `--addr=${address}`, `--status-addr=${statusAddress}`];
      const base = join(this.#setup.storeFolders?.[index] ?? this.#folder, `store-${index}`);
      const process = start('tikv-server', base, storeConfig(this.#api, this.#setup), flags);
      this.#stores.push({ address, statusAddress, process });
    }
    await Promise.all(this.#stores.map((store) => this.#untilServing(store)));
    await this.#until('all stores are up', async () => {
      for (const { id, address, state_name: state } of await this.#pdApi.stores()) {
        const store = this.#stores.find((candidate) => candidate.address === address);
        if (store !== undefined && state === 'Up') this.#storesById.set(id, store);
      }
      return this.#storesById.size === this.#stores.length;
    });
    await this.#pdApi.liftStoreLimit();
    await this.#untilReplicated();
  }

  #untilServing({ address, statusAddress }: Store): Promise<void> {
    return this.#until(`the store at ${address} is serving`, async () => {
      await callServer(`${statusAddress}/status`, { tls: this.#setup.tls, timeoutMs: 5000 });
      return true;
    });
  }

  #untilReplicated(): Promise<void> {
    return this.#until('every region has a leader and all its replicas', async () => {
      const regions = await this.#pdApi.regions();
      const complete = regions.filter(({ leader, peers, pending_peers: pending = [] }) => {
        const voters = peers.filter(({ role_name: role }) => role === 'Voter');
        return leader?.store_id !== undefined && voters.length === this.#stores.length && pending.length === 0;
      });
      return regions.length > 0 && complete.length === regions.length;
    });
  }

  /** Waits for a condition, but fails as soon as a server crashes. */
  async #until(what: string, holds: () => Promise<boolean>): Promise<void> {
    await eventually(what, async () => this.crash !== undefined || (await holds()));
    if (this.crash !== undefined) throw new Error(this.crash);
  }

  #store(id: number): Store {
    const store = this.#storesById.get(id);
    if (store === undefined) throw new Error(`the cluster has no store ${id}`);
    return store;
  }
}
