import { etcdserverpb, watchMethods } from '@tikv-client/etcd-proto';
import type { Clock, Timer } from '@tikv-client/runtime';
import type { Channel, ClientStream, Status } from '@tikv-client/http2';
import type { Endpoints } from '@tikv-client/http2/building-blocks';
import type { EtcdCaller } from '../call/etcd-caller.js';
import { connectTimeoutMs } from '../call/options.js';
import { CreateRequests } from './create-requests.js';
import { supportsProgress } from './progress-support.js';

type Response = etcdserverpb.WatchResponse;

export interface WatchStreamDeps {
  readonly caller: EtcdCaller;
  readonly endpoints: Endpoints;
  readonly clock: Clock;
  /** The wait for a member to create a watch before trying the next member. It doubles after each failure. */
  readonly answerMs: number;
}

/** The callbacks of a stream. None is called after `close`. */
export interface WatchStreamEvents<W> {
  onCreated(watch: W, response: Response): void;
  /** The member rejected the watch, or cancelled it later. */
  onCanceled(watch: W, response: Response): void;
  /** Events or a progress notification. */
  onResponse(watch: W, response: Response): void;
  onEnd(status: Status): void;
  /** The stream is still open, but cannot be used. */
  onBroken(why: string): void;
}

interface Live<W> {
  readonly watch: W;
  /** The member's revision when it acknowledged the watch. */
  readonly createdAt: bigint;
  /** The number of progress requests that had been sent by then. */
  readonly requestsBefore: number;
}

/** A create request, either for a watch or to identify the member. */
type Create<W> = { readonly request: etcdserverpb.WatchCreateRequest } & (
  | { readonly watch: W }
  | { readonly onMember: (memberId: bigint) => void }
);

/** The wait for a response to a create request that all others are queued behind. */
const serialTimeoutMs = 10_000;
/** The watch ID of a response to a progress request. */
const allWatches = -1n;
/** The interval of progress requests. A watch of idle keys resumes from a revision that is at most about this old. */
const progressIntervalMs = 5_000;
/** A request that every server rejects, because its range is empty. Only a member puts its ID in the rejection. */
const emptyRange = etcdserverpb.WatchCreateRequest.fromPartial({ key: Uint8Array.of(2), rangeEnd: Uint8Array.of(1) });

/**
 * One watch stream to the preferred member. It routes responses to their watches, and requests progress so that watches
 * of idle keys keep ahead of compaction.
 */
