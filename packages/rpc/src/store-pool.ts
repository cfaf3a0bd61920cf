import type { TikvError } from '@tikv-client/errors';
import type { ChannelOptions, Metadata } from '@tikv-client/transport';
import type { ConnectionDeps, ConnectionPlace } from './connection-parts.js';
import { StoreConnection } from './store-connection.js';
import { UnaryCalls } from './unary-calls.js';
import type { FeedbackListener, StoreFeedback, StorePoolSnapshot } from './store-rpc.js';

/**
 * The maximum size of a response on the connection for large responses, in bytes. A larger response is rejected as soon
 * as its length is known.
 */
export const largestAnswerBytes = 32 * 1024 * 1024;

/**
 * The connections to one address. Each is filled to `fillConnectionTo` pending requests before the next is opened,
 * because full BatchCommands messages improve throughput more than parallel sockets do.
 */
export class StorePool implements ConnectionPlace {
  readonly address: string;
  readonly poolVersion: number;
  readonly metadata: Metadata | undefined;
  /** Consecutive checks that found the pool idle. The client's idle sweep maintains it. */
  idleChecks = 0;
  readonly #deps: ConnectionDeps;
  readonly #onFeedback: FeedbackListener;
  readonly #connections: StoreConnection[];
  /** Opened for the first response that is expected to be large. */
  #large: UnaryCalls | undefined;
  #unsure: StoreConnection | undefined;
  #transportLayerLoad = 0;

  /** @param forwardTo The target store, if the store at `address` forwards the requests. */
  constructor(
    deps: ConnectionDeps,
    address: string,
    version: number,
    onFeedback: FeedbackListener,
    forwardTo?: string,
  ) {
    this.#deps = deps;
    this.address = address;
    this.poolVersion = version;
    this.metadata = forwardTo === undefined ? undefined : [['tikv-forwarded-host', forwardTo]];
    this.#onFeedback = onFeedback;
    this.#connections = [new StoreConnection(deps, this)];
  }

  /** Number of pending requests, including unary calls. */
  get load(): number {
    const large = this.#large?.inFlight ?? 0;
    return this.#all().reduce((sum, connection) => sum + connection.load + connection.unaryInFlight, large);
  }

  /** The connection for large responses, which would delay others on a shared connection. */
  get large(): UnaryCalls {
    this.#large ??= new UnaryCalls(this.#deps, this, this.#limitedChannel(), true);
    return this.#large;
  }

  /** The connection for responses that may exceed the receive limit, which would close their stream. */
  get unsure(): StoreConnection {
    this.#unsure ??= new StoreConnection(this.#deps, this, this.#limitedChannel());
    return this.#unsure;
  }

  /** Whether any of its ordinary connections is ready. */
  get connected(): boolean {
    return this.#connections.some((connection) => connection.connected);
  }

  /** The connection that the next request should take. */
  pick(): StoreConnection {
    const { connectionsPerStore, fillConnectionTo } = this.#deps.settings;
    let best = this.#connections[0] as StoreConnection;
    if (best.load < fillConnectionTo) return best;
    for (const connection of this.#connections) {
      if (connection.load < fillConnectionTo) return connection;
      if (connection.load < best.load) best = connection;
    }
    if (this.#connections.length === connectionsPerStore) return best;
    const fresh = new StoreConnection(this.#deps, this);
    this.#connections.push(fresh);
    return fresh;
  }

  feedback(feedback: StoreFeedback): void {
    this.#transportLayerLoad = feedback.transportLayerLoad;
    this.#onFeedback(this.address, feedback);
  }

  close(error: (sent: boolean) => TikvError): void {
    for (const connection of this.#all()) connection.close(error);
    this.#large?.close(error);
  }

  snapshot(): StorePoolSnapshot {
    return {
      address: this.address,
      poolVersion: this.poolVersion,
      unaryInFlight: this.#all().reduce(
        (sum, connection) => sum + connection.unaryInFlight,
        this.#large?.inFlight ?? 0,
      ),
      transportLayerLoad: this.#transportLayerLoad,
      connections: this.#all().map((connection) => connection.snapshot()),
    };
  }

  #all(): readonly StoreConnection[] {
    return this.#unsure === undefined ? this.#connections : [...this.#connections, this.#unsure];
  }

  #limitedChannel(): ChannelOptions {
    const { channel } = this.#deps.settings;
    return { ...channel, maxReceiveBytes: Math.min(channel.maxReceiveBytes ?? Infinity, largestAnswerBytes) };
  }
}
