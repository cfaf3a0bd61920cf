import { MessageType } from '@tikv-client/raft';
import type { Message } from '@tikv-client/raft';
import { addressOfUrl } from '@tikv-client/replication/internal';
import type { Clock, Logger } from '@tikv-client/runtime';
import { StatusCode } from '@tikv-client/transport';
import type { Channel, Status, Transport } from '@tikv-client/transport';
import { MessageStream } from './message-stream.js';
import { encodeAddressing, encodeDataAddressing, announcesTermBoundProposals } from './peer-protocol.js';
import type { PeerAddressing } from './peer-protocol.js';
import { RepeatedAppends } from './repeated-appends.js';

export interface PeerLinkDeps {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly transport: Transport;
  /** The peer can take proposals: it accepted the data stream, or that stream's queue has emptied. */
  readonly onReady: () => void;
  /** A connection broke, or was never established. Messages may have been lost. */
  readonly onUnreachable: () => void;
  /** The peer reports that this member was removed. */
  readonly onRemoved: () => void;
}

/** Messages are dropped while a stream's queue is larger than this. Raft repeats them. */
const maxQueuedBytes = { control: 4 * 1024 * 1024, data: 32 * 1024 * 1024 };
/** While the data stream's queue is larger than this, proposals are not sent, and stay queued in `Proposals`. */
const maxBytesBeforeProposals = 2 * 1024 * 1024;

/**
 * How long a ping may stay unacknowledged. The data and snapshot connections get longer timeouts, because their pings
 * wait behind bulk data. They are also closed when the control connection breaks.
 */
const pingTimeoutMs = { control: 2_000, data: 5_000, snapshot: 30_000 };
const pingIntervalMs = 2_000;

/** A peer with several URLs is tried at the next one after this long without a response. */
const nextUrlAfterMs = 3_000;
/** A failure that persists is logged again after this long. */
const logAgainMs = 60_000;

/** The status message that peers send to a removed member. */
export const removedMessage = 'the member has been permanently removed from the cluster';

/**
 * This member's connections to one peer. Each kind of traffic has its own, so that heartbeats and votes never wait
 * behind bulk data:
 *
 * - control: all messages without log entries, and unary RPCs, which bypass Raft
 * - data: appends and forwarded proposals, which need to stay in order among themselves
 * - snapshot: one connection per transfer
 *
 * Raft allows any reordering between these. A heartbeat that overtakes an append commits only entries that the
 * follower has acknowledged. The data connection exists only while the control connection does. `tick` reopens both.
 */
export class PeerLink {
  readonly #addressing: PeerAddressing;
  readonly #deps: PeerLinkDeps;
  readonly #urls: readonly string[];
  /** `#urls` and the URLs that the peer has announced itself. */
  #candidateUrls: readonly string[];
  #urlIndex = 0;
  #channel: Channel;
  #control: MessageStream | undefined;
  #data: { readonly channel: Channel; readonly stream: MessageStream } | undefined;
  readonly #snapshotChannels = new Set<Channel>();
  readonly #appends = new RepeatedAppends();
  #openedAt = 0;
  #connectedAt: number | undefined;
  #supportsTermBoundProposals = false;
  #logged: { readonly reason: string; readonly at: number } | undefined;
  #closed = false;

  constructor(addressing: PeerAddressing, peerUrls: readonly string[], deps: PeerLinkDeps) {
    this.#addressing = addressing;
    this.#deps = deps;
    this.#urls = peerUrls;
    this.#candidateUrls = peerUrls;
    this.#channel = this.#openChannel('control');
    this.#openControl();
  }

  /** When the peer accepted the control stream. Undefined while it is not connected. */
  get connectedAt(): number | undefined {
    return this.#connectedAt;
  }

  /**
   * Whether the peer is connected and supports term-bound proposals: it appends a forwarded proposal only as the leader
   * of the term that the proposal names. Older releases do not support this.
   */
  get supportsTermBoundProposals(): boolean {
    return this.#data?.stream.isAccepted === true && this.#supportsTermBoundProposals;
  }

  get peerUrls(): readonly string[] {
    return this.#urls;
  }

  /** The control connection, for small unary RPCs that are not replicated through Raft. */
  get channel(): Channel {
    return this.#channel;
  }

  /** Runs `transfer` on a separate connection, and closes that connection afterwards. */
  async withSnapshotChannel(transfer: (channel: Channel) => Promise<void>): Promise<void> {
    const channel = this.#openChannel('snapshot');
    this.#snapshotChannels.add(channel);
    try {
      await transfer(channel);
    } finally {
      this.#snapshotChannels.delete(channel);
      channel.close();
    }
  }

