import { AsyncResource } from 'node:async_hooks';
import type { Clock, Logger, Timer } from '@tikv-client/runtime';
import { StatusCode } from '@tikv-client/http2';
import type {
  CloseOptions,
  Handlers,
  HttpRequest,
  HttpResponse,
  Metadata,
  Server,
  ServerOptions,
  Status,
} from '@tikv-client/http2';
import { StreamServing, UnaryServing } from '@tikv-client/http2/building-blocks';
import type { ServedCall, ServerWire } from '@tikv-client/http2/building-blocks';
import type { ClientConnection, ClientHalf, ServedConnection, ServerHalf } from './halves.js';

const defaultMaxReceiveBytes = 256 * 1024 * 1024;

/** A server at one address of a `MemoryNetwork`. */
export class MemoryServer implements Server {
  readonly address: string;
  readonly handlers: Handlers;
  readonly options: ServerOptions;
  readonly deps: { readonly clock: Clock; readonly logger: Logger };
  readonly #connections = new Map<ClientConnection, Set<MemoryServerCall>>();
  readonly #onClose: (server: MemoryServer) => void;
  readonly #grpcFrom: Promise<void> | undefined;
  /** Calls start in the async context of `listen`, as they do behind a socket, and not in that of a client. */
  readonly #context = new AsyncResource('MemoryServer');
  /**
   * Whether new calls are rejected. During the grace period, calls made before the client received GOAWAY are still
   * served.
   */
  #isOver = false;
  #closing: Promise<void> | undefined;
  #onEmpty: (() => void) | undefined;

  constructor(
    address: string,
    handlers: Handlers,
    options: ServerOptions,
    deps: { readonly clock: Clock; readonly logger: Logger },
    onClose: (server: MemoryServer) => void,
  ) {
    this.address = address;
    this.handlers = handlers;
    this.options = options;
    this.deps = deps;
    this.#onClose = onClose;
    this.#grpcFrom = options.grpcFrom?.catch(() => undefined);
  }

  accept(connection: ClientConnection): ServedConnection | string {
    const { tls } = connection.dialing;
    if ((this.options.tls === undefined) !== (tls === undefined)) {
      return tls === undefined ? 'the server speaks TLS only' : 'TLS: the server does not speak TLS';
    }
    if (this.options.tls?.clientCa !== undefined && tls?.cert === undefined)
      return 'TLS: a client certificate is required';
    const calls = new Set<MemoryServerCall>();
    this.#connections.set(connection, calls);
    return {
      from: this.#grpcFrom,
      open: (call, from) => {
        const served = new MemoryServerCall(call, from, this, (over) => calls.delete(over));
        if (this.#isOver) {
          served.sendStatus({ code: StatusCode.UNAVAILABLE, message: 'the server is going away' });
          return undefined;
        }
        calls.add(served);
        this.#context.runInAsyncScope(() => served.start());
        return served;
      },
      onGone: () => {
        this.#drop(connection);
        for (const call of Array.from(calls)) call.onReset();
      },
    };
  }

  async http(request: HttpRequest): Promise<HttpResponse> {
    const { http } = this.handlers;
    return http === undefined ? { status: 404, body: 'not found\n' } : http(request);
  }

  /** Closes the server. It ignores `keepAddress`, because in-memory addresses are never reassigned automatically. */
  close(options: CloseOptions = {}): Promise<void> {
    this.#closing ??= this.#shutDown(options.graceMs ?? 0);
    return this.#closing;
  }

  async #shutDown(graceMs: number): Promise<void> {
    this.#onClose(this);
    if (graceMs > 0 && this.#connections.size > 0) {
      // Each client disconnects after its last call.
      for (const connection of this.#connections.keys()) connection.toClient.send(0, () => connection.goAway());
      await this.#emptyWithin(graceMs);
    }
    this.#isOver = true;
    for (const [connection, calls] of Array.from(this.#connections)) {
      this.#drop(connection);
      connection.toClient.send(0, () => connection.breakOff('connection closed by the server'));
      for (const call of Array.from(calls)) call.onReset();
    }
  }

  #drop(connection: ClientConnection): void {
    if (this.#connections.delete(connection) && this.#connections.size === 0) this.#onEmpty?.();
  }

  #emptyWithin(graceMs: number): Promise<void> {
    return new Promise((resolve) => {
      const timer = this.deps.clock.setTimer(graceMs, resolve);
      this.#onEmpty = () => {
        timer.cancel();
        resolve();
      };
    });
  }
}

