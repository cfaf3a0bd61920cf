import { watchMethods } from '@tikv-client/etcd-proto';
import type { etcdserverpb } from '@tikv-client/etcd-proto';
import type { Clock, Logger, Timer } from '@tikv-client/runtime';
import type { ClientStream, Status } from '@tikv-client/http2';
import type { Endpoints } from '@tikv-client/http2/building-blocks';
import type { WireRange } from '../arguments/key-range.js';
import type { EtcdCaller } from '../call/etcd-caller.js';
import { EtcdError, kindOfText } from '../call/etcd-error.js';
import { connectTimeoutMs } from '../call/options.js';
import type { KeyPrefix } from '../kv/key-prefix.js';
import { Fifo } from './fifo.js';
import { HistoryCheck } from './history-check.js';
import type { Suspect } from './history-check.js';
import { WatchPosition } from './watch-position.js';
import { WatchQueue } from './watch.js';

export interface WatchHubDeps {
  readonly caller: EtcdCaller;
  readonly endpoints: Endpoints;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly bufferBytes: number;
  /** The wait for a member to create a watch before trying the next member. It doubles after each failure. */
  readonly answerMs: number;
}

/** The parameters of a watch, apart from its start revision. */
export interface WatchSubject {
  /** The watched range in full keys, which include the namespace's `prefix`. */
  readonly range: WireRange;
  readonly prefix: KeyPrefix;
  readonly prevKv: boolean;
  /** Whether the consumer wants progress notifications. */
  readonly progress: boolean;
  /** The cluster that the start revision belongs to. With `undefined` or 0, it is the first cluster that responds. */
  readonly clusterId: bigint | undefined;
  readonly filters: etcdserverpb.WatchCreateRequest_FilterType[];
  /** Called with the cause when an established watch is interrupted, and without one whenever a member begins to serve it. */
  readonly onConnectionChange: (outage: EtcdError | undefined) => void;
}

/**
 * The state of a watch on the stream.
 *
 * - `idle`: not requested, because there is no stream or the consumer's buffer is full.
 * - `asked`: the create request has been sent and not yet acknowledged.
 * - `live`: events arrive under `id`. They are dropped if they come from another cluster (`isForeign`).
 * - `over`: closed or failed.
 */
type WatchState =
  | { readonly kind: 'idle' | 'asked' | 'over' }
  | { readonly kind: 'live'; readonly id: bigint; readonly isForeign: boolean };

interface Watched {
  readonly subject: WatchSubject;
  readonly position: WatchPosition;
  readonly queue: WatchQueue;
  readonly onCreated: () => void;
  state: WatchState;
}

interface OpenStream {
  readonly endpoint: string;
  readonly token: string | undefined;
  readonly call: ClientStream;
  /** The pending create requests. The server acknowledges them in order. */
  readonly pending: Fifo<Watched>;
  readonly live: Map<bigint, Watched>;
  /** The timer that abandons an unresponsive member. It is cancelled when a watch has been created. */
  timeout: Timer | undefined;
}

export interface Opened {
  readonly watch: WatchQueue;
  /** Fails the watch with an error that its consumer receives. */
  readonly fail: (reason: unknown) => void;
}

/** The prefix that grpc-go adds when it formats a status as text. */
const goStatus = /^rpc error: code = \w+ desc = /;

const firstPauseMs = 50;
const maxPauseMs = 1_000;
/** How many times the timeouts for an unresponsive member can double. */
const maxDoublings = 6;

/**
 * Multiplexes all watches of a client on one stream. If the stream breaks, each watch resumes on the next member, from
 * its first undelivered revision. A watch with a slow consumer is cancelled on the server, and later recreated in the
 * same way.
 */
export class WatchHub {
  readonly #deps: WatchHubDeps;
  readonly #watched = new Set<Watched>();
  readonly #history: HistoryCheck;
  #stream: OpenStream | undefined;
  #retry: Timer | undefined;
  /** A token is being fetched for the next stream. */
  #opening = false;
  #pauseMs = 0;
  /** The number of consecutive streams on which no watch was created. */
  #failures = 0;
  #closed = false;
  #trouble: string | undefined;

