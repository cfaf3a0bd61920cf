import type { etcdserverpb } from '@tikv-client/etcd-proto';
import type { Logger, Timer } from '@tikv-client/runtime';
import type { Status } from '@tikv-client/http2';
import type { WireRange } from '../arguments/key-range.js';
import { EtcdError, kindOfText } from '../call/etcd-error.js';
import { headerOf } from '../call/response-header.js';
import type { KeyPrefix } from '../kv/key-prefix.js';
import { HistoryCheck } from './history-check.js';
import type { Suspect } from './history-check.js';
import { WatchPosition } from './watch-position.js';
import { WatchStream } from './watch-stream.js';
import type { WatchStreamDeps } from './watch-stream.js';
import { WatchQueue } from './watch.js';

export interface WatchHubDeps extends WatchStreamDeps {
  readonly logger: Logger;
  readonly bufferBytes: number;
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
 * The state of a watch.
 *
 * - `idle`: not requested, because there is no stream or the consumer's buffer is full.
 * - `asked`: the create request has been sent and not yet acknowledged.
 * - `live`: events arrive under `id`. They are dropped if they come from another cluster (`isForeign`).
 * - `over`: closed or failed.
 */
type WatchState =
  | { readonly kind: 'idle' | 'over'; readonly stream?: undefined }
  | { readonly kind: 'asked'; readonly stream: Stream }
  | { readonly kind: 'live'; readonly stream: Stream; readonly id: bigint; readonly isForeign: boolean };

interface Watched {
  readonly subject: WatchSubject;
  readonly position: WatchPosition;
  readonly queue: WatchQueue;
  readonly onCreated: () => void;
  state: WatchState;
}

type Stream = WatchStream<Watched>;

export interface Opened {
  readonly watch: WatchQueue;
  /** Fails the watch with an error that its consumer receives. */
  readonly fail: (reason: unknown) => void;
}

/** The prefix that grpc-go adds when it formats a status as text. */
const goStatus = /^rpc error: code = \w+ desc = /;
/** How etcd's gRPC proxy rejects a watch when it loses the member that checks the permission. */
const goOutage = /^rpc error: code = (?:Unavailable|Canceled|DeadlineExceeded) /;

const firstPauseMs = 50;
const maxPauseMs = 1_000;
/** How many times the timeouts for an unresponsive member can double. */
const maxDoublings = 6;
/** The most streams that stay open with a rejected token. Beyond it, the watches of the smallest one move. */
const maxRetiredStreams = 16;

/**
 * Multiplexes all watches of a client on one stream. If the stream breaks, each watch resumes on the next member, from
 * its first undelivered revision. A watch with a slow consumer is cancelled on the server, and later recreated in the
 * same way.
 *
 * A stream cannot change its token. Once a member rejects that token for a new watch, the stream is retired: it keeps
 * serving its watches, and new watches use a new stream.
 */
export class WatchHub {
  readonly #deps: WatchHubDeps;
  readonly #watched = new Set<Watched>();
  readonly #history: HistoryCheck;
  /** The stream for new watches. */
  #stream: Stream | undefined;
  readonly #retired = new Set<Stream>();
  /** The stream whose token must be replaced before the next one opens. */
  #rejected: Pick<Stream, 'token'> | undefined;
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
  }

  #request(watched: Watched): void {
    if (watched.state.kind !== 'idle' || this.#closed) return;
    const stream = this.#stream;
    if (stream === undefined) return this.#connect();
    watched.state = { kind: 'asked', stream };
    watched.position.restart();
    const { range, prevKv, filters } = watched.subject;
    stream.create(watched, {
      ...range,
      prevKv,
      filters,
      startRevision: watched.position.next,
      watchId: 0n,
      fragment: true,
      // These periodic notifications are in order with the events on every etcd release. They are the only ones from a
      // member that the stream cannot request progress from.
      progressNotify: true,
    });
  }

