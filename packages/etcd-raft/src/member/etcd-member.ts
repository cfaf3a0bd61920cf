import type { OrderedEngine } from '@tikv-client/engine';
import { openRaftNode } from '@tikv-client/raft-node';
import type { InitialCluster, RaftNode, RaftNodeOptions, Replicator, StateMachine } from '@tikv-client/raft-node';
import { ownPeerUrls, planBootstrap } from '@tikv-client/raft-node/internal';
import type { AddressOf } from '@tikv-client/raft-node/internal';
import type { Clock, Disk, Logger, Random } from '@tikv-client/runtime';
import { StatusCode, StatusError } from '@tikv-client/transport';
import type { Handlers, Listener, Server, StreamHandler, Transport, UnaryHandler } from '@tikv-client/transport';
import { Registry } from 'prom-client';
import { createEtcdServices } from '../server/etcd-services.js';
import type { EtcdServices } from '../server/etcd-services.js';
import { requestOverheadBytes, settleServiceOptions } from '../server/server-options.js';
import type { EtcdServiceOptions } from '../server/server-options.js';
import type { SignedTokens } from '../server/signed-tokens.js';
import { EtcdStore } from '../store/etcd-store.js';
import type { StoreResult } from '../store/etcd-store.js';
import { keyApi } from '../gateway/key-api.js';
import { clientPages, forOwnNames, withMetrics } from './client-pages.js';
import { CallMetrics } from './call-metrics.js';
import type { CallTimes } from './call-metrics.js';
import { CorruptionCheck, hashHandlers } from './corruption-check.js';
import type { CorruptionChecks } from './corruption-check.js';
import { HealthMetrics } from './health-metrics.js';
import { measuredUpkeep } from './upkeep-metrics.js';
import { withMemberList } from './member-list-page.js';
import { MemberMetrics } from './member-metrics.js';
import { startAutoCompaction } from './auto-compaction.js';
import type { Retention } from './auto-compaction.js';
import { statusPages } from './status-pages.js';
import { openToAll } from './web-access.js';
import type { WebAccess } from './web-access.js';

/** One member: how it finds the others, where it listens, and the limits of its parts. */
export interface EtcdMemberOptions {
  readonly initialCluster: InitialCluster;
  /** `host:port` for other members. */
  readonly peerAddresses: readonly string[];
  /** `host:port` for clients; port 0 lets the system choose. */
  readonly clientAddresses: readonly string[];
  /** `host:port` that serve clients over HTTP alone: the JSON gateway, `/health` and the like. */
  readonly httpAddresses?: readonly string[] | undefined;
  /** `host:port` that serve `/health` and the like alone. */
  readonly statusAddresses?: readonly string[] | undefined;
  /** `host:port` that serve keys as pages. */
  readonly keyAddresses?: readonly string[] | undefined;
  /** Where clients are told to find the member. @default where it listens */
  readonly clientUrls?: readonly string[] | undefined;
  /** The scheme of the default `clientUrls`. @default 'http' */
  readonly clientScheme?: 'http' | 'https' | undefined;
  /** When members compare their data. @default never */
  readonly corruptionChecks?: CorruptionChecks | undefined;
  /** What is told of calls that take long, and of how long all do. @default nothing */
  readonly callTimes?: CallTimes | undefined;
  /** Who may ask over HTTP. @default everybody */
  readonly access?: WebAccess | undefined;
  /** `/v3/` serves the JSON gateway. @default true */
  readonly hasGateway?: boolean | undefined;
  readonly maxConcurrentStreams?: number | undefined;
  readonly retention?: Retention | undefined;
  readonly node?: Partial<RaftNodeOptions> | undefined;
  readonly services?: EtcdServiceOptions | undefined;
}

/** Stands between the parts of a member: for tests that order bugs, to see that they are found. */
export interface EtcdMemberSeams {
  /** What is replicated. @default the store */
  readonly stateMachine?: ((store: EtcdStore) => StateMachine<StoreResult>) | undefined;
  /** What services write and read through. @default the node */
  readonly replicator?: ((node: Replicator<StoreResult>) => Replicator<StoreResult>) | undefined;
}

export interface EtcdMemberDeps {
  readonly disk: Disk;
  /** For the log of raft alone. @default `disk` */
  readonly logDisk?: Disk | undefined;
  /** Where the store keeps its keys, with the families of `engineFamilies`. The member closes it. @default a memory engine */
  readonly engine?: OrderedEngine | undefined;
  /** To and from the other members. */
  readonly peers: { readonly transport: Transport; readonly listener: Listener };
  readonly clients: Listener;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  /** @default tokens that members remember */
  readonly signedTokens?: SignedTokens | undefined;
  /** Who the members are, for one that begins in a new cluster. @default those of `initialCluster` */
  readonly discover?: ((own: InitialCluster) => Promise<InitialCluster>) | undefined;
  /** @default hosts are compared by their names where somebody wrote a URL differently */
  readonly addressOf?: AddressOf | undefined;
  /** What is in it is told at `/metrics` too; the member adds its own. @default an empty one */
  readonly metrics?: Registry | undefined;
  readonly seams?: EtcdMemberSeams | undefined;
}