export class WatchStream<W> {
  readonly endpoint: string;
  /** The token that the stream was opened with. The member checks it again for each new watch. */
  readonly token: string | undefined;
  readonly #deps: WatchStreamDeps;
  readonly #events: WatchStreamEvents<W>;
  readonly #channel: Channel;
  readonly #call: ClientStream;
  readonly #pending = new CreateRequests<Create<W>>(({ request }, watchId) =>
    this.#sendCreate({ ...request, watchId }),
  );
  readonly #live = new Map<bigint, Live<W>>();
  /** The timer that abandons an unresponsive member. It is cancelled when a watch has been created. */
  #timeout: Timer | undefined;
  #serialTimeout: Timer | undefined;
  #progressTimer: Timer | undefined;
  #supportsProgress: boolean | undefined;
  #progressRequests = 0;
  #progressResponses = 0;
  /** The settled create requests whose callbacks are still to come. */
  #unreported = 0;
  #isClosed = false;

  /** `patience` multiplies the timeouts for an unresponsive member. */
  constructor(deps: WatchStreamDeps, patience: number, events: WatchStreamEvents<W>) {
    const { caller, endpoints } = deps;
    this.#deps = deps;
    this.#events = events;
    this.endpoint = endpoints.inOrder()[0] as string;
    this.token = caller.tokens.current;
    this.#channel = endpoints.channel(this.endpoint);
    const options = { deadline: Infinity, metadata: caller.metadata() };
    this.#call = this.#channel.stream(watchMethods.Watch.path, options, {
      onMessage: (bytes) => this.#take(bytes),
      onEnd: (status) => {
        if (!this.#isClosed) events.onEnd(status);
      },
    });
    this.#startTimeout(patience);
    this.#scheduleProgress();
  }

  /** The number of live watches and pending create requests. */
  get size(): number {
    return this.#live.size + this.#pending.size + this.#unreported;
  }

  create(watch: W, request: etcdserverpb.WatchCreateRequest): void {
    this.#pending.add({ watch, request });
  }

  /** Removes and returns the watches whose create requests have not been sent. */
  withdraw(): W[] {
    const watches: W[] = [];
    for (const create of this.#pending.withdraw()) {
      if ('watch' in create) watches.push(create.watch);
      else this.#pending.add(create);
    }
    return watches;
  }

  cancel(watchId: bigint): void {
    this.#live.delete(watchId);
    this.#send({ $case: 'cancelRequest', cancelRequest: { watchId } });
  }

  close(why: string): void {
    this.#isClosed = true;
    this.#timeout?.cancel();
    this.#serialTimeout?.cancel();
    this.#progressTimer?.cancel();
    this.#live.clear();
    this.#call.cancel(why);
  }

  #startTimeout(patience: number): void {
    const { clock, endpoints, answerMs } = this.#deps;
    const giveUp = (why: string): void => {
      endpoints.noteUnable(this.endpoint);
      this.#events.onBroken(`${this.endpoint} ${why}`);
    };
    this.#timeout = clock.setTimer(connectTimeoutMs * patience, () => {
      if (this.#channel.state !== 'ready')
        return endpoints.addresses.length > 1 ? giveUp('cannot connect') : this.#startTimeout(patience);
      if (answerMs === Infinity) return;
      // Even with one address, a proxy may pass the next stream to another member.
      this.#timeout = clock.setTimer(answerMs * patience, () => {
        if (this.#pending.size > 0) giveUp('no response');
      });
    });
  }

  #take(bytes: Uint8Array): void {
    if (this.#isClosed) return;
    let response: Response;
    try {
      response = watchMethods.Watch.response.decode(bytes);
    } catch (error) {
      return this.#events.onBroken(`malformed response: ${String(error)}`);
    }
    this.#deps.endpoints.noteSuccess(this.endpoint);
    if (response.created) return this.#settle(response);
    if (response.watchId === allWatches) return this.#progressed(response);
    const live = this.#live.get(response.watchId);
    if (live === undefined) return;
    if (!response.canceled) return this.#events.onResponse(live.watch, response);
    // etcd keeps a compacted watch until the client cancels it, and ignores the stream's progress requests meanwhile.
    this.cancel(response.watchId);
    this.#events.onCanceled(live.watch, response);
  }

  #sendCreate(createRequest: etcdserverpb.WatchCreateRequest): void {
    this.#send({ $case: 'createRequest', createRequest });
    if (!this.#pending.isSerial || this.#isClosed) return;
    // etcd's gRPC proxy does not respond if the member behind it rejects the watch.
    this.#serialTimeout = this.#deps.clock.setTimer(serialTimeoutMs, () =>
      this.#events.onBroken(`${this.endpoint} did not acknowledge a watch`),
    );
  }

  #settle(latest: Response): void {
    this.#serialTimeout?.cancel();
    const settled = this.#pending.take(latest);
    this.#unreported = settled.length;
    for (const [create, response] of settled) {
      if (this.#isClosed) return;
      this.#unreported -= 1;
      if (!('watch' in create)) create.onMember(response.header?.memberId ?? 0n);
      else if (response.canceled) this.#events.onCanceled(create.watch, response);
      else this.#acknowledged(create.watch, response);
    }
  }

  #acknowledged(watch: W, response: Response): void {
    this.#timeout?.cancel();
    const createdAt = response.header?.revision ?? 0n;
    this.#live.set(response.watchId, { watch, createdAt, requestsBefore: this.#progressRequests });
    this.#events.onCreated(watch, response);
  }

  #scheduleProgress(): void {
    this.#progressTimer = this.#deps.clock.setTimer(progressIntervalMs, () => void this.#requestProgress());
    this.#progressTimer.unref();
  }

  async #requestProgress(): Promise<void> {
    if (this.#live.size > 0) {
      const target = { ...this.#deps, endpoint: this.endpoint, channel: this.#channel };
      this.#supportsProgress ??= await supportsProgress({ ...target, identify: () => this.#identify() });
      if (this.#isClosed || this.#supportsProgress === false) return;
      if (this.#supportsProgress === true) {
        this.#progressRequests += 1;
        this.#send({ $case: 'progressRequest', progressRequest: {} });
      }
    }
    this.#scheduleProgress();
  }

  #identify(): Promise<bigint> {
    return new Promise((onMember) => this.#pending.add({ request: emptyRange, onMember }));
  }

  /**
   * Passes the response to a progress request on to the watches that it covers.
   *
   * etcd queues acknowledgements separately, so a new watch's acknowledgement can overtake a response that was produced
   * before the watch existed. A response covers a watch if its revision is later than the watch's creation, or if there
   * have been more responses than earlier requests. Counting alone is not enough, because etcd ignores a request while
   * any watch is catching up.
   */
  #progressed(response: Response): void {
    if (this.#progressResponses >= this.#progressRequests) return;
    this.#progressResponses += 1;
    const revision = response.header?.revision ?? 0n;
    for (const { watch, createdAt, requestsBefore } of this.#live.values()) {
      if (revision > createdAt || this.#progressResponses > requestsBefore) this.#events.onResponse(watch, response);
    }
  }

  #send(requestUnion: etcdserverpb.WatchRequest['requestUnion']): void {
    if (!this.#isClosed) this.#call.send(watchMethods.Watch.request.encode({ requestUnion }));
  }
}