/** The server's half of one call. It passes packets to the handler, and sends the responses as packets. */
export class MemoryServerCall implements ServerWire, ServerHalf {
  readonly peer = 'memory';
  readonly deadline: number;
  readonly #client: ClientHalf;
  readonly #connection: ClientConnection;
  readonly #server: MemoryServer;
  readonly #onOver: (call: MemoryServerCall) => void;
  #timer: Timer | undefined;
  #served: ServedCall | undefined;
  /** The callbacks that wait while the handler is busy, or `undefined` if it is not. */
  #held: (() => void)[] | undefined;
  #over = false;

  constructor(
    client: ClientHalf,
    connection: ClientConnection,
    server: MemoryServer,
    onOver: (call: MemoryServerCall) => void,
  ) {
    this.#client = client;
    this.#connection = connection;
    this.#server = server;
    this.#onOver = onOver;
    this.deadline = server.deps.clock.monotonic() + client.timeoutMs;
  }

  start(): void {
    const { handlers, deps } = this.#server;
    const { path } = this.#client;
    const { clock } = deps;
    if (this.deadline !== Infinity) {
      this.#timer = clock.setTimer(this.deadline - clock.monotonic(), () => {
        this.#end({ code: StatusCode.DEADLINE_EXCEEDED, message: 'deadline exceeded' });
        this.#served?.onCancel();
      });
    }
    const unary = handlers.unary?.[path];
    const stream = handlers.stream?.[path];
    if (unary !== undefined) this.#served = new UnaryServing(path, this, deps, unary);
    else if (stream !== undefined) {
      const serving = new StreamServing(path, this, deps);
      this.#served = serving;
      serving.open(stream);
    } else {
      this.#end({ code: StatusCode.UNIMPLEMENTED, message: `The server does not implement the method ${path}` });
    }
  }

  onMessage(message: Uint8Array): void {
    if (this.#over) return;
    const limit = this.#server.options.maxReceiveBytes ?? defaultMaxReceiveBytes;
    if (message.byteLength <= limit) {
      this.#served?.onMessage(message);
      return;
    }
    const text = `grpc: received message larger than max (${message.byteLength} vs. ${limit})`;
    this.#end({ code: StatusCode.RESOURCE_EXHAUSTED, message: text });
    this.#served?.onCancel();
  }

  whenTaken(step: () => void): void {
    if (this.#held === undefined) step();
    else this.#held.push(step);
  }

  hold(): void {
    this.#held = [];
  }

  release(): void {
    const held = this.#held ?? [];
    this.#held = undefined;
    for (const step of held) step();
  }

  onHalfClose(): void {
    if (!this.#over) this.#served?.onHalfClose();
  }

  /** Called when the client cancels the call or the connection is lost. */
  onReset(): void {
    if (this.#over) return;
    this.#leave();
    this.#served?.onCancel();
  }

  metadata(): Metadata {
    const sent = this.#client.options.metadata ?? [];
    return sent.map(([name, value]) => [name, typeof value === 'string' ? value : new Uint8Array(value)] as const);
  }

  sendMetadata(metadata: Metadata): void {
    if (!this.#over) this.#connection.toClient.send(0, () => this.#client.onMetadata(metadata));
  }

  sendMessage(message: Uint8Array, written: () => void): void {
    if (this.#over) return;
    const copy = new Uint8Array(message);
    this.#connection.toClient.send(copy.byteLength, () => {
      this.#client.onMessage(copy);
      this.#client.whenTaken(() => {
        if (!this.#over) written();
      });
    });
  }

  sendStatus(status: Status): void {
    this.#end(status);
  }

  #end(status: Status): void {
    if (this.#over) return;
    this.#connection.toClient.send(0, () => this.#client.onStatus(status));
    this.#leave();
  }

  #leave(): void {
    this.#over = true;
    this.#timer?.cancel();
    this.#onOver(this);
  }
}
