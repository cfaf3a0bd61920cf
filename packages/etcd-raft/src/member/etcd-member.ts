import type { OrderedEngine } from '@tikv-client/engine';
import { EtcdStore } from '@tikv-client/etcd-server';
import type { EtcdServices, StoreResult } from '@tikv-client/etcd-server';
import {
  ClientPorts,
  MemberMetrics,
  resolveServiceOptions,
  serveBackend,
  startAutoCompaction,
} from '@tikv-client/etcd-server/internal';
import type { ClientPortOptions, Retention, SignedTokens } from '@tikv-client/etcd-server/internal';
import type { InitialCluster, RaftNode, RaftNodeOptions, Replicator, StateMachine } from '@tikv-client/raft-node';
import { loadRaftNode, ownPeerUrls, planBootstrap } from '@tikv-client/raft-node/internal';
import type { AddressOf } from '@tikv-client/raft-node/internal';
import type { Clock, Disk, Logger, Random } from '@tikv-client/runtime';
import type { Listener, Server, Transport } from '@tikv-client/transport';
import { Registry } from 'prom-client';
import { CorruptionCheck, hashHandlers } from './corruption-check.js';
import type { CorruptionChecks } from './corruption-check.js';
import { withMemberList } from './members-endpoint.js';
import { addNodeMetrics } from './node-metrics.js';
import { RaftBackend } from './raft-backend.js';

/** The options of one member: its cluster, its addresses and its limits. */
export interface EtcdMemberOptions extends ClientPortOptions {
  /** The member's name, and the cluster that it forms or joins on its first start. */
  readonly initialCluster: InitialCluster;
  /** The `host:port` addresses on which to serve the other members. */
  readonly peerAddresses: readonly string[];
  /** When members compare hashes of their data. @default never */
  readonly corruptionChecks?: CorruptionChecks | undefined;
  /** The heap in bytes that data may take while it is loaded. More data fails the member. @default Infinity */
  readonly maxHeapBytes?: number | undefined;
  /** Enables automatic compaction. @default no automatic compaction */
  readonly retention?: Retention | undefined;
  /** The options of the Raft node. Its name is always that of `initialCluster`. */
  readonly node?: Partial<RaftNodeOptions> | undefined;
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
  /**
   * Opens the engine in place of `engine`, once the member has locked and verified its other files. Before it changes
   * a file, it can pass the store's applied index to `check`, which throws if the member cannot continue from there.
   */
  readonly openEngine?: ((check: (appliedIndex: bigint) => void) => Promise<OrderedEngine>) | undefined;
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
  /** The backend on the Raft node without the test hooks in `seams`, for the health checks and automatic compaction. */
  readonly #backend: RaftBackend;
  readonly #services: EtcdServices;
  readonly #metrics: MemberMetrics;
  readonly #peerServers: Server[] = [];
  readonly #ports: ClientPorts;
  #stopCompaction: (() => void) | undefined;
  readonly #corruption: CorruptionCheck;

