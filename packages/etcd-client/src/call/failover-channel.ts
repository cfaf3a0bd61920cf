import { leaseMethods, watchMethods } from '@tikv-client/etcd-proto';
import { CallSet } from '@tikv-client/runtime';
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
import { ProxyProbe } from './proxy-probe.js';
import type { Stall } from './stall.js';
import { judgeStatus, movedStatus } from './verdict.js';

interface FailoverDeps extends SearchDeps {
  /** How long a request may go without a response before the member is checked. */
  readonly stallMs: number;
  readonly endpoints: Endpoints;
}

export interface FailoverRpcOptions extends RpcOptions {
  /** Whether the caller repeats the call if it stalls, or if it ends with `movedStatus`. @default false */
  readonly movable?: boolean | undefined;
  /** Called when the call stalls, and again after every further `stallMs`. */
  readonly onStall?: ((stall: Stall) => void) | undefined;
}

interface Connection {
  readonly channel: Channel;
  readonly probe: ProxyProbe;
  readonly calls: CallSet<Call>;
}

interface Call {
  readonly connection: Connection;
  readonly path: string;
  readonly options: FailoverRpcOptions;
  /** When the oldest request without a response was sent, or `Infinity` if there is none. */
  waitingSince: number;
  /** How long a silence lasts before it is a stall. */
  waitMs: number;
  /** When the call stalls, unless its response makes progress. */
  dueAt: number;
  /** Once the response has begun, the channel's `bytesReceived` at the last check. */
  received: number | undefined;
  /** Cancels the call. It is set only while the call may move. */
  cancel: (() => void) | undefined;
  isMoved: boolean;
}

/** The streams that their owners reopen after any failure. */
const movableStreams = new Set([watchMethods.Watch.path, leaseMethods.LeaseKeepAlive.path]);

/** A call that is cancelled sooner than this casts no doubt on the member. */
const minCancelledMs = 250;

/** How often a response that has begun is checked for progress within its `waitMs`. */
const checksPerStall = 4;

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

/** Returns the probe of an address's current connection. `endpoints` must come from `createFailoverEndpoints`. */
export function probeOf(endpoints: Endpoints, address: string): ProxyProbe {
  return (endpoints.channel(address) as FailoverChannel).probe;
}

/**
 * A channel to an address that may lead to several members, such as a load balancer's.
 *
 * A call that fails or stalls starts a `MemberSearch`. If that finds a better connection, new calls use it, and watch
 * streams, lease streams and `movable` calls end with `movedStatus`. All other calls finish on the old connection, so
 * a move never changes the outcome of a write.
 */
class FailoverChannel implements Channel {
  readonly address: string;
  readonly #deps: FailoverDeps;
  readonly #search: MemberSearch;
  readonly #draining = new Set<Connection>();
  #current: Connection;
  /** One timer for all calls, because a timer for each would cost CPU on every call. */
  #timer: Timer | undefined;
  #timerAt = Infinity;

  constructor(address: string, deps: FailoverDeps) {
    this.address = address;
    this.#deps = deps;
    this.#current = connectionOn(deps.open(), deps);
    this.#search = new MemberSearch(deps, {
      current: () => this.#current.channel,
      isWaiting: () => [...this.#current.calls].some(({ waitingSince }) => waitingSince !== Infinity),
      moveTo: (channel) => this.#moveTo(channel),
      alternative: () => this.#alternative(),
      evictStreams: () => {
        deps.endpoints.noteUnable(address);
        for (const call of this.#movableStreams()) move(call);
      },
    });
  }

  get probe(): ProxyProbe {
    return this.#current.probe;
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
    const call = this.#begin(path, options);
    this.#noteRequest(call);
    const { deadline, metadata, checkConnection, movable } = options;
    const onMetadata =
      movable === true ? (): void => this.#checkProgress(call, this.#deps.clock.monotonic()) : undefined;
    const rpc = { deadline, metadata, checkConnection, onMetadata };
    const cancel = call.connection.channel.unary(path, request, rpc, (failure, response) =>
      done(this.#end(call, failure), response),
    );
    if (movable === true) call.cancel = cancel;
    return cancel;
  }

  stream(path: string, options: FailoverRpcOptions, handlers: StreamHandlers): ClientStream {
    const call = this.#begin(path, options);
    const stream = call.connection.channel.stream(path, options, {
      onMessage(message) {
        call.waitingSince = call.dueAt = Infinity;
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
    this.#timer?.cancel();
    for (const { channel } of [this.#current, ...this.#draining]) channel.close();
  }

  #begin(path: string, options: FailoverRpcOptions): Call {
    const call: Call = {
      connection: this.#current,
      path,
      options,
      waitingSince: Infinity,
      waitMs: Infinity,
      dueAt: Infinity,
      received: undefined,
      cancel: undefined,
      isMoved: false,
    };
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
    if (call.waitingSince !== Infinity) return;
    const { clock, stallMs } = this.#deps;
    const now = clock.monotonic();
    // Even a call with a short deadline must have time to reach another member.
    call.waitMs = call.options.movable === true ? Math.min(stallMs, (call.options.deadline - now) / 2) : stallMs;
    call.waitingSince = now;
    call.dueAt = now + call.waitMs;
    this.#wakeAt(call.dueAt);
  }

  /** Postpones the stall while bytes keep arriving, because another request would only compete for the bandwidth. */
  #checkProgress(call: Call, now: number): void {
    const { bytesReceived } = this;
    if (call.received !== bytesReceived) call.dueAt = now + call.waitMs;
    call.received = bytesReceived;
    this.#wakeAt(now + call.waitMs / checksPerStall);
  }

  #wakeAt(time: number): void {
    if (time >= this.#timerAt || this.state === 'closed') return;
    const { clock } = this.#deps;
    this.#timer?.cancel();
    this.#timerAt = time;
    this.#timer = clock.setTimer(Math.max(1, Math.ceil(time - clock.monotonic())), () => this.#findStalls());
    this.#timer.unref();
  }

  #findStalls(): void {
    const { clock, stallMs } = this.#deps;
    const now = clock.monotonic();
    this.#timerAt = Infinity;
    for (const call of this.#current.calls) {
      const hasBegun = call.received !== undefined;
      if (hasBegun) this.#checkProgress(call, now);
      if (call.dueAt <= now) {
        const waitedMs = Math.ceil(now - call.waitingSince);
        if (waitedMs >= stallMs) this.#search.start();
        call.dueAt = (waitedMs >= stallMs ? now : call.waitingSince) + stallMs;
        call.options.onStall?.({ waitedMs, hasBegun });
      }
      this.#wakeAt(call.dueAt);
    }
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
    if (connection.calls.size === 0 && this.#draining.delete(connection)) connection.channel.close();
  }
}

function connectionOn(channel: Channel, deps: FailoverDeps): Connection {
  return { channel, probe: new ProxyProbe(channel, deps.clock, deps.metadata), calls: new CallSet() };
}

/** Ends a call with `movedStatus`, if it may move. */
function move(call: Call): void {
  call.isMoved = call.cancel !== undefined;
  call.cancel?.();
}
