import { checkDeps } from '@tikv-client/errors';
import type { EtcdServices } from '@tikv-client/etcd-server';
import {
  ClientPorts,
  MemberMetrics,
  serveBackend,
  startAutoCompaction,
  turnsOf,
} from '@tikv-client/etcd-server/internal';
import type { ReplicatorStatus } from '@tikv-client/replication';
import {
  guardedLogger,
  rateLimitedLogger,
  silentLogger,
  systemClock,
  systemRandom,
  waitWithin,
} from '@tikv-client/runtime';
import type { CallOptions, Clock, Logger, Random } from '@tikv-client/runtime';
import { createGrpcListener, createGrpcTransport } from '@tikv-client/transport';
import type { Listener, Server } from '@tikv-client/transport';
import { Registry } from 'prom-client';
import { createTikvClient } from 'tikv-client';
import type { TikvClient } from 'tikv-client';
import { randomId } from '../format/head.js';
import { Layout } from '../format/layout.js';
import { missing } from '../format/store-error.js';
import type { EtcdStoreError } from '../format/store-error.js';
import { challengePath, followPath, maxMessageBytes } from '../peers/messages.js';
import { readOwnership } from '../read/ownership.js';
import { isUnreachable } from '../read/tikv-access.js';
import type { TikvAccess } from '../read/tikv-access.js';
import { LeaseTime } from '../sequencer/lease-time.js';
import { openScratchFile } from '../snapshot/scratch-file.js';
import { snapshotSource } from '../snapshot/snapshot-source.js';
import { StoreTokens } from '../store/store-tokens.js';
import { TikvStore } from '../store/tikv-store.js';
import { resolveFrontEndOptions } from './front-end-options.js';
import type { EtcdFrontEndDeps, EtcdFrontEndOptions, FrontEndSettings } from './front-end-options.js';
import { sequencerMetrics } from './sequencer-metrics.js';
import { TikvBackend } from './tikv-backend.js';

const depNames = {
  clock: true,
  random: true,
  logger: true,
  clients: true,
  peers: true,
  tikv: true,
  signedTokens: true,
  passwords: true,
  metrics: true,
  seams: true,
} as const;

/** A server of etcd's API that keeps its data in TiKV and nothing on disk. Create it with `createEtcdFrontEnd`. */
export class EtcdFrontEnd {
  readonly #settings: FrontEndSettings;
  readonly #client: TikvClient;
  readonly #clock: Clock;
  readonly #backend: TikvBackend;
  readonly #services: EtcdServices;
  readonly #ports: ClientPorts;
  readonly #peerListener: Listener;
  readonly #peerServers: Server[] = [];
  readonly #ready: Promise<void>;
  readonly #stopParts: () => void;
  #onStopped!: (error: Error) => void;
  #stopping: Promise<void> | undefined;