  private constructor(store: EtcdStore, node: RaftNode<StoreResult>, options: EtcdMemberOptions, deps: EtcdMemberDeps) {
    const { clock, random, logger, seams, signedTokens } = deps;
    const served = new RaftBackend(store, seams?.replicator?.(node) ?? node);
    this.#backend = new RaftBackend(store, node);
    this.store = store;
    this.node = node;
    this.#options = options;
    this.#deps = deps;
    this.#services = serveBackend(served, { clock, random, logger, signedTokens }, options.services ?? {});
    this.#corruption = new CorruptionCheck({ store, replicator: node, transport: deps.peers.transport, clock, logger });
    const registry = deps.metrics ?? new Registry();
    this.#metrics = new MemberMetrics({
      registry,
      backend: served,
      services: this.#services.stats,
      clock,
      quotaBytes: resolveServiceOptions(options.services ?? {}).quotaBytes,
    });
    addNodeMetrics(registry, node.stats);
    const parts = { services: this.#services, backend: this.#backend, listener: deps.clients, registry };
    this.#ports = new ClientPorts(options, { ...parts, clock, logger });
  }

  /**
   * Reads the member's data, opens its ports and starts replicating. It serves clients once `join` has resolved.
   * @throws ConfigError, StorageError, InitialClusterError, or the error of opening a port
   */
  static async open(options: EtcdMemberOptions, deps: EtcdMemberDeps): Promise<EtcdMember> {
    const { addressOf, clock, discover, disk, logDisk, logger, peers, random, seams } = deps;
    const { initialCluster, maxHeapBytes } = options;
    const { transport } = peers;
    // Validate the options before anything is opened.
    resolveServiceOptions(options.services ?? {});
    // The comparison of compaction hashes finds a bad disk only if those hashes come from the disk.
    const rereadOnCompaction = (options.corruptionChecks?.compactionsEveryMs ?? 0) > 0;
    let { engine } = deps;
    let store: EtcdStore | undefined;
    const node = await loadRaftNode(
      async (check) => {
        engine ??= await deps.openEngine?.(check);
        store = await EtcdStore.open({ clock, engine, logger, maxHeapBytes, rereadOnCompaction });
        return seams?.stateMachine?.(store) ?? store;
      },
      async () => planBootstrap((await discover?.(initialCluster)) ?? initialCluster, { transport, clock, addressOf }),
      { peerUrls: ownPeerUrls(initialCluster), ...options.node, name: initialCluster.name },
      { disk, logDisk, transport, clock, random, logger },
    ).catch(async (error: unknown) => {
      await (store ?? engine)?.close();
      throw error;
    });
    const member = new EtcdMember(store!, node, options, deps);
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
    return this.#ports.endpoints;
  }

  /** The `host:port` addresses of the HTTP key-value API. */
  get keyEndpoints(): readonly string[] {
    return this.#ports.keyEndpoints;
  }

  /**
   * Resolves when the member has published its URLs, has applied all earlier writes, and serves clients.
   * @throws CorruptionError if `corruptionChecks.atStart` is set and the member's data differs from the others'
   */
  async join(signal?: AbortSignal): Promise<void> {
    await this.node.publish(this.#ports.urls, signal);
    const { corruptionChecks, retention } = this.#options;
    if (corruptionChecks?.atStart === true) await this.#corruption.beforeServing();
    if (corruptionChecks !== undefined) this.#corruption.start(corruptionChecks);
    this.#ports.setReady(true);
    if (retention === undefined) return;
    const { clock, logger } = this.#deps;
    this.#stopCompaction = startAutoCompaction(retention, { backend: this.#backend, clock, logger });
  }

  /**
   * Shuts down gracefully. It sends clients to the other members, transfers leadership, completes the calls in flight,
   * and stops. If those calls cannot complete, it waits for their timeout. Idempotent.
   */
  async close(): Promise<void> {
    const drained = this.#ports.close({ graceMs: this.node.maxCallMs });
    await this.node.handOver();
    this.#services.endWaits();
    await drained;
    this.#ports.setReady(false);
    await this.node.close();
    await this.#closeParts();
    await this.store.close();
  }

  /** Stops immediately, as if the process had crashed. */
  async kill(): Promise<void> {
    this.#ports.setReady(false);
    await Promise.all([this.node.abandon(), this.#closeParts()]);
    await this.store.close();
  }

  async #closeParts(): Promise<void> {
    this.#stopCompaction?.();
    this.#corruption.close();
    this.#services.close();
    this.#metrics.close();
    await Promise.all([...this.#peerServers.map((server) => server.close()), this.#ports.close()]);
  }

  async #listen(): Promise<void> {
    const { peerHandlers, status } = this.node;
    const { unary } = hashHandlers(this.store, status.memberId);
    const forPeers = {
      ...peerHandlers,
      unary: { ...peerHandlers.unary, ...unary },
      http: withMemberList(this.#ports.statusHandler, this.node),
    };
    for (const address of this.#options.peerAddresses) {
      this.#peerServers.push(await this.#deps.peers.listener.listen(forPeers, { address }));
    }
    await this.#ports.listen();
  }
}