  /** Sends each message on its connection. Returns false if any was dropped. */
  send(messages: readonly Message[]): boolean {
    if (messages.every(isData)) return this.#sendData(messages);
    const control = messages.filter((message) => !isData(message));
    const isControlSent = this.#sendOn(this.#control, control);
    return (control.length === messages.length || this.#sendData(messages.filter(isData))) && isControlSent;
  }

  /** The peer has responded to an append. */
  onAppendResponse(): void {
    this.#appends.reset();
  }

  /** Adds the URLs that the peer has announced. */
  addUrls(urls: readonly string[]): void {
    this.#candidateUrls = Array.from(new Set([...this.#urls, ...urls]));
  }

  /** Reopens broken streams. Tries the next URL if the peer does not respond at this one. */
  tick(): void {
    if (this.#closed) return;
    if (this.#connectedAt !== undefined) {
      if (this.#data === undefined) this.#openData();
      return;
    }
    if (this.#control !== undefined) {
      if (this.#candidateUrls.length === 1 || this.#deps.clock.monotonic() - this.#openedAt <= nextUrlAfterMs) return;
      this.#logFailure('cannot connect to a peer', `no response within ${nextUrlAfterMs} ms`);
      this.#control.cancel();
      this.#tryNextUrl();
    }
    this.#openControl();
  }

  close(): void {
    this.#closed = true;
    this.#disconnect();
    this.#channel.close();
  }

  /**
   * Sends messages on the data stream, but holds proposals back until the peer has accepted the stream. There are two
   * reasons. A proposal that is sent on a stream which then fails has an unknown outcome. And only the peer's
   * acceptance shows whether it supports term-bound proposals (see `receiverMetadata`).
   */
  #sendData(messages: readonly Message[]): boolean {
    const stream = this.#data?.stream;
    if (stream === undefined) return false;
    const takesProposals = stream.isAccepted && stream.queuedBytes <= maxBytesBeforeProposals;
    const taken = takesProposals ? messages : messages.filter(({ type }) => type !== MessageType.MsgProp);
    const filtered = taken.map((message) => this.#appends.filter(message));
    if (this.#sendOn(stream, filtered)) return taken.length === messages.length;
    this.#appends.reset();
    return false;
  }

  #sendOn(stream: MessageStream | undefined, messages: readonly Message[]): boolean {
    if (stream === undefined) return false;
    if (stream.send(messages)) return true;
    const message = 'dropped internal Raft message since sending buffer is full (overloaded network)';
    this.#deps.logger.warn(message, { peer: this.#peer });
    return false;
  }

  get #peer(): string {
    return this.#addressing.to.toString(16);
  }

  #openChannel(kind: keyof typeof pingTimeoutMs): Channel {
    const { address, isSecure } = addressOfUrl(this.#candidateUrls[this.#urlIndex]!);
    const pings = { keepaliveTimeMs: pingIntervalMs, keepaliveTimeoutMs: pingTimeoutMs[kind] };
    return this.#deps.transport.open(address, isSecure ? { ...pings, tls: {} } : pings);
  }

  #openControl(): void {
    this.#openedAt = this.#deps.clock.monotonic();
    this.#control = new MessageStream(this.#channel, encodeAddressing(this.#addressing), maxQueuedBytes.control, {
      onAccepted: () => {
        this.#connectedAt = this.#deps.clock.monotonic();
        this.#openData();
      },
      onDrain: () => undefined,
      onEnd: (status) => this.#onControlEnd(status),
    });
  }

  #openData(): void {
    const { logger, onReady, onUnreachable } = this.#deps;
    const channel = this.#openChannel('data');
    const stream = new MessageStream(channel, encodeDataAddressing(this.#addressing), maxQueuedBytes.data, {
      onAccepted: (metadata) => {
        this.#supportsTermBoundProposals = announcesTermBoundProposals(metadata);
        this.#logged = undefined;
        logger.info('peer became active', { peer: this.#peer });
        onReady();
      },
      onDrain: onReady,
      onEnd: (status) => {
        this.#closeData();
        this.#logFailure('the data connection to a peer failed', status.message);
        onUnreachable();
      },
    });
    this.#data = { channel, stream };
  }

  #closeData(): void {
    this.#data?.stream.cancel();
    this.#data?.channel.close();
    this.#data = undefined;
    this.#appends.reset();
  }

  #disconnect(): void {
    this.#control?.cancel();
    this.#control = undefined;
    this.#connectedAt = undefined;
    this.#closeData();
    for (const channel of this.#snapshotChannels) channel.close();
  }

  #onControlEnd({ code, message: reason }: Status): void {
    const { clock, logger, onRemoved, onUnreachable } = this.#deps;
    const isRejected = code === StatusCode.FAILED_PRECONDITION;
    if (this.#connectedAt !== undefined) {
      const seconds = (clock.monotonic() - this.#connectedAt) / 1_000;
      logger.warn('lost the connection to a peer', { peer: this.#peer, after: `${seconds.toFixed(3)}s`, reason });
    } else if (!isRejected) {
      this.#logFailure('cannot connect to a peer', reason);
    }
    this.#disconnect();
    onUnreachable();
    if (isRejected && reason === removedMessage) onRemoved();
    else if (isRejected) this.#logFailure('a peer rejected this member', reason);
    else if (this.#candidateUrls.length > 1) this.#tryNextUrl();
  }

  /**
   * Logs a repeated failure only once per `logAgainMs`, because connecting is retried on every tick, possibly for days.
   */
  #logFailure(message: string, reason: string): void {
    const now = this.#deps.clock.monotonic();
    if (this.#logged?.reason === reason && now - this.#logged.at < logAgainMs) return;
    this.#logged = { reason, at: now };
    this.#deps.logger.warn(message, { peer: this.#peer, url: this.#candidateUrls[this.#urlIndex], reason });
  }

  #tryNextUrl(): void {
    this.#urlIndex = (this.#urlIndex + 1) % this.#candidateUrls.length;
    this.#channel.close();
    this.#channel = this.#openChannel('control');
  }
}

function isData({ type }: Message): boolean {
  return type === MessageType.MsgApp || type === MessageType.MsgProp;
}
