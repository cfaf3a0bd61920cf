import type { Message } from '@tikv-client/raft';
import type { Clock, Logger, Timer } from '@tikv-client/runtime';
import type { Channel, Transport } from '@tikv-client/transport';
import type { Member } from '../model/member.js';
import type { Connections } from '../membership/reconfiguration.js';
import { PeerLink } from './peer-link.js';
import type { PeerAddressing } from './peer-protocol.js';

export interface PeersDeps {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly transport: Transport;
  readonly onReady: (member: bigint) => void;
  readonly onUnreachable: (member: bigint) => void;
  readonly onRemoved: () => void;
}

/** How long a connection must have lasted for a peer to be called healthy, as in etcd. */
const healthyAfterMs = 5_000;

/** How long the way to a member that was removed stays open, for what was said to it last. */
const farewellMs = 1_000;

/** The links to all other members. */
export class Peers implements Connections {
  readonly #clusterId: bigint;
  readonly #deps: PeersDeps;
  readonly #links = new Map<bigint, PeerLink>();
  /** To members that have been removed, with what will close them. */
  readonly #leaving = new Map<PeerLink, Timer>();
  /** Members that this one's log has not told of yet, by their own account, while they are connected. */
  readonly #strangers = new Map<bigint, readonly string[]>();
  /** Where this member says that it is served. */
  #ownUrls: readonly string[];
  readonly #toldUrls: readonly string[];
  #isClosed = false;
  readonly self: bigint;

  /** `toldUrls`: where this member is served by its own account. The log may name others, and the other members try all. */
  constructor(clusterId: bigint, self: bigint, toldUrls: readonly string[], deps: PeersDeps) {
    this.#clusterId = clusterId;
    this.#toldUrls = toldUrls;
    this.#ownUrls = toldUrls;
    this.self = self;
    this.#deps = deps;
  }

  /** Connects to who is new or has moved, and lets go of who is no member any more. */
  update(members: readonly Member[]): void {
    for (const { id } of members) this.#strangers.delete(id);
    const present = new Map([...this.#strangers, ...members.map(({ id, peerUrls }) => [id, peerUrls] as const)]);
    const ownUrls = present.get(this.self);
    if (ownUrls !== undefined) this.#ownUrls = Array.from(new Set([...ownUrls, ...this.#toldUrls]));
    for (const [id, link] of Array.from(this.#links)) {
      const urls = present.get(id);
      if (urls !== undefined && urls.join() === link.peerUrls.join()) continue;
      this.#links.delete(id);
      if (urls === undefined) this.#leave(link);
      else link.close();
    }
    for (const [id, peerUrls] of present) if (id !== this.self && !this.#links.has(id)) this.#connect(id, peerUrls);
  }

  /**
   * Somebody has connected. A member that was down while others joined does not know them, and one of them may lead: it needs answers. So
   * does one that has been started elsewhere than the log says.
   * Returns what to call when the connection is over.
   */
  welcome(id: bigint, peerUrls: readonly string[]): () => void {
    if (id === this.self || !peerUrls.every((url) => URL.canParse(url))) return () => undefined;
    if (this.#links.has(id) && !this.#strangers.has(id)) {
      this.#links.get(id)!.isAlsoAt(peerUrls);
      return () => undefined;
    }
    this.#strangers.set(id, peerUrls);
    if (!this.#links.has(id)) this.#connect(id, peerUrls);
    return () => {
      if (this.#strangers.get(id) !== peerUrls) return;
      this.#strangers.delete(id);
      this.#links.get(id)?.close();
      this.#links.delete(id);
    };
  }

  addressing(to: bigint): PeerAddressing {
    const ownUrls = (): readonly string[] => this.#ownUrls;
    return {
      clusterId: this.#clusterId,
      from: this.self,
      to,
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

  /** False when the messages were dropped. */
  send(to: bigint, messages: readonly Message[]): boolean {
    return this.#links.get(to)?.send(messages) ?? false;
  }

  /** Whether a member that is connected says so of itself. */
  keepsToTerms(id: bigint): boolean {
    return this.#links.get(id)?.keepsToTerms ?? false;
  }

  tick(): void {
    for (const link of this.#links.values()) link.tick();
  }

  connectedSince(id: bigint, since: number): boolean {
    const connectedAt = this.#links.get(id)?.connectedAt;
    return connectedAt !== undefined && connectedAt <= since;
  }

  readonly isConnected = (id: bigint): boolean => this.#links.get(id)?.connectedAt !== undefined;

  readonly isHealthy = (id: bigint): boolean => this.connectedSince(id, this.#deps.clock.monotonic() - healthyAfterMs);

  close(): void {
    this.#isClosed = true;
    for (const timer of this.#leaving.values()) timer.cancel();
    for (const link of [...this.#links.values(), ...this.#leaving.keys()]) link.close();
    this.#links.clear();
    this.#leaving.clear();
  }

  #leave(link: PeerLink): void {
    const timer = this.#deps.clock.setTimer(farewellMs, () => {
      this.#leaving.delete(link);
      link.close();
    });
    this.#leaving.set(link, timer);
  }

  #connect(id: bigint, peerUrls: readonly string[]): void {
    // What was being applied at the end may still tell of members.
    if (this.#isClosed) return;
    const { clock, logger, transport, onReady, onRemoved, onUnreachable } = this.#deps;
    const deps = {
      clock,
      logger,
      transport,
      onRemoved,
      onReady: () => onReady(id),
      onUnreachable: () => onUnreachable(id),
    };
    this.#links.set(id, new PeerLink(this.addressing(id), peerUrls, deps));
  }
}