  /** Schedules the requests of the idle watches, and the opening of a stream if there is none. */
  #connect(): void {
    if (this.#retry !== undefined || this.#opening) return;
    this.#retry = this.#deps.clock.setTimer(this.#pauseMs, () => void this.#open());
  }

  async #open(): Promise<void> {
    const { tokens } = this.#deps.caller;
    this.#retry = undefined;
    this.#opening = true;
    try {
      if (tokens.missing || this.#rejected !== undefined) await tokens.renew(this.#rejected?.token);
    } catch (error) {
      this.#opening = false;
      return this.#withoutToken(error);
    }
    this.#opening = false;
    this.#rejected = undefined;
    const idle = this.#idle();
    if (this.#closed || idle.length === 0) return;
    this.#stream ??= this.#newStream();
    for (const watched of idle) if (watched.queue.bytes === 0) this.#request(watched);
  }

  #idle(): Watched[] {
    return [...this.#watched].filter(({ state }) => state.kind === 'idle');
  }

  #newStream(): Stream {
    const stream: Stream = new WatchStream(this.#deps, 2 ** Math.min(this.#failures, maxDoublings), {
      onCreated: (watched, response) => this.#created(stream, watched, response),
      onCanceled: (watched, response) => {
        if (watched.state.kind !== 'over') this.#canceled(stream, watched, response);
        this.#closeIfUnused(stream);
      },
      onResponse: (watched, response) => this.#take(watched, response),
      onEnd: (status) => this.#ended(stream, status),
      onBroken: (why) => this.#abandon(stream, why),
    });
    return stream;
  }

  #take(watched: Watched, response: etcdserverpb.WatchResponse): void {
    if (this.#isForeign(watched, response)) return;
    for (const { kv, prevKv } of response.events) watched.subject.prefix.strip([kv, prevKv]);
    const batch = watched.position.take(response);
    if (batch === undefined || (batch.events.length === 0 && !watched.subject.progress)) return;
    watched.queue.push(batch);
    if (watched.queue.bytes > this.#deps.bufferBytes) this.#release(watched, 'idle');
  }

  #created(stream: Stream, watched: Watched, response: etcdserverpb.WatchResponse): void {
    const isOver = watched.state.kind === 'over';
    watched.state = { kind: 'live', stream, id: response.watchId, isForeign: false };
    if (isOver) return this.#release(watched, 'over');
    // Reset the backoff only on success. Otherwise a member that rejects every watch would be retried in a tight loop.
    this.#pauseMs = 0;
    this.#failures = 0;
    this.#trouble = undefined;
    const { position, queue } = watched;
    const revision = response.header?.revision ?? 0n;
    position.created(revision);
    const isForeign = this.#isForeign(watched, response);
    if (!isForeign && revision + 1n < position.next) this.#checkHistory(watched, undefined);
    queue.begin(position.next, headerOf(response));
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
  #canceled(stream: Stream, watched: Watched, response: etcdserverpb.WatchResponse): void {
    watched.state = { kind: 'idle' };
    const { compactRevision } = response;
    const cancelReason = response.cancelReason.replace(goStatus, '');
    if (compactRevision > 0n) {
      const message = `revision ${watched.position.next} has been compacted; the oldest available revision is ${compactRevision}`;
      return this.#fail(watched, new EtcdError({ kind: 'compacted', message, compactRevision }));
    }
    const { kind } = this.#deps.caller.judge({ code: 2, message: cancelReason }, stream.endpoint);
    if (kind === 'authenticate') return this.#retire(stream);
    const isOutage = kind === 'again' || kind === 'unknown' || goOutage.test(response.cancelReason);
    if (isOutage || cancelReason === '') return this.#abandon(stream, cancelReason);
    const { endpoint } = stream;
    this.#fail(watched, new EtcdError({ kind: kindOfText(cancelReason), message: cancelReason, endpoint }));
  }

  /** Takes a watch off its stream. */
  #release(watched: Watched, kind: 'idle' | 'over'): void {
    const { state } = watched;
    watched.state = { kind };
    if (state.kind !== 'live') return;
    state.stream.cancel(state.id);
    this.#closeIfUnused(state.stream);
  }

  #drop(watched: Watched): void {
    // The next watch should not wait for the same unresponsive member.
    if (watched.state.kind === 'asked') this.#deps.endpoints.noteUnable(watched.state.stream.endpoint);
    this.#release(watched, 'over');
    this.#watched.delete(watched);
    if (this.#watched.size === 0) this.#closeStreams();
  }

  /** Closes all streams. Without watches they would needlessly keep the process alive and occupy the member. */
  #closeStreams(): void {
    this.#retry?.cancel();
    this.#retry = undefined;
    this.#pauseMs = 0;
    this.#trouble = undefined;
    for (const stream of [this.#stream, ...this.#retired]) stream?.close('no watches are left');
    this.#stream = undefined;
    this.#retired.clear();
  }

  #closeIfUnused(stream: Stream): void {
    if (stream.size === 0 && this.#retired.delete(stream)) stream.close('no watches are left');
  }

  #fail(watched: Watched, reason: unknown): void {
    this.#drop(watched);
    watched.queue.fail(reason);
  }

  #ended(stream: Stream, status: Status): void {
    const { caller } = this.#deps;
    const verdict = caller.judge(status, stream.endpoint);
    if (verdict.kind !== 'authenticate') caller.noteFailure(stream.endpoint, verdict);
    else if (stream === this.#stream) this.#rejected = stream;
    this.#abandon(stream, verdict.reason.message);
  }

  /** Stops using a stream for new watches, and requests the rejected watch again with a new token. */
  #retire(stream: Stream): void {
    const isCurrent = stream === this.#stream;
    if (isCurrent) {
      this.#stream = undefined;
      this.#rejected = stream;
      this.#retired.add(stream);
      for (const watched of stream.withdraw()) if (watched.state.kind === 'asked') watched.state = { kind: 'idle' };
      this.#closeIfUnused(stream);
    }
    this.#connect();
    if (isCurrent) this.#backOff();
    if (this.#retired.size <= maxRetiredStreams) return;
    const smallest = [...this.#retired].reduce((least, other) => (other.size <= least.size ? other : least));
    this.#abandon(smallest, 'too many streams have an expired auth token');
  }

  /**
   * Handles a failed token fetch. A rejection by etcd is permanent, so it fails the watches that wait for the token.
   * Other errors may be transient.
   */
  #withoutToken(error: unknown): void {
    if (error instanceof EtcdError) for (const watched of this.#idle()) this.#fail(watched, error);
    this.#reopen(error instanceof Error ? error.message : String(error));
  }

  /** Closes a stream, and resumes its watches on another one. */
  #abandon(stream: Stream, why: string): void {
    if (stream === this.#stream) this.#stream = undefined;
    this.#retired.delete(stream);
    this.#failures += 1;
    stream.close('the watches are moving to another stream');
    for (const watched of this.#watched) if (watched.state.stream === stream) watched.state = { kind: 'idle' };
    this.#reopen(why);
  }

  #reopen(why: string): void {
    const idle = this.#idle();
    if (this.#closed || idle.length === 0) return;
    this.#trouble = why;
    this.#deps.logger.warn('watches are interrupted', { why, watches: idle.length });
    this.#connect();
    this.#backOff();
    const outage = new EtcdError(
      { kind: 'unavailable', message: `the watch is interrupted: ${why}` },
      { trace: false },
    );
    for (const watched of idle) this.#noteConnection(watched, outage);
  }

  #backOff(): void {
    this.#pauseMs = Math.min(maxPauseMs, Math.max(firstPauseMs, this.#pauseMs * 2));
  }

  #noteConnection({ queue, subject }: Watched, outage: EtcdError | undefined): void {
    const connected = outage === undefined;
    if (queue.connected === connected) return;
    queue.noteConnected(connected);
    subject.onConnectionChange(outage);
  }
}