  constructor(deps: WatchHubDeps) {
    this.#deps = deps;
    this.#history = new HistoryCheck(deps.caller, deps.clock);
  }

  /** Why the watches are currently interrupted, or `undefined` if they are not. */
  get trouble(): string | undefined {
    return this.#trouble;
  }

  /**
   * Opens a watch. `onCreated` is called each time a member creates the watch, so also after a reconnection. A `from`
   * of 0 selects only future changes.
   */
  open(subject: WatchSubject, from: bigint, onCreated: () => void): Opened {
    const queue = new WatchQueue({
      onDrained: () => this.#request(watched),
      onClosed: () => this.#drop(watched),
    });
    queue.noteCluster(subject.clusterId ?? 0n);
    const watched: Watched = {
      subject,
      position: new WatchPosition(from),
      queue,
      onCreated,
      state: { kind: 'idle' },
    };
    this.#watched.add(watched);
    this.#request(watched);
    return { watch: queue, fail: (reason) => this.#fail(watched, reason) };
  }

  close(reason: Error): void {
    this.#closed = true;
    for (const watched of this.#watched) this.#fail(watched, reason);
    this.#closeStream();
  }

  #request(watched: Watched): void {
    if (watched.state.kind !== 'idle' || this.#closed) return;
    const stream = this.#stream;
    if (stream === undefined) return this.#connect();
    watched.state = { kind: 'asked' };
    watched.position.restart();
    stream.pending.push(watched);
    const { range, prevKv, filters } = watched.subject;
    const createRequest = {
      ...range,
      prevKv,
      filters,
      startRevision: watched.position.next,
      watchId: 0n,
      fragment: true,
      // Always set. Otherwise a watch of idle keys would stay at a revision that is compacted by the time it has to
      // resume.
      progressNotify: true,
    };
    this.#send(stream, { requestUnion: { $case: 'createRequest', createRequest } });
  }

  /** Schedules the opening of the stream, unless it is open or already being opened. */
  #connect(): void {
    if (this.#retry !== undefined || this.#opening || this.#stream !== undefined) return;
    this.#retry = this.#deps.clock.setTimer(this.#pauseMs, () => void this.#open());
  }

  async #open(): Promise<void> {
    const { caller, endpoints } = this.#deps;
    this.#retry = undefined;
    this.#opening = true;
    try {
      if (caller.tokens.missing) await caller.tokens.renew(undefined);
    } catch (error) {
      this.#opening = false;
      return this.#withoutToken(error);
    }
    this.#opening = false;
    if (this.#closed || this.#watched.size === 0) return;
    const [endpoint] = endpoints.inOrder() as [string];
    const options = { deadline: Infinity, metadata: caller.metadata() };
    const pending = new Fifo<Watched>();
    const live = new Map<bigint, Watched>();
    const call = endpoints.channel(endpoint).stream(watchMethods.Watch.path, options, {
      onMessage: (bytes) => this.#take(stream, bytes),
      onEnd: (status) => this.#ended(stream, status),
    });
    const stream: OpenStream = { endpoint, token: caller.tokens.current, call, pending, live, timeout: undefined };
    this.#stream = stream;
    this.#startTimeout(stream);
    for (const watched of this.#watched) if (watched.queue.bytes === 0) this.#request(watched);
  }

  /** Starts the timer that switches to the next member if this one is slow to connect or respond. */
  #startTimeout(stream: OpenStream): void {
    const { clock, endpoints, answerMs } = this.#deps;
    if (endpoints.addresses.length < 2) return;
    const factor = 2 ** Math.min(this.#failures, maxDoublings);
    const giveUp = (why: string): void => {
      stream.timeout = undefined;
      if (stream !== this.#stream) return;
      endpoints.noteUnable(stream.endpoint);
      this.#abandon(stream, `${stream.endpoint} ${why}`);
    };
    stream.timeout = clock.setTimer(connectTimeoutMs * factor, () => {
      if (endpoints.channel(stream.endpoint).state !== 'ready') return giveUp('cannot connect');
      stream.timeout = clock.setTimer(answerMs * factor, () => {
        if (stream.pending.length > 0) giveUp('no response');
      });
    });
  }

  #take(stream: OpenStream, bytes: Uint8Array): void {
    if (stream !== this.#stream) return;
    let response: etcdserverpb.WatchResponse;
    try {
      response = watchMethods.Watch.response.decode(bytes);
    } catch (error) {
      return this.#abandon(stream, `malformed response: ${String(error)}`);
    }
    this.#deps.endpoints.noteSuccess(stream.endpoint);
    if (response.created) return this.#created(stream, response);
    const watched = stream.live.get(response.watchId);
    if (watched === undefined) return;
    if (response.canceled) {
      stream.live.delete(response.watchId);
      return this.#onCanceled(stream, watched, response);
    }
    if (this.#isForeign(watched, response)) return;
    for (const { kv, prevKv } of response.events) watched.subject.prefix.strip([kv, prevKv]);
    const batch = watched.position.take(response);
    if (batch === undefined || (batch.events.length === 0 && !watched.subject.progress)) return;
    watched.queue.push(batch);
    if (watched.queue.bytes > this.#deps.bufferBytes) this.#pause(stream, watched, response.watchId);
  }

  #created(stream: OpenStream, response: etcdserverpb.WatchResponse): void {
    const watched = stream.pending.shift();
    if (watched === undefined) return;
    if (watched.state.kind === 'over') return this.#cancel(stream, response.watchId);
    if (response.canceled) return this.#onCanceled(stream, watched, response);
    // Reset the backoff only on success. Otherwise a member that rejects every watch would be retried in a tight loop.
    this.#pauseMs = 0;
    this.#failures = 0;
    this.#trouble = undefined;
    stream.timeout?.cancel();
    const { position, queue } = watched;
    const revision = response.header?.revision ?? 0n;
    watched.state = { kind: 'live', id: response.watchId, isForeign: false };
    stream.live.set(response.watchId, watched);
    position.created(revision);
    const isForeign = this.#isForeign(watched, response);
    if (!isForeign && revision + 1n < position.next) this.#checkHistory(watched, undefined);
    queue.begin(position.next);
    if (!isForeign) this.#noteConnection(watched, undefined);
    watched.onCreated();
  }

  /**
   * Whether a live watch has reached another cluster than the one it began in. The first response from another cluster
   * starts a `HistoryCheck`, which fails the watch. A cluster ID of 0 proves nothing: etcd's gRPC proxy omits the ID
   * when it coalesces watches.
   */
  #isForeign(watched: Watched, { header }: etcdserverpb.WatchResponse): boolean {
    const { state, queue } = watched;
    if (state.kind !== 'live') return false;
    if (state.isForeign) return true;
    const found = header?.clusterId ?? 0n;
    queue.noteCluster(found);
    if (found === 0n || found === queue.clusterId) return false;
    watched.state = { ...state, isForeign: true };
    this.#checkHistory(watched, { expected: queue.clusterId, found });
    return true;
  }

  #checkHistory(watched: Watched, clusters: Suspect['clusters']): void {
    const fail = (error: EtcdError): void => this.#fail(watched, error);
    this.#history.add({ key: watched.subject.range.key, next: watched.position.next, clusters, fail });
  }

  /** Handles the server's cancellation of one watch. */
  #onCanceled(stream: OpenStream, watched: Watched, response: etcdserverpb.WatchResponse): void {
    watched.state = { kind: 'idle' };
    const { compactRevision } = response;
    const cancelReason = response.cancelReason.replace(goStatus, '');
    if (compactRevision > 0n) {
      const message = `revision ${watched.position.next} has been compacted; the oldest available revision is ${compactRevision}`;
      return this.#fail(watched, new EtcdError({ kind: 'compacted', message, compactRevision }));
    }
    const { kind } = this.#deps.caller.judge({ code: 2, message: cancelReason }, stream.endpoint);
    if (kind === 'authenticate') return this.#renewToken(stream);
    if (kind === 'again' || cancelReason === '') return this.#abandon(stream, cancelReason);
    const { endpoint } = stream;
    this.#fail(watched, new EtcdError({ kind: kindOfText(cancelReason), message: cancelReason, endpoint }));
  }

  #pause(stream: OpenStream, watched: Watched, id: bigint): void {
    watched.state = { kind: 'idle' };
    stream.live.delete(id);
    this.#cancel(stream, id);
  }

  #cancel(stream: OpenStream, watchId: bigint): void {
    this.#send(stream, { requestUnion: { $case: 'cancelRequest', cancelRequest: { watchId } } });
  }

