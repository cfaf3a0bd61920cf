import type { Message } from '@tikv-client/raft';
import type { Member } from '@tikv-client/replication';
import type { Clock, Logger, Timer } from '@tikv-client/runtime';
import type { Channel, Transport } from '@tikv-client/transport';
import type { Connections } from '../membership/reconfiguration.js';
import type { Origin } from '../model/origin.js';
import { DataStreams } from './data-streams.js';
import { PeerLink } from './peer-link.js';
import type { PeerAddressing } from './peer-protocol.js';

export interface PeersDeps {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly transport: Transport;
  /** A peer can take proposals. */
  readonly onReady: () => void;
  readonly onUnreachable: (member: bigint) => void;
  readonly onRemoved: () => void;
  /** The origin that the data directory records. */
  readonly origin?: Origin | undefined;
  readonly onAdopted?: (origin: Origin) => void;
}

/** A peer is healthy once its connection has lasted this long, as in etcd. */
const healthyAfterMs = 5_000;

/** How long the link to a removed member stays open, so that its last messages are delivered. */
const lingerMs = 1_000;

/** The links to all other members. */
export class Peers implements Connections {
  readonly clusterId: bigint;
  /** The streams on which peers send appends and proposals to this member. */
  readonly dataStreams = new DataStreams();
  readonly #deps: PeersDeps;
  readonly #links = new Map<bigint, PeerLink>();
  /** The links to removed members, with the timers that close them. */
  readonly #lingering = new Map<PeerLink, Timer>();
  /** Connected members that are not in this member's log yet, with the URLs that they announced. */
  readonly #unknownPeers = new Map<bigint, readonly string[]>();
  /** The URLs that this member announces. */
  #ownUrls: readonly string[];
  readonly #configuredUrls: readonly string[];
  #origin: Origin | undefined;
  #isClosed = false;
  readonly self: bigint;

  /** `configuredUrls` is where this member listens. The log may record other URLs, and peers try all of them. */
  constructor(clusterId: bigint, self: bigint, configuredUrls: readonly string[], deps: PeersDeps) {
    this.clusterId = clusterId;
    this.#configuredUrls = configuredUrls;
    this.#ownUrls = configuredUrls;
    this.self = self;
    this.#deps = deps;
    this.#origin = deps.origin;
  }

  get origin(): Origin | undefined {
    return this.#origin;
  }

  /** Takes the origin of the cluster that this member has joined. It reconnects, so that every peer checks that origin. */
  adopt(origin: Origin): void {
    if (this.#isClosed) return;
    this.#origin = origin;
    this.#deps.onAdopted?.(origin);
    for (const [id, link] of this.#links) {
      link.close();
      this.#connect(id, link.peerUrls);
    }
  }

  /** Connects to new and moved members, and disconnects from removed ones. */
  update(members: readonly Member[]): void {
    for (const { id } of members) this.#unknownPeers.delete(id);
    const present = new Map([...this.#unknownPeers, ...members.map(({ id, peerUrls }) => [id, peerUrls] as const)]);
    const ownUrls = present.get(this.self);
    if (ownUrls !== undefined) this.#ownUrls = Array.from(new Set([...ownUrls, ...this.#configuredUrls]));
    for (const [id, link] of Array.from(this.#links)) {
      const urls = present.get(id);
      if (urls !== undefined && urls.join() === link.peerUrls.join()) continue;
      this.#links.delete(id);
      if (urls === undefined) this.#linger(link);
      else link.close();
    }
    for (const [id, peerUrls] of present) if (id !== this.self && !this.#links.has(id)) this.#connect(id, peerUrls);
  }

  /**
   * Records the URLs that a connecting peer announces, so that this member can respond. The peer may have joined while
   * this member was down, and may be the leader. Or it may have restarted at another address than the log records.
   * Returns the function to call when the connection closes.
   */
  onInboundConnection(id: bigint, peerUrls: readonly string[]): () => void {
    if (id === this.self || !peerUrls.every((url) => URL.canParse(url))) return () => undefined;
    if (this.#links.has(id) && !this.#unknownPeers.has(id)) {
      this.#links.get(id)!.addUrls(peerUrls);
      return () => undefined;
    }
    this.#unknownPeers.set(id, peerUrls);
    if (!this.#links.has(id)) this.#connect(id, peerUrls);
    return () => {
      if (this.#unknownPeers.get(id) !== peerUrls) return;
      this.#unknownPeers.delete(id);
      this.#links.get(id)?.close();
      this.#links.delete(id);
    };
  }

  addressing(to: bigint): PeerAddressing {
    const ownUrls = (): readonly string[] => this.#ownUrls;
    return {
      clusterId: this.clusterId,
      from: this.self,
      to,
      origin: this.#origin ?? 'none',
      get peerUrls() {
        return ownUrls();
      },
    };
  }

  link(id: bigint): PeerLink | undefined {
    return this.#links.get(id);
  }

  channel(id: bigint): Channel | undefined {
    return this.#links.get(id)?.channel;
  }

  /** Returns false if any message was dropped. */
  send(to: bigint, messages: readonly Message[]): boolean {
    return this.#links.get(to)?.send(messages) ?? false;
  }

  /**
   * Whether the member is connected, and has announced that it appends a forwarded proposal only as the leader of the
   * term that the proposal names.
   */
  supportsTermBoundProposals(id: bigint): boolean {
    return this.#links.get(id)?.supportsTermBoundProposals ?? false;
  }

  tick(): void {
    for (const link of this.#links.values()) link.tick();
    this.dataStreams.tick(this.#deps.clock.monotonic());
  }

  connectedSince(id: bigint, since: number): boolean {
    const connectedAt = this.#links.get(id)?.connectedAt;
    return connectedAt !== undefined && connectedAt <= since;
  }

  readonly isConnected = (id: bigint): boolean => this.#links.get(id)?.connectedAt !== undefined;

  readonly isHealthy = (id: bigint): boolean => this.connectedSince(id, this.#deps.clock.monotonic() - healthyAfterMs);

  close(): void {
    this.#isClosed = true;
    for (const timer of this.#lingering.values()) timer.cancel();
    for (const link of [...this.#links.values(), ...this.#lingering.keys()]) link.close();
    this.#links.clear();
    this.#lingering.clear();
  }

  #linger(link: PeerLink): void {
    const timer = this.#deps.clock.setTimer(lingerMs, () => {
      this.#lingering.delete(link);
      link.close();
    });
    this.#lingering.set(link, timer);
  }

  #connect(id: bigint, peerUrls: readonly string[]): void {
    // The applier may still apply membership changes after `close`.
    if (this.#isClosed) return;
    const { clock, logger, transport, onReady, onRemoved, onUnreachable } = this.#deps;
    const deps = {
      clock,
      logger,
      transport,
      onRemoved,
      onReady,
      onUnreachable: () => onUnreachable(id),
    };
    this.#links.set(id, new PeerLink(this.addressing(id), peerUrls, deps));
  }
}