  private constructor(
    client: TikvClient,
    tikv: TikvAccess,
    layout: Layout,
    settings: FrontEndSettings,
    deps: FilledDeps,
  ) {
    const { clock, random, metrics: registry = new Registry() } = deps;
    const { maxCommandBytes, maxReadBytes, retention, services: limits, timing } = settings;
    const logger = rateLimitedLogger(deps.logger, clock);
    const { peers = { transport: createGrpcTransport({ clock }), listener: createGrpcListener({ clock, logger }) } } =
      deps;
    const base = { tikv, layout, clock, random, logger };
    const slackMs = 2 * timing.probeMs;
    const store = new TikvStore({ ...base, admin: client.admin, timing, maxReadBytes, renewalReadMs: slackMs });
    const leaseTime = new LeaseTime(clock, slackMs);
    const catchUp = (): Promise<void> => backend.linearize().catch(() => undefined);
    const backend = new TikvBackend(
      {
        ...base,
        store,
        leaseTime,
        timing,
        maxCommandBytes,
        retentionMs: retention !== false && retention.mode === 'periodic' ? retention.ms : undefined,
        admin: client.admin,
        mustExist: settings.mustExist,
        keyHistory: (key) => client.txn.history(key),
        transport: peers.transport,
        nextTurn: turnsOf(clock),
        meter: sequencerMetrics(registry),
      },
      randomId(random),
      snapshotSource({ ...base, store, admin: client.admin, openScratchFile, catchUp }),
    );
    const { signedTokens = new StoreTokens({ tables: store.tables, clock, ttlMs: limits.authTokenTtlMs, catchUp }) } =
      deps;
    const served = { backend, clock, logger: deps.logger };
    const services = serveBackend(
      backend,
      { clock, random, logger: deps.logger, signedTokens, passwords: deps.passwords },
      limits,
    );
    const listener = deps.clients ?? createGrpcListener({ clock, logger });
    const ports = new ClientPorts(settings, { ...served, services, listener, registry });
    // etcd's alerts compare the size with the quota metric, so a negative quota (no limit) would always look exceeded.
    const quotaBytes = limits.quotaBytes < 0 ? Infinity : limits.quotaBytes;
    const metrics = new MemberMetrics({ ...served, registry, services: services.stats, quotaBytes });
    const stopCompaction =
      retention !== false && retention.mode === 'revision' ? startAutoCompaction(retention, served) : undefined;
    this.#ready = new Promise((resolve, reject) => {
      this.#onStopped = reject;
      const unlisten = backend.onLeaderChange((leader) => {
        if (leader === undefined) return;
        unlisten();
        ports.setReady(true);
        resolve();
      });
    });
    this.#ready.catch(() => undefined);
    void backend.failed.then((error) => {
      ports.setReady(false);
      this.#onStopped(error);
    });
    this.#settings = settings;
    this.#client = client;
    this.#clock = clock;
    this.#backend = backend;
    this.#services = services;
    this.#ports = ports;
    this.#peerListener = peers.listener;
    this.#stopParts = () => {
      stopCompaction?.();
      services.close();
      metrics.close();
    };
  }

  /** Use `createEtcdFrontEnd`. */
  static async open(options: EtcdFrontEndOptions, given: EtcdFrontEndDeps, call?: CallOptions): Promise<EtcdFrontEnd> {
    const settings = resolveFrontEndOptions(options);
    checkDeps(given, depNames);
    const { clock = systemClock, random = systemRandom } = given;
    const logger = guardedLogger(given.logger ?? silentLogger);
    const client = await createTikvClient(settings.tikv, { clock, random, logger, ...given.tikv }, call);
    let frontEnd: EtcdFrontEnd | undefined;
    try {
      const layout = new Layout(settings.store, settings.tikv.txn.maxKeyBytes);
      const tikv = given.seams?.tikv?.(client.txn) ?? client.txn;
      // A store that cannot be served is reported before anything is changed.
      try {
        const found = await readOwnership({ tikv, layout });
        if (found === undefined && settings.mustExist) throw missing(layout);
      } catch (error) {
        // A region can be without a leader for a while. The election keeps trying, and makes the same checks.
        if (!isUnreachable(error)) throw error;
      }
      if (settings.garbageCollector !== false) await client.startGarbageCollector(settings.garbageCollector);
      frontEnd = new EtcdFrontEnd(client, tikv, layout, settings, { ...given, clock, random, logger });
      await frontEnd.#start();
      return frontEnd;
    } catch (error) {
      await (frontEnd?.kill() ?? client.close());
      throw error;
    }
  }

  /** The `host:port` addresses on which clients are served. */
  get endpoints(): readonly string[] {
    return this.#ports.endpoints;
  }

  /** The `host:port` addresses of the HTTP key-value API. */
  get keyEndpoints(): readonly string[] {
    return this.#ports.keyEndpoints;
  }

  /** The front end's view of the store. The leader is the sequencer, and the term counts takeovers. */
  get status(): ReplicatorStatus {
    return this.#backend.status;
  }

  /** Resolves if the store can no longer be served. The front end then rejects all calls, and should be closed. */
  get failed(): Promise<EtcdStoreError> {
    return this.#backend.failed;
  }

  /**
   * Resolves when the front end has found the sequencer or has become it, and serves clients. Rejects with
   * `signal.reason`, with an `EtcdStoreError`, or if the front end is closed first.
   */
  ready(signal?: AbortSignal): Promise<void> {
    return waitWithin(this.#ready, this.#clock, { deadline: Infinity, signal }, () => new Error('unreachable'));
  }

  /**
   * Shuts down gracefully. It sends clients to the other front ends, completes the calls in flight, and hands over if
   * it is the sequencer. Idempotent.
   */
  close(): Promise<void> {
    this.#stopping ??= (async () => {
      const graceMs = this.#settings.timing.requestMs;
      const drained = this.#ports.close({ graceMs });
      this.#services.endWaits();
      await drained;
      await this.#backend.election.leave();
      // The last responses to the other front ends may still be in flight.
      await Promise.all(this.#peerServers.map((server) => server.close({ graceMs: this.#settings.timing.probeMs })));
      await this.kill();
    })();
    return this.#stopping;
  }

  /** Stops immediately, without a handover, as if the process had crashed. */
  async kill(): Promise<void> {
    this.#ports.setReady(false);
    const closed = [this.#ports.close(), ...this.#peerServers.map((server) => server.close())];
    this.#onStopped(new Error('the front end was closed'));
    this.#backend.close();
    this.#stopParts();
    await Promise.all([...closed, this.#client.close()]);
  }

  /** Calls `close`. */
  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }

  async #start(): Promise<void> {
    const { name, peerAddresses, peerUrl } = this.#settings;
    const { election, status } = this.#backend;
    const handlers = {
      unary: { [challengePath]: election.serveChallenge.bind(election) },
      stream: { [followPath]: election.serve.bind(election) },
      http: this.#ports.statusHandler,
    };
    for (const address of peerAddresses) {
      this.#peerServers.push(await this.#peerListener.listen(handlers, { address, maxReceiveBytes: maxMessageBytes }));
    }
    await this.#ports.listen();
    const peerUrls = [peerUrl ?? `http://${this.#peerServers[0]!.address}`];
    election.start({ id: status.memberId, name, peerUrls, clientUrls: this.#ports.urls, isLearner: false });
  }
}

type FilledDeps = EtcdFrontEndDeps & { readonly clock: Clock; readonly random: Random; readonly logger: Logger };

/**
 * Connects to TiKV and opens the front end's ports. It creates a missing store, unless `mustExist` is set. Clients are
 * served once `ready()` has resolved, and their connections wait until then.
 *
 * @throws `ConfigError` for an invalid option, `EtcdStoreError`, the errors of `createTikvClient`, or the error of
 * opening a port.
 * @example
 * ```ts
 * const frontEnd = await createEtcdFrontEnd({ tikv: 'tikv://pd1,pd2,pd3', clientAddresses: ['127.0.0.1:2379'] });
 * await frontEnd.ready();
 * ```
 */
export function createEtcdFrontEnd(
  options: EtcdFrontEndOptions,
  deps: EtcdFrontEndDeps = {},
  callOptions?: CallOptions,
): Promise<EtcdFrontEnd> {
  return EtcdFrontEnd.open(options, deps, callOptions);
}
