import { leaseMethods, watchMethods } from '@tikv-client/etcd-proto';
import type { Clock, Random, Timer } from '@tikv-client/runtime';
import { StatusCode } from '@tikv-client/http2';
import type {
  Channel,
  ChannelState,
  ClientStream,
  Metadata,
  RpcOptions,
  Status,
  StreamHandlers,
  Transport,
  UnaryDone,
} from '@tikv-client/http2';
import { Endpoints } from '@tikv-client/http2/building-blocks';
import { MemberSearch } from './member-search.js';
import type { SearchDeps } from './member-search.js';
import type { EtcdClientSettings } from './options.js';
import { ProxyHedging } from './proxy-hedging.js';
import { judgeStatus, movedStatus } from './verdict.js';

interface FailoverDeps extends SearchDeps {
  /** How long a request may go without a response before the member is checked. */
  readonly stallMs: number;
  readonly endpoints: Endpoints;
}

export interface FailoverRpcOptions extends RpcOptions {
  /** Whether the call may be hedged, and its caller repeats it if it ends with `movedStatus`. @default false */
  readonly movable?: boolean | undefined;
}

interface Connection {
  readonly channel: Channel;
  readonly hedging: ProxyHedging;
  readonly calls: Set<Call>;
}

interface Call {
  readonly connection: Connection;
  readonly path: string;
  /** When the oldest request without a response was sent, or `Infinity` if there is none. */
  waitingSince: number;
  /** Cancels the call. It is set only while the call may move. */
  cancel: (() => void) | undefined;
  isMoved: boolean;
}

/** The streams that their owners reopen after any failure. */
const movableStreams = new Set([watchMethods.Watch.path, leaseMethods.LeaseKeepAlive.path]);

/** A call that is cancelled sooner than this casts no doubt on the member. */
const minCancelledMs = 250;

/** About as long as an election takes with etcd's defaults. */
const electionMs = 2_000;

/** Creates a client's endpoints, each with a `FailoverChannel`. `metadata` returns the metadata of a health check. */
export function createFailoverEndpoints(
  { endpoints: configured, channel, attemptTimeoutMs: stallMs }: EtcdClientSettings,
  { transport, clock, random }: { readonly transport: Transport; readonly clock: Clock; readonly random: Random },
  metadata: () => Metadata,
): Endpoints {
  // A client that has other addresses to try can wait, so that an ordinary election costs it no new connections.
  const delayMs = (): number => (endpoints.addresses.length > 1 ? Math.min(stallMs, electionMs) : 0);
  const deps = { clock, random, stallMs, metadata, delayMs };
  const open = (address: string): Channel =>
    new FailoverChannel(address, { ...deps, endpoints, open: () => transport.open(address, channel) });
  const endpoints: Endpoints = new Endpoints({ transport: { open }, clock, configured });
  return endpoints;
}

/**
 * A channel to an address that may lead to several members, such as a load balancer's.
 *
 * A call that fails or stalls starts a `MemberSearch`. If that finds a better connection, new calls use it, and watch
 * streams, lease streams and `movable` calls end with `movedStatus`. All other calls finish on the old connection, so
 * a move never changes the outcome of a write. Only a `movable` call is ever sent twice, by `ProxyHedging`.
 */
class FailoverChannel implements Channel {
  readonly address: string;
  readonly #deps: FailoverDeps;
  readonly #search: MemberSearch;
  readonly #draining = new Set<Connection>();
  #current: Connection;
  /** One timer for all calls, because a timer for each would cost CPU on every call. */
  #watchdog: Timer | undefined;

