import { BufferedCounter } from '@tikv-client/etcd-server/internal';
import type { CounterCell } from '@tikv-client/etcd-server/internal';
import type { Networking } from '@tikv-client/etcd-server/internal/cli';
import { decodeAddressing, isDataStream, peerPaths } from '@tikv-client/raft-node/internal';
import type { Clock, Timer } from '@tikv-client/runtime';
import { StatusCode } from '@tikv-client/transport';
import type { Channel, ClientStream, Handlers, RpcOptions, StreamHandlers } from '@tikv-client/transport';
import { Counter, Gauge, Histogram, exponentialBuckets } from 'prom-client';
import type { Registry } from 'prom-client';
import { SnapshotMetrics } from './snapshot-metrics.js';

/** The interval between round-trip probes of a connected peer. They only feed a metric, which etcd updates every 30 s. */
const probeMs = 15_000;

/** The number of member IDs that get their own series. A peer can claim any ID, so later ones share one label. */
const maxLabelledIds = 256;

/** Wraps the peer transport and listener to measure connection state, round-trip time and traffic. */
export function measuredPeers({ transport, listener }: Networking, clock: Clock, registry: Registry): Networking {
  const metrics = new PeerMetrics(clock, registry);
  return {
    transport: { open: (address, options) => metrics.channel(transport.open(address, options)) },
    listener: { listen: (handlers, options) => listener.listen(metrics.handlers(handlers), options) },
  };
}

class PeerMetrics {
  readonly #clock: Clock;
  readonly #sent: BufferedCounter;
  readonly #received: BufferedCounter;
  readonly #failures: Counter;
  readonly #active: Gauge;
  /** The number of connected control streams, by member ID. See `#control`. */
  readonly #streams = new Map<string, number>();
  readonly #disconnected: Counter;
  readonly #roundTrips: Histogram;
  readonly #cells = new Map<string, CounterCell>();
  readonly #ids = new Set<string>();
  readonly #sentSnapshots: SnapshotMetrics;
  readonly #receivedSnapshots: SnapshotMetrics;