/** An etcd member in this process: the store, the node that replicates it, and its ports. */
export class EtcdMember {
  readonly node: RaftNode<StoreResult>;
  readonly store: EtcdStore;
  readonly #options: EtcdMemberOptions;
  readonly #deps: EtcdMemberDeps;
  readonly #services: EtcdServices;
  readonly #registry: Registry;
  readonly #metrics: MemberMetrics;
  readonly #peerServers: Server[] = [];
  readonly #clientServers: Server[] = [];
  #endpoints: string[] = [];
  #keyEndpoints: string[] = [];
  #isReady = false;
  readonly #joined: Promise<void>;
  #onJoined!: () => void;
  #stopCompaction: (() => void) | undefined;
  readonly #corruption: CorruptionCheck;

  private constructor(store: EtcdStore, node: RaftNode<StoreResult>, options: EtcdMemberOptions, deps: EtcdMemberDeps) {
    const { clock, random, logger, seams, signedTokens } = deps;
    const replicator = seams?.replicator?.(node) ?? node;
    this.#joined = new Promise((resolve) => (this.#onJoined = resolve));
    this.store = store;
    this.node = node;
    this.#options = options;
    this.#deps = deps;
    this.#services = createEtcdServices({ store, replicator, clock, random, logger, signedTokens }, options.services);
    this.#corruption = new CorruptionCheck({ store, replicator: node, transport: deps.peers.transport, clock, logger });
    this.#registry = deps.metrics ?? new Registry();
    this.#metrics = new MemberMetrics({
      registry: this.#registry,
      store,
      replicator,
      node: node.stats,
      services: this.#services.tallies,
      clock,
      quotaBytes: settleServiceOptions(options.services ?? {}).quotaBytes,
    });
  }

  /**
   * Reads the member's data and opens its ports. It takes part from now on, and serves clients once `join` has ended.
   * @throws ConfigError, StorageError, InitialClusterError, or what opening a port fails with
   */
  static async open(options: EtcdMemberOptions, deps: EtcdMemberDeps): Promise<EtcdMember> {
    const { addressOf, clock, discover, disk, engine, logDisk, logger, peers, random, seams } = deps;
    const { initialCluster } = options;
    const { transport } = peers;
    // Refused before anything is opened.
    settleServiceOptions(options.services ?? {});
    const store = await openStore(clock, engine);
    const node = await openRaftNode(
      seams?.stateMachine?.(store) ?? store,
      async () => planBootstrap((await discover?.(initialCluster)) ?? initialCluster, { transport, clock, addressOf }),
      { peerUrls: ownPeerUrls(initialCluster), ...options.node, name: initialCluster.name },
      { disk, logDisk, transport, clock, random, logger },
    ).catch(async (error: unknown) => {
      await store.close();
      throw error;
    });
    const member = new EtcdMember(store, node, options, deps);
    try {
      await member.#listen();
    } catch (error) {
      await member.kill();
      throw error;
    }
    node.start();
    return member;
  }

  /** `host:port` where clients are served. */
  get endpoints(): readonly string[] {
    return this.#endpoints;
  }

  /** `host:port` where keys are pages. */
  get keyEndpoints(): readonly string[] {
    return this.#keyEndpoints;
  }

  /**
   * Resolves when the member is one of its cluster, has all that was written before, and serves clients.
   * @throws CorruptionError when it has something else, if it is to look
   */
  async join(signal?: AbortSignal): Promise<void> {
    const { clientScheme = 'http', retention } = this.#options;
    const { clientUrls = this.#endpoints.map((endpoint) => `${clientScheme}://${endpoint}`) } = this.#options;
    await this.node.publish(clientUrls, signal);
    const { corruptionChecks } = this.#options;
    if (corruptionChecks?.atStart === true) await this.#corruption.beforeServing();
    if (corruptionChecks !== undefined) this.#corruption.start(corruptionChecks);
    this.#isReady = true;
    this.#onJoined();
    if (retention === undefined) return;
    const { clock, logger } = this.#deps;
    this.#stopCompaction = startAutoCompaction(retention, { store: this.store, replicator: this.node, clock, logger });
  }

  /**
   * Sends clients to the other members, hands leadership over, answers what it was asked before, and stops. Idempotent. That takes a
   * moment, and as long as calls wait for an answer where there is none.
   */
  async close(): Promise<void> {
    const answered = Promise.all(this.#clientServers.map((server) => server.close({ graceMs: this.node.maxCallMs })));
    await this.node.handOver();
    this.#services.endWaits();
    await answered;
    this.#isReady = false;
    await this.node.close();
    await this.#closeParts();
    await this.store.close();
  }

  /** Stops at once, as if the process had died. */
  async kill(): Promise<void> {
    this.#isReady = false;
    await Promise.all([this.node.abandon(), this.#closeParts()]);
    await this.store.close();
  }

  async #closeParts(): Promise<void> {
    this.#stopCompaction?.();
    this.#corruption.close();
    this.#services.close();
    this.#metrics.close();
    await Promise.all([...this.#peerServers, ...this.#clientServers].map((server) => server.close()));
  }

  async #listen(): Promise<void> {
    const { clients, peers } = this.#deps;
    const { clientAddresses, maxConcurrentStreams, peerAddresses } = this.#options;
    const { httpAddresses = [], keyAddresses = [], statusAddresses = [] } = this.#options;
    const pages = statusPages({
      metrics: new HealthMetrics(this.#registry),
      store: this.store,
      replicator: this.node,
      isReady: () => this.#isReady,
    });
    const http = withMetrics(pages, this.#registry);
    const { peerHandlers, status } = this.node;
    const { unary } = hashHandlers(this.store, status.memberId);
    const toMembers = {
      ...peerHandlers,
      unary: { ...peerHandlers.unary, ...unary },
      http: withMemberList(http, this.node),
    };
    for (const address of peerAddresses) {
      this.#peerServers.push(await peers.listener.listen(toMembers, { address }));
    }
    for (const address of statusAddresses) this.#clientServers.push(await clients.listen({ http }, { address }));
    const { clock, logger } = this.#deps;
    const calls = new CallMetrics({ registry: this.#registry, clock, logger, times: this.#options.callTimes });
    const upkeep = measuredUpkeep(
      holdBack(this.#services.handlers, () => this.#isReady),
      clock,
      this.#registry,
    );
    const services = calls.counted(upkeep);
    const hasCertificateUsers = (): boolean =>
      this.#options.services?.certificateUsers === true && this.store.state.auth.enabled;
    const { access = openToAll, hasGateway = true } = this.#options;
    const gateway = hasGateway ? services : undefined;
    const { maxRequestBytes, maxTxnOps } = settleServiceOptions(this.#options.services ?? {});
    const maxReceiveBytes = Math.min(maxRequestBytes + requestOverheadBytes, 2 ** 31 - 1);
    // In JSON bytes take a third more, and blanks are nobody's business. Reading one holds up all others.
    const maxBodyBytes = Math.min(2 * maxReceiveBytes, 2 ** 31 - 1);
    const limits = { maxHttpBodyBytes: maxBodyBytes };
    const requests = { clock, maxReceiveBytes, maxBodyBytes };
    const overHttp = clientPages({ pages: http, services: gateway, hasCertificateUsers, access, ...requests });
    for (const address of clientAddresses) {
      const options = { ...limits, address, maxConcurrentStreams, maxReceiveBytes, grpcFrom: this.#joined };
      const server = await clients.listen({ ...services, ...overHttp }, options);
      this.#clientServers.push(server);
      this.#endpoints = [...this.#endpoints, server.address];
    }
    for (const address of httpAddresses) {
      this.#clientServers.push(await clients.listen(overHttp, { ...limits, address }));
    }
    const keys = keyApi({ unary: services.unary ?? {}, addMember: this.#services.addMember, maxTxnOps });
    const pagesOfKeys = forOwnNames(keys, access);
    for (const address of keyAddresses) {
      const server = await clients.listen({ http: pagesOfKeys }, { ...limits, address });
      this.#clientServers.push(server);
      this.#keyEndpoints = [...this.#keyEndpoints, server.address];
    }
  }
}

async function openStore(clock: Clock, engine: OrderedEngine | undefined): Promise<EtcdStore> {
  try {
    return await EtcdStore.open({ clock, engine });
  } catch (error) {
    await engine?.close();
    throw error;
  }
}

/** Handlers that turn calls away until the member may serve: its state is still that of its last snapshot. */
function holdBack({ unary, stream }: Handlers, isReady: () => boolean): Handlers {
  const refuse = (): never => {
    throw new StatusError(StatusCode.UNAVAILABLE, 'etcdserver: not capable');
  };
  const heldUnary = Object.entries(unary ?? {}).map(([path, handler]): [string, UnaryHandler] => [
    path,
    (request, call) => (isReady() ? handler(request, call) : refuse()),
  ]);
  const heldStream = Object.entries(stream ?? {}).map(([path, handler]): [string, StreamHandler] => [
    path,
    (one, call) => (isReady() ? handler(one, call) : refuse()),
  ]);
  return { unary: Object.fromEntries(heldUnary), stream: Object.fromEntries(heldStream) };
}
