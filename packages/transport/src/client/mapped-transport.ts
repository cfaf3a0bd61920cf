import { StatusCode, formatAddress, parseAddress } from '@tikv-client/http2';
import type {
  Channel,
  ChannelOptions,
  ChannelState,
  ClientStream,
  RpcOptions,
  Status,
  StreamHandlers,
  Transport,
  UnaryDone,
} from '@tikv-client/http2';
import type { Logger } from '@tikv-client/runtime';
import type { AddressMapper } from './address-map.js';
import type { MinimalChannel, MinimalTransport } from './minimal-transport.js';

/** Options of a `MappedTransport`. */
export interface MappedTransportOptions {
  /** The function that maps addresses, or `undefined` to map none. */
  readonly mapper: AddressMapper | undefined;
  /**
   * Whether the address came from the cluster and not from the user. Until such an address has been reached, its
   * connection errors suggest the `addressMap` option.
   */
  readonly isAdvertised: (address: string) => boolean;
  /** The logger that receives a debug line for each mapped address. */
  readonly logger: Logger;
}

/** The state of one advertised address. */
interface Route {
  readonly address: string;
  readonly isAdvertised: boolean;
  target: string;
  hasConnected: boolean;
}

/** The channel that carries the calls to an advertised address. `target` is `undefined` if the mapper failed. */
interface Leg {
  readonly target: string | undefined;
  readonly channel: MinimalChannel;
}

/** The maximum number of tracked addresses. The least recently opened one is evicted. */
const maxRoutes = 4096;

/**
 * A transport that connects to mapped addresses. Only the TCP destination changes: `Channel.address`, `:authority` and the name that
 * TLS verifies remain the advertised address. Callers therefore never see a mapped address and cannot pass one on to a server.
 */
export class MappedTransport implements Transport {
  readonly #inner: MinimalTransport;
  readonly #options: MappedTransportOptions;
  readonly #routes = new Map<string, Route>();

  constructor(inner: MinimalTransport, options: MappedTransportOptions) {
    this.#inner = inner;
    this.#options = options;
  }