  constructor(clock: Clock, registry: Registry) {
    this.#clock = clock;
    this.#sentSnapshots = new SnapshotMetrics('send', clock, registry);
    this.#receivedSnapshots = new SnapshotMetrics('receive', clock, registry);
    const registers = [registry];
    const buffered = (name: string, help: string, label: string) =>
      new BufferedCounter({ name, help, labelNames: [label], registry });
    this.#sent = buffered('etcd_network_peer_sent_bytes_total', 'Total bytes sent to a peer.', 'To');
    this.#received = buffered('etcd_network_peer_received_bytes_total', 'Total bytes received from a peer.', 'From');
    this.#failures = new Counter({
      name: 'etcd_network_peer_sent_failures_total',
      help: 'Total connections to a peer that failed or broke.',
      labelNames: ['To'],
      registers,
    });
    this.#active = new Gauge({
      name: 'etcd_network_active_peers',
      help: 'Whether a peer is connected.',
      labelNames: ['Local', 'Remote'],
      registers,
    });
    this.#disconnected = new Counter({
      name: 'etcd_network_disconnected_peers_total',
      help: 'Total disconnections from a peer.',
      labelNames: ['Local', 'Remote'],
      registers,
    });
    this.#roundTrips = new Histogram({
      name: 'etcd_network_peer_round_trip_time_seconds',
      help: 'Round-trip time to a peer, in seconds.',
      labelNames: ['To'],
      buckets: exponentialBuckets(0.0001, 2, 16),
      registers,
    });
  }

  /** Wraps a channel to measure its Raft message and snapshot streams. */
  channel(inner: Channel): Channel {
    return {
      get address() {
        return inner.address;
      },
      get state() {
        return inner.state;
      },
      get bytesReceived() {
        return inner.bytesReceived;
      },
      get bytesSent() {
        return inner.bytesSent;
      },
      unary: (path, request, options, done) => inner.unary(path, request, options, done),
      stream: (path, options, handlers) => {
        if (path === peerPaths.messages) {
          const isData = isDataStream(options.metadata ?? []);
          const stream = isData ? inner.stream(path, options, handlers) : this.#control(inner, options, handlers);
          return this.#counted(stream, this.#idIn(options.metadata, 'to'));
        }
        return inner.stream(path, options, path === peerPaths.snapshot ? this.#sending(options, handlers) : handlers);
      },
      close: () => inner.close(),
    };
  }

  /** Wraps the handlers to measure incoming Raft messages and snapshots. */
  handlers(handlers: Handlers): Handlers {
    const inner = handlers.stream?.[peerPaths.messages];
    const innerSnapshot = handlers.stream?.[peerPaths.snapshot];
    if (inner === undefined || innerSnapshot === undefined) return handlers;
    const snapshot: typeof inner = (stream, call) => {
      let hasArrived = false;
      const served = innerSnapshot(
        {
          send: (message) => stream.send(message),
          end: (status) => {
            hasArrived = (status?.code ?? StatusCode.OK) === StatusCode.OK;
            stream.end(status);
          },
        },
        call,
      );
      // The handler throws if it rejects the call, and `onClose` is then never called.
      const finish = this.#receivedSnapshots.begin(this.#idIn(call.metadata, 'from'));
      return {
        onMessage: (message) => served.onMessage(message),
        onHalfClose: () => served.onHalfClose?.(),
        onDrain: () => served.onDrain?.(),
        onClose: () => {
          finish(hasArrived);
          served.onClose?.();
        },
      };
    };
    const messages: typeof inner = (stream, call) => {
      const served = inner(stream, call);
      const received = this.#cell(this.#received, 'From', this.#idIn(call.metadata, 'from'));
      return {
        onMessage: (message) => {
          received.add(message.length);
          return served.onMessage(message);
        },
        onHalfClose: () => served.onHalfClose?.(),
        onDrain: () => served.onDrain?.(),
        onClose: () => served.onClose?.(),
      };
    };
    const stream = { ...handlers.stream, [peerPaths.messages]: messages, [peerPaths.snapshot]: snapshot };
    return { ...handlers, stream };
  }

  #sending(options: RpcOptions, handlers: StreamHandlers): StreamHandlers {
    const finish = this.#sentSnapshots.begin(this.#idIn(options.metadata, 'to'));
    return {
      onMessage: (message) => handlers.onMessage(message),
      onDrain: () => handlers.onDrain?.(),
      onEnd: (status) => {
        finish(status.code === StatusCode.OK);
        handlers.onEnd(status);
      },
    };
  }

  /**
   * Opens the control stream to a peer: the Raft message stream that is not the separate data stream for log entries. A
   * peer counts as connected while this stream is open.
   */
  #control(channel: Channel, options: RpcOptions, handlers: StreamHandlers): ClientStream {
    const To = this.#idIn(options.metadata, 'to');
    const peers = { Local: this.#idIn(options.metadata, 'from'), Remote: To };
    let timer: Timer | undefined;
    let isEnded = false;
    let isConnected = false;
    /**
     * Counts streams instead of setting a flag, because an old stream to a peer can close after its replacement has
     * opened.
     */
    const connected = (change: -1 | 0 | 1): void => {
      const streams = (this.#streams.get(To) ?? 0) + change;
      this.#streams.set(To, streams);
      this.#active.set(peers, Math.min(streams, 1));
    };
    connected(0);
    const probe = (): void => {
      const begun = this.#clock.monotonic();
      const limits = { deadline: begun + probeMs };
      channel.unary(peerPaths.cluster, new Uint8Array(), limits, (failure) => {
        if (isEnded) return;
        if (failure === undefined) this.#roundTrips.observe({ To }, (this.#clock.monotonic() - begun) / 1_000);
        timer = this.#clock.setTimer(probeMs, probe);
      });
    };
    return channel.stream(
      peerPaths.messages,
      {
        ...options,
        onMetadata: (metadata) => {
          if (!isConnected) connected(1);
          isConnected = true;
          probe();
          options.onMetadata?.(metadata);
        },
      },
      {
        onMessage: (message) => handlers.onMessage(message),
        onDrain: () => handlers.onDrain?.(),
        onEnd: (status) => {
          isEnded = true;
          timer?.cancel();
          if (isConnected) {
            connected(-1);
            this.#disconnected.inc(peers);
          }
          if (status.code !== StatusCode.CANCELLED) this.#failures.inc({ To });
          handlers.onEnd(status);
        },
      },
    );
  }

  #counted(stream: ClientStream, to: string): ClientStream {
    const sent = this.#cell(this.#sent, 'To', to);
    return {
      send: (message) => {
        sent.add(message.length);
        return stream.send(message);
      },
      end: () => stream.end(),
      cancel: (reason) => stream.cancel(reason),
    };
  }

  /** Returns a peer's counter cell, which is reused across reconnects. */
  #cell(counter: BufferedCounter, label: 'From' | 'To', id: string): CounterCell {
    const name = `${label} ${id}`;
    const cell = this.#cells.get(name) ?? counter.of({ [label]: id });
    this.#cells.set(name, cell);
    return cell;
  }

  #idIn(metadata: RpcOptions['metadata'], end: 'from' | 'to'): string {
    const addressing = decodeAddressing(metadata ?? []);
    if (typeof addressing === 'string') return '';
    const id = addressing[end].toString(16);
    if (this.#ids.size < maxLabelledIds) this.#ids.add(id);
    return this.#ids.has(id) ? id : 'other';
  }
}
