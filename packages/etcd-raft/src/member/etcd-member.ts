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
import { requestOverheadBytes, resolveServiceOptions } from '../server/server-options.js';
import type { EtcdServiceOptions } from '../server/server-options.js';
import type { SignedTokens } from '../server/signed-tokens.js';
import { EtcdStore } from '../store/etcd-store.js';
import type { StoreResult } from '../store/etcd-store.js';
import { keyApi } from '../gateway/key-api.js';
import { clientHttp, withHostCheck, withMetrics } from './client-http.js';
import { CallMetrics } from './call-metrics.js';
import type { CallTimes } from './call-metrics.js';
import { CorruptionCheck, hashHandlers } from './corruption-check.js';
import type { CorruptionChecks } from './corruption-check.js';
import { HealthMetrics } from './health-metrics.js';
import { withMaintenanceMetrics } from './maintenance-metrics.js';
import { withMemberList } from './members-endpoint.js';
import { MemberMetrics } from './member-metrics.js';
import { startAutoCompaction } from './auto-compaction.js';
import type { Retention } from './auto-compaction.js';
import { healthEndpoints } from './health-endpoints.js';
import { openToAll } from './web-access.js';
import type { WebAccess } from './web-access.js';

/** The options of one member: its cluster, its addresses and its limits. */
export interface EtcdMemberOptions {
  /** The member's name, and the cluster that it forms or joins on its first start. */
  readonly initialCluster: InitialCluster;
  /** The `host:port` addresses on which to serve the other members. */
  readonly peerAddresses: readonly string[];
  /** The `host:port` addresses on which to serve clients. Port 0 selects a free port. */
  readonly clientAddresses: readonly string[];
  /** Addresses that serve only HTTP: the JSON gateway, and the health and metrics endpoints. */
  readonly httpAddresses?: readonly string[] | undefined;
  /** Addresses that serve only the health and metrics endpoints. */
  readonly statusAddresses?: readonly string[] | undefined;
  /** Addresses that serve the HTTP key-value API. */
  readonly keyAddresses?: readonly string[] | undefined;
  /** The client URLs to advertise. @default the addresses on which the member listens */
  readonly clientUrls?: readonly string[] | undefined;
  /** The scheme of the default `clientUrls`. @default 'http' */
  readonly clientScheme?: 'http' | 'https' | undefined;
  /** When members compare hashes of their data. @default never */
  readonly corruptionChecks?: CorruptionChecks | undefined;
  /** Logging of slow calls, and latency metrics. @default neither */
  readonly callTimes?: CallTimes | undefined;
  /** The CORS origins and `Host` headers to accept. @default all */
  readonly access?: WebAccess | undefined;
  /** Serves the JSON gateway under `/v3/`. @default true */
  readonly hasGateway?: boolean | undefined;
  /** The maximum number of concurrent calls on one client connection. */
  readonly maxConcurrentStreams?: number | undefined;
  /** Enables automatic compaction. @default no automatic compaction */
  readonly retention?: Retention | undefined;
  /** The options of the Raft node. Its name is always that of `initialCluster`. */
  readonly node?: Partial<RaftNodeOptions> | undefined;
  /** The limits of the gRPC services. */
  readonly services?: EtcdServiceOptions | undefined;
}

/** Hooks that wrap the parts of a member. Tests use them to seed bugs. */
export interface EtcdMemberSeams {
  /** Returns the state machine to replicate. @default the store */
  readonly stateMachine?: ((store: EtcdStore) => StateMachine<StoreResult>) | undefined;
  /** Returns the replicator that the services use. @default the node */
  readonly replicator?: ((node: Replicator<StoreResult>) => Replicator<StoreResult>) | undefined;
}

/** The resources that a member uses. */
export interface EtcdMemberDeps {
  /** The data directory. */
  readonly disk: Disk;
  /** A separate directory for the write-ahead log. @default `disk` */
  readonly logDisk?: Disk | undefined;
  /** The store's engine, opened with `engineFamilies`. The member closes it. @default a memory engine */
  readonly engine?: OrderedEngine | undefined;
  /** Connects to the other members, and accepts their connections. */
  readonly peers: { readonly transport: Transport; readonly listener: Listener };
  /** Accepts client connections. */
  readonly clients: Listener;
  /** Drives heartbeats, deadlines and leases. */
  readonly clock: Clock;
  /** Randomizes election timeouts, IDs and tokens. */
  readonly random: Random;
  /** Receives the member's log lines. */
  readonly logger: Logger;
  /** Signs and verifies auth tokens, such as JWTs. @default simple tokens, which members keep in memory */
  readonly signedTokens?: SignedTokens | undefined;
  /** Discovers the members of a new cluster on the first start. @default the members of `initialCluster` */
  readonly discover?: ((own: InitialCluster) => Promise<InitialCluster>) | undefined;
  /** Resolves host names, to match peer URLs that are spelled differently. @default hosts are compared by name */
  readonly addressOf?: AddressOf | undefined;
  /** The registry that `/metrics` serves. The member adds its metrics to it. @default an empty registry */
  readonly metrics?: Registry | undefined;
  /** Hooks for tests. */
  readonly seams?: EtcdMemberSeams | undefined;
}

