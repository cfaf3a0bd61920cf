import type {
  Channel,
  ChannelOptions,
  Handlers,
  Listener,
  MemoryNetwork,
  RpcOptions,
  Server,
  ServerCall,
  ServerOptions,
  StreamHandler,
  Transport,
} from '@tikv-client/transport';
import type { Lifetime } from './lifetime.js';
import type { MachineClock } from './machine-clock.js';
import { wrapChannel } from './wrap-channel.js';

/**
 * One machine's view of the network, with deadlines on that machine's clock. When its process dies, the peers see their
 * connections break, and the dead process receives no callbacks.
 */
export class MachineNetwork implements Transport, Listener {
  readonly #name: string;
  readonly #network: MemoryNetwork;
  readonly #lifetime: Lifetime;
  readonly #clock: MachineClock;
  readonly #channels = new Set<Channel>();
  readonly #servers = new Set<Server>();

  constructor(name: string, network: MemoryNetwork, lifetime: Lifetime, clock: MachineClock) {
    this.#name = name;
    this.#network = network;
    this.#lifetime = lifetime;
    this.#clock = clock;
  }

  open(address: string, options: ChannelOptions = {}): Channel {
    const lifetime = this.#lifetime;
    const channel = this.#network.from(this.#name).open(address, options);
    if (lifetime.over) channel.close();
    else this.#channels.add(channel);
    return wrapChannel(channel, {
      unary: (path, request, rpc, done) => channel.unary(path, request, this.#sent(rpc), lifetime.guard(done)),
      stream: (path, rpc, handlers) =>
        channel.stream(path, this.#sent(rpc), {
          onMessage: lifetime.guard((message) => handlers.onMessage(message)),
          onEnd: lifetime.guard((status) => handlers.onEnd(status)),
          onDrain: lifetime.guard(() => handlers.onDrain?.()),
        }),
      close: () => {
        this.#channels.delete(channel);
        channel.close();
      },
    });
  }

  async listen(handlers: Handlers, options: ServerOptions): Promise<Server> {
    const { unary = {}, stream = {}, http } = handlers;
    const lifetime = this.#lifetime;
    const guarded: Handlers = {
      unary: Object.fromEntries(
        Object.entries(unary).map(([path, handler]) => [
          path,
          (request, call) => lifetime.follow(Promise.resolve(handler(request, this.#received(call)))),
        ]),
      ),
      stream: Object.fromEntries(Object.entries(stream).map(([path, handler]) => [path, this.#stream(handler)])),
      http: http === undefined ? undefined : (request) => lifetime.follow(Promise.resolve(http(request))),
    };
    const server = await lifetime.follow(this.#network.listen(guarded, options));
    this.#servers.add(server);
    return {
      address: server.address,
      close: (how) => {
        this.#servers.delete(server);
        return lifetime.follow(server.close(how));
      },
    };
  }

  /** Closes the channels and servers of a dead process. */
  async breakAll(): Promise<void> {
    for (const channel of this.#channels) channel.close();
    await Promise.all([...this.#servers].map((server) => server.close()));
  }

  #sent(rpc: RpcOptions): RpcOptions {
    return { ...rpc, deadline: this.#clock.toWorld(rpc.deadline) };
  }

  #received(call: ServerCall): ServerCall {
    return {
      path: call.path,
      metadata: call.metadata,
      peer: call.peer,
      deadline: this.#clock.toOwn(call.deadline),
      get signal() {
        return call.signal;
      },
      sendMetadata: (metadata) => call.sendMetadata(metadata),
      setTrailers: (metadata) => call.setTrailers(metadata),
    };
  }

  #stream(handler: StreamHandler): StreamHandler {
    const lifetime = this.#lifetime;
    return (stream, call) => {
      const inner = handler(stream, this.#received(call));
      return {
        onMessage: lifetime.guard((message) => inner.onMessage(message)),
        onHalfClose: lifetime.guard(() => inner.onHalfClose?.()),
        onClose: lifetime.guard(() => inner.onClose?.()),
        onDrain: lifetime.guard(() => inner.onDrain?.()),
      };
    };
  }
}