  #drop(watched: Watched): void {
    const { state } = watched;
    watched.state = { kind: 'over' };
    this.#watched.delete(watched);
    const stream = this.#stream;
    if (stream !== undefined && state.kind === 'live') {
      stream.live.delete(state.id);
      this.#cancel(stream, state.id);
    }
    // The next watch should not wait for the same unresponsive member.
    if (stream !== undefined && state.kind === 'asked') this.#deps.endpoints.noteUnable(stream.endpoint);
    if (this.#watched.size === 0) this.#closeStream();
  }

  /** Closes the stream. Without watches it would needlessly keep the process alive and occupy the member. */
  #closeStream(): void {
    this.#retry?.cancel();
    this.#retry = undefined;
    this.#pauseMs = 0;
    this.#trouble = undefined;
    const stream = this.#stream;
    this.#stream = undefined;
    stream?.timeout?.cancel();
    stream?.call.cancel('no watches are left');
  }

  #fail(watched: Watched, reason: unknown): void {
    this.#drop(watched);
    watched.queue.fail(reason);
  }

  #ended(stream: OpenStream, status: Status): void {
    if (stream !== this.#stream) return;
    const { caller } = this.#deps;
    const verdict = caller.judge(status, stream.endpoint);
    if (verdict.kind === 'authenticate') return this.#renewToken(stream);
    caller.noteFailure(stream.endpoint, verdict);
    this.#abandon(stream, verdict.reason.message);
  }

  #renewToken(stream: OpenStream): void {
    void this.#deps.caller.tokens.renew(stream.token).then(
      () => this.#abandon(stream, 'the auth token has expired'),
      (error: unknown) => {
        if (stream !== this.#stream) return;
        this.#leave(stream);
        this.#withoutToken(error);
      },
    );
  }

  /**
   * Handles a failed token fetch. A rejection by etcd is permanent, so it fails the watches. Other errors may be
   * transient.
   */
  #withoutToken(error: unknown): void {
    if (error instanceof EtcdError) for (const watched of this.#watched) this.#fail(watched, error);
    this.#reopen(error instanceof Error ? error.message : String(error));
  }

  /** Closes a stream, and resumes its watches on a new one. */
  #abandon(stream: OpenStream, why: string): void {
    if (stream !== this.#stream) return;
    this.#leave(stream);
    this.#reopen(why);
  }

  #leave(stream: OpenStream): void {
    this.#stream = undefined;
    this.#failures += 1;
    stream.timeout?.cancel();
    stream.call.cancel('the watches are moving to another stream');
    for (const watched of this.#watched) watched.state = { kind: 'idle' };
  }

  #reopen(why: string): void {
    if (this.#closed || this.#watched.size === 0) return;
    this.#trouble = why;
    this.#deps.logger.warn('watches are interrupted', { why, watches: this.#watched.size });
    this.#connect();
    this.#pauseMs = Math.min(maxPauseMs, Math.max(firstPauseMs, this.#pauseMs * 2));
    const outage = new EtcdError(
      { kind: 'unavailable', message: `the watch is interrupted: ${why}` },
      { trace: false },
    );
    for (const watched of this.#watched) this.#noteConnection(watched, outage);
  }

  #noteConnection({ queue, subject }: Watched, outage: EtcdError | undefined): void {
    const connected = outage === undefined;
    if (queue.connected === connected) return;
    queue.noteConnected(connected);
    subject.onConnectionChange(outage);
  }

  #send(stream: OpenStream, request: etcdserverpb.WatchRequest): void {
    stream.call.send(watchMethods.Watch.request.encode(request));
  }
}