/** An etcd member in this process: the store, the Raft node that replicates it, and its listeners. */
export class EtcdMember {
  /** The Raft node. */
  readonly node: RaftNode<StoreResult>;
  /** The replicated state machine. */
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
      services: this.#services.stats,
      clock,
      quotaBytes: resolveServiceOptions(options.services ?? {}).quotaBytes,
    });
  }

  /**
   * Reads the member's data, opens its ports and starts replicating. It serves clients once `join` has resolved.
   * @throws ConfigError, StorageError, InitialClusterError, or the error of opening a port
   */
  static async open(options: EtcdMemberOptions, deps: EtcdMemberDeps): Promise<EtcdMember> {
    const { addressOf, clock, discover, disk, engine, logDisk, logger, peers, random, seams } = deps;
    const { initialCluster } = options;
    const { transport } = peers;
    // Validate the options before anything is opened.
    resolveServiceOptions(options.services ?? {});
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

  /** The `host:port` addresses on which clients are served. */
  get endpoints(): readonly string[] {
    return this.#endpoints;
  }

  /** The `host:port` addresses of the HTTP key-value API. */
  get keyEndpoints(): readonly string[] {
    return this.#keyEndpoints;
  }

  /**
   * Resolves when the member has published its URLs, has applied all earlier writes, and serves clients.
   * @throws CorruptionError if `corruptionChecks.atStart` is set and the member's data differs from the others'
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
   * Shuts down gracefully. It sends clients to the other members, transfers leadership, completes the calls in flight,
   * and stops. If those calls cannot complete, it waits for their timeout. Idempotent.
   */
  async close(): Promise<void> {
    const drained = Promise.all(this.#clientServers.map((server) => server.close({ graceMs: this.node.maxCallMs })));
    await this.node.handOver();
    this.#services.endWaits();
    await drained;
    this.#isReady = false;
    await this.node.close();
    await this.#closeParts();
    await this.store.close();
  }

  /** Stops immediately, as if the process had crashed. */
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
    const health = healthEndpoints({
      metrics: new HealthMetrics(this.#registry),
      store: this.store,
      replicator: this.node,
      isReady: () => this.#isReady,
    });
    const http = withMetrics(health, this.#registry);
    const { peerHandlers, status } = this.node;
    const { unary } = hashHandlers(this.store, status.memberId);
    const forPeers = {
      ...peerHandlers,
      unary: { ...peerHandlers.unary, ...unary },
      http: withMemberList(http, this.node),
    };
    for (const address of peerAddresses) {
      this.#peerServers.push(await peers.listener.listen(forPeers, { address }));
    }
    for (const address of statusAddresses) this.#clientServers.push(await clients.listen({ http }, { address }));
    const { clock, logger } = this.#deps;
    const calls = new CallMetrics({ registry: this.#registry, clock, logger, times: this.#options.callTimes });
    const measured = withMaintenanceMetrics(
      rejectUntilReady(this.#services.handlers, () => this.#isReady),
      clock,
      this.#registry,
    );
    const services = calls.counted(measured);
    const hasCertificateUsers = (): boolean =>
      this.#options.services?.certificateUsers === true && this.store.state.auth.enabled;
    const { access = openToAll, hasGateway = true } = this.#options;
    const gateway = hasGateway ? services : undefined;
    const { maxRequestBytes, maxTxnOps } = resolveServiceOptions(this.#options.services ?? {});
    const maxReceiveBytes = Math.min(maxRequestBytes + requestOverheadBytes, 2 ** 31 - 1);
    // Base64 adds a third, and JSON may contain whitespace. Parsing blocks the event loop, so the size is bounded.
    const maxBodyBytes = Math.min(2 * maxReceiveBytes, 2 ** 31 - 1);
    const limits = { maxHttpBodyBytes: maxBodyBytes };
    const requests = { clock, maxReceiveBytes, maxBodyBytes };
    const overHttp = clientHttp({ fallback: http, services: gateway, hasCertificateUsers, access, ...requests });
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
    const keyHandler = withHostCheck(keys, access);
    for (const address of keyAddresses) {
      const server = await clients.listen({ http: keyHandler }, { ...limits, address });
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

/** Rejects calls until the member is ready. Before that, its state may be as old as its last snapshot. */
function rejectUntilReady({ unary, stream }: Handlers, isReady: () => boolean): Handlers {
  const notReady = (): never => {
    throw new StatusError(StatusCode.UNAVAILABLE, 'etcdserver: not capable');
  };
  const gatedUnary = Object.entries(unary ?? {}).map(([path, handler]): [string, UnaryHandler] => [
    path,
    (request, call) => (isReady() ? handler(request, call) : notReady()),
  ]);
  const gatedStream = Object.entries(stream ?? {}).map(([path, handler]): [string, StreamHandler] => [
    path,
    (one, call) => (isReady() ? handler(one, call) : notReady()),
  ]);
  return { unary: Object.fromEntries(gatedUnary), stream: Object.fromEntries(gatedStream) };
}