  /**
   * Opens a channel to the mapped address. While the mapper fails for it, calls fail with UNAVAILABLE and the mapper's
   * message.
   */
  open(address: string, options?: ChannelOptions): Channel {
    const route = this.#route(address);
    return new MappedChannel(route, (current) => this.#connect(route, options, current));
  }

  /**
   * Returns the mappings of the addresses opened so far, keyed by advertised address. The field is absent without a
   * mapper.
   */
  snapshot(): { readonly mappedAddresses?: Record<string, string> } {
    if (this.#options.mapper === undefined) return {};
    const pairs = Array.from(this.#routes, ([address, { target }]) => [address, target] as const);
    return { mappedAddresses: Object.fromEntries(pairs.filter(([address, target]) => address !== target)) };
  }

  /**
   * Adds a hint to the message of a connection failure: where the address is mapped to, or that it may need mapping.
   */
  explain(address: string, message: string): string {
    const route = this.#routes.get(address);
    return route === undefined ? message : explained(message, route);
  }

  /** Opens a channel to the address that the mapper returns now. Returns `current` if that address is unchanged. */
  #connect(route: Route, options: ChannelOptions | undefined, current: Leg | undefined): Leg {
    const { address } = route;
    let target: string;
    try {
      target = this.#options.mapper?.(address) ?? address;
    } catch (error) {
      return failingLeg(address, error);
    }
    if (target === current?.target) return current;
    if (target !== route.target) this.#options.logger.debug('address mapped', { address, target });
    route.target = target;
    return {
      target,
      channel: this.#inner.open(target, target === address ? options : withAuthority(options, address)),
    };
  }

  #route(address: string): Route {
    const isAdvertised = this.#options.isAdvertised(address);
    const route = this.#routes.get(address) ?? { address, isAdvertised, target: address, hasConnected: false };
    this.#routes.delete(address);
    this.#routes.set(address, route);
    const [oldest] = this.#routes.keys();
    if (this.#routes.size > maxRoutes && oldest !== undefined) this.#routes.delete(oldest);
    return route;
  }
}

function explained(message: string, { address, target, isAdvertised, hasConnected }: Route): string {
  if (target !== address) return `${message} (${address} is mapped to ${target})`;
  if (hasConnected || !isAdvertised) return message;
  return `${message} (the cluster advertises ${address}; if that is not reachable from here, set the addressMap option)`;
}

/** Adds the authority that a direct connection to `address` would have, unless the options set one. */
function withAuthority(options: ChannelOptions | undefined, address: string): ChannelOptions | undefined {
  const parsed = parseAddress(address);
  if (parsed === undefined || options?.authority !== undefined) return options;
  return { ...options, authority: formatAddress(options?.tls?.serverName ?? parsed.host, parsed.port) };
}

/**
 * A channel that delegates its calls, and adds hints about the mapping to their connection failures. After such a
 * failure, it runs the mapper again.
 */
class MappedChannel implements Channel {
  readonly address: string;
  readonly #route: Route;
  readonly #connect: (current: Leg | undefined) => Leg;
  #leg: Leg;
  #hasFailed = false;
  #isClosed = false;

  constructor(route: Route, connect: (current: Leg | undefined) => Leg) {
    this.address = route.address;
    this.#route = route;
    this.#connect = connect;
    this.#leg = connect(undefined);
  }

  get state(): ChannelState {
    return this.#leg.channel.state;
  }

  get bytesReceived(): number {
    return this.#leg.channel.bytesReceived ?? 0;
  }

  get bytesSent(): number {
    return this.#leg.channel.bytesSent ?? 0;
  }

  unary(path: string, request: Uint8Array, options: RpcOptions, done: UnaryDone): () => void {
    return this.#channel().unary(path, request, options, (failure, response) => {
      if (failure === undefined) this.#route.hasConnected = true;
      done(failure === undefined ? undefined : this.#ended(failure), response);
    });
  }

  stream(path: string, options: RpcOptions, handlers: StreamHandlers): ClientStream {
    return this.#channel().stream(path, options, {
      onMessage: (message) => {
        this.#route.hasConnected = true;
        return handlers.onMessage(message);
      },
      onEnd: (status) => handlers.onEnd(this.#ended(status)),
      onDrain: () => handlers.onDrain?.(),
    });
  }

  close(): void {
    this.#isClosed = true;
    this.#leg.channel.close();
  }

  #channel(): MinimalChannel {
    const before = this.#leg;
    if (!this.#hasFailed || this.#isClosed) return before.channel;
    this.#hasFailed = false;
    if (before.channel.state === 'ready') return before.channel;
    try {
      this.#leg = this.#connect(before);
    } catch (error) {
      this.#leg = failingLeg(this.address, error);
    }
    // Close the old channel in a microtask: closing fails its waiting calls, whose callbacks must not run while another
    // caller is starting a call.
    if (this.#leg !== before) queueMicrotask(() => before.channel.close());
    return this.#leg.channel;
  }

  #ended(status: Status): Status {
    if (status.unsent !== true) this.#route.hasConnected = true;
    if (status.code !== StatusCode.UNAVAILABLE && status.code !== StatusCode.DEADLINE_EXCEEDED) return status;
    this.#hasFailed ||= status.unsent === true;
    if (this.#leg.target === undefined) return status;
    return { ...status, message: explained(status.message, this.#route) };
  }
}

function failingLeg(address: string, error: unknown): Leg {
  const message = error instanceof Error ? error.message : String(error);
  const status: Status = { code: StatusCode.UNAVAILABLE, message, unsent: true };
  const channel: Channel = {
    address,
    state: 'transientFailure',
    bytesReceived: 0,
    bytesSent: 0,
    unary(_path, _request, _options, done) {
      queueMicrotask(() => done(status, undefined));
      return () => {};
    },
    stream(_path, _options, handlers) {
      queueMicrotask(() => handlers.onEnd(status));
      return { send: () => true, end() {}, cancel() {} };
    },
    close() {},
  };
  return { target: undefined, channel };
}