  constructor(address: string, deps: FailoverDeps) {
    this.address = address;
    this.#deps = deps;
    this.#current = connectionOn(deps.open(), deps);
    this.#search = new MemberSearch(deps, {
      current: () => this.#current.channel,
      isWaiting: () => this.#waitingSince() !== Infinity,
      moveTo: (channel) => this.#moveTo(channel),
      alternative: () => this.#alternative(),
      evictStreams: () => {
        deps.endpoints.noteUnable(address);
        for (const call of this.#movableStreams()) move(call);
      },
    });
  }

  get state(): ChannelState {
    return this.#current.channel.state;
  }

  get bytesReceived(): number {
    return this.#current.channel.bytesReceived;
  }

  get bytesSent(): number {
    return this.#current.channel.bytesSent;
  }

  unary(path: string, request: Uint8Array, options: FailoverRpcOptions, done: UnaryDone): () => void {
    const call = this.#begin(path);
    this.#noteRequest(call);
    const sender = options.movable === true ? call.connection.hedging : call.connection.channel;
    const cancel = sender.unary(path, request, options, (failure, response) =>
      done(this.#end(call, failure), response),
    );
    if (options.movable === true) call.cancel = cancel;
    return cancel;
  }

  stream(path: string, options: RpcOptions, handlers: StreamHandlers): ClientStream {
    const call = this.#begin(path);
    const stream = call.connection.channel.stream(path, options, {
      onMessage(message) {
        call.waitingSince = Infinity;
        return handlers.onMessage(message);
      },
      onEnd: (status) => handlers.onEnd(this.#end(call, status) ?? status),
      onDrain: () => handlers.onDrain?.(),
    });
    if (movableStreams.has(path)) call.cancel = () => stream.cancel();
    return {
      send: (message) => {
        this.#noteRequest(call);
        return stream.send(message);
      },
      end: () => stream.end(),
      cancel: (reason) => stream.cancel(reason),
    };
  }

  close(): void {
    this.#search.close();
    this.#watchdog?.cancel();
    for (const connection of [this.#current, ...this.#draining]) close(connection);
  }

  #begin(path: string): Call {
    const call: Call = { connection: this.#current, path, waitingSince: Infinity, cancel: undefined, isMoved: false };
    call.connection.calls.add(call);
    return call;
  }

  /** Returns the status to report for a call that has ended. */
  #end(call: Call, status: Status | undefined): Status | undefined {
    const { connection } = call;
    connection.calls.delete(call);
    call.cancel = undefined;
    if (connection !== this.#current) this.#closeIfDrained(connection);
    else if (status !== undefined && this.#castsDoubt(call, status)) this.#search.start();
    return call.isMoved && status?.code === StatusCode.CANCELLED ? movedStatus : status;
  }

  #castsDoubt({ waitingSince }: Call, status: Status): boolean {
    if (status.code === StatusCode.CANCELLED) return this.#deps.clock.monotonic() - waitingSince >= minCancelledMs;
    const { kind } = judgeStatus(status, this.address, false);
    return kind === 'again' || kind === 'unknown';
  }

  #noteRequest(call: Call): void {
    if (call.waitingSince === Infinity) call.waitingSince = this.#deps.clock.monotonic();
    if (this.#watchdog === undefined) this.#armWatchdog(this.#deps.stallMs);
  }

  #armWatchdog(ms: number): void {
    if (ms === Infinity || this.state === 'closed') return;
    const { clock, stallMs } = this.#deps;
    this.#watchdog = clock.setTimer(ms, () => {
      this.#watchdog = undefined;
      const leftMs = this.#waitingSince() + stallMs - clock.monotonic();
      if (leftMs <= 0) this.#search.start();
      this.#armWatchdog(leftMs <= 0 ? stallMs : Math.ceil(leftMs));
    });
    this.#watchdog.unref();
  }

  #waitingSince(): number {
    let oldest = Infinity;
    for (const { waitingSince } of this.#current.calls) oldest = Math.min(oldest, waitingSince);
    return oldest;
  }

  #movableStreams(): Call[] {
    return [...this.#current.calls].filter(({ path }) => movableStreams.has(path));
  }

  #alternative(): Channel | undefined {
    const { endpoints } = this.#deps;
    const other = endpoints.inOrder().find((address) => address !== this.address);
    const isNeeded = this.state !== 'closed' && this.#movableStreams().length > 0;
    return other !== undefined && isNeeded ? endpoints.channel(other) : undefined;
  }

  #moveTo(channel: Channel): void {
    const old = this.#current;
    this.#current = connectionOn(channel, this.#deps);
    this.#draining.add(old);
    for (const call of old.calls) move(call);
    this.#closeIfDrained(old);
  }

  #closeIfDrained(connection: Connection): void {
    if (connection.calls.size === 0 && this.#draining.delete(connection)) close(connection);
  }
}

function connectionOn(channel: Channel, deps: FailoverDeps): Connection {
  return { channel, hedging: new ProxyHedging(channel, deps), calls: new Set() };
}

function close({ channel, hedging }: Connection): void {
  hedging.close();
  channel.close();
}

/** Ends a call with `movedStatus`, if it may move. */
function move(call: Call): void {
  call.isMoved = call.cancel !== undefined;
  call.cancel?.();
}
