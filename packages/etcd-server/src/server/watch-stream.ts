import type { Awaitable } from '@tikv-client/engine';
import { etcdserverpb as rpc } from '@tikv-client/etcd-proto';
import type { Timer } from '@tikv-client/runtime';
import { handOver, StatusCode, StatusError } from '@tikv-client/transport';
import type { ServerCall } from '@tikv-client/transport';
import type { Change } from '../store/mvcc/key-value-store.js';
import { keyRange } from '../store/mvcc/key-range.js';
import { EtcdServerError, Refusal } from '../store/etcd-errors.js';
import type { WatchHub } from '../store/watch/watch-hub.js';
import { memoryOf } from '../store/watch/watcher.js';
import type { Watcher, WatchTarget } from '../store/watch/watcher.js';
import type { MessageHandlers, MessageStream } from './gate.js';
import type { ServedMember } from './served-member.js';
import { requestOverheadBytes } from './server-options.js';
import type { EncodedEvents, SharedEvents } from './shared-events.js';
import { allocateResponse, splitAtRevisions, splitIntoFragments } from './watch-response.js';

const { WatchCreateRequest_FilterType: Filter } = rpc;
/** The watch ID in responses that do not belong to one watcher. */
const noWatcher = -1n;
/** The memory limit for changes that wait to be encoded. Above it, watchers pause and later catch up from history. */
const maxUnwrittenBytes = 2 * 1024 * 1024;
/**
 * The size at which the events of one delivery are split into several responses, because many clients accept at most 4
 * MiB per message. Previous values can make the events this large.
 */
const maxResponseBytes = 3 * 1024 * 1024;

/**
 * One watch of the stream. It does not reference its create request, whose keys are views that would keep a whole
 * network buffer alive.
 */
interface Watch extends Readonly<Pick<rpc.WatchCreateRequest, 'fragment' | 'prevKv' | 'progressNotify'>> {
  readonly id: bigint;
  readonly watcher: Watcher;
  /** False if it has received events since the last progress interval. */
  isIdle: boolean;
  /**
   * The compact revision when the watch was created, or 0. As in etcd, a watch may start at that revision, whose events
   * have no previous values. Cancelling it would tell the client to start at the same revision again.
   */
  readonly compactedAtStart: number;
  /** Set once a delivery has been dropped because previous values were compacted. No later events may be sent. */
  hasGap: boolean;
}

/** The watchers of one client stream. */
export class WatchStream implements WatchTarget, MessageHandlers<rpc.WatchRequest> {
  readonly #stream: MessageStream<rpc.WatchResponse>;
  readonly #call: ServerCall;
  readonly #member: ServedMember;
  readonly #hub: WatchHub;
  readonly #events: SharedEvents;
  readonly #watches = new Map<bigint, Watch>();
  readonly #byWatcher = new Map<Watcher, Watch>();
  #nextId = 0n;
  #isClosed = false;
  /** Requests are handled sequentially, because a permission check may be asynchronous. */
  #requests: Promise<void> = Promise.resolve();
  /** Set while previous values are being read from disk, or a large batch of events is being encoded. */
  #reading: Promise<void> | undefined;
  /** Memory of the changes that have not been sent as events yet. */
  #unwrittenBytes = 0;
  /** Whether a progress request is waiting for watchers to catch up. */
  #owesProgress = false;
  /** Watchers that were behind at the last progress check. No new check is needed until they have caught up. */
  #behind: Watcher[] = [];
  #progressTimer: Timer | undefined;

  constructor(
    stream: MessageStream<rpc.WatchResponse>,
    call: ServerCall,
    member: ServedMember,
    hub: WatchHub,
    events: SharedEvents,
  ) {
    this.#stream = stream;
    this.#call = call;
    this.#member = member;
    this.#hub = hub;
    this.#events = events;
    this.#armProgressTimer();
  }

  get isBlocked(): boolean {
    return this.#stream.isFull || this.#unwrittenBytes > maxUnwrittenBytes;
  }

  onMessage({ requestUnion: request }: rpc.WatchRequest): void {
    this.#requests = this.#requests.then(async () => {
      if (this.#isClosed) return;
      if (request?.$case === 'createRequest') await this.#create(request.createRequest);
      else if (request?.$case === 'cancelRequest') this.#cancel(request.cancelRequest.watchId);
      else if (request?.$case === 'progressRequest') this.#progress();
    });
    this.#requests.catch((error: unknown) => this.#stream.fail(error));
  }

  onDrain(): void {
    this.#hub.resume();
  }

  onClose(): void {
    this.#isClosed = true;
    this.#progressTimer?.cancel();
    for (const { watcher } of this.#watches.values()) this.#hub.cancel(watcher);
    this.#watches.clear();
    this.#byWatcher.clear();
  }

  sendEvents(watcher: Watcher, changes: readonly Change[], revision: number): number {
    const watch = this.#byWatcher.get(watcher);
    if (watch === undefined) return 0;
    watch.isIdle = false;
    const events = this.#events.encode(changes, watch.prevKv);
    const isReady = !(events instanceof Promise) && this.#reading === undefined && events.lostRevision === 0;
    if (isReady && events.bytes.length <= (watch.fragment ? this.#member.options.maxRequestBytes : maxResponseBytes)) {
      const { bytes, previousBytes } = events;
      const response = allocateResponse(this.#member.header(BigInt(revision)), watch.id, false, bytes.length);
      response.set(bytes, response.length - bytes.length);
      this.#send(response);
      return previousBytes;
    }
    this.#queue(this.#sendLater(watch, changes, events, revision));
    return 0;
  }

  /**
   * Sends events once they are encoded and all earlier responses have been sent. It yields to the event loop whenever
   * the send budget is spent. If previous values have been compacted, it cancels the watch instead.
   */
  async #sendLater(
    watch: Watch,
    changes: readonly Change[],
    encoded: Awaitable<EncodedEvents>,
    revision: number,
  ): Promise<void> {
    const before = this.#reading;
    const budget = this.#events.lateBudget;
    const memory = memoryOf(changes);
    this.#unwrittenBytes += memory;
    const { bytes, lostRevision } = await encoded;
    await before;
    if (lostRevision > watch.compactedAtStart) {
      watch.hasGap = true;
      this.#hub.cancel(watch.watcher);
      this.sendCompacted(watch.watcher, this.#member.store.state.keys.compactRevision);
    }
    const parts = watch.fragment
      ? splitIntoFragments(bytes, this.#member.options.maxRequestBytes + requestOverheadBytes)
      : splitAtRevisions(bytes, changes, maxResponseBytes);
    for (const { events, fragment } of watch.hasGap ? [] : parts) {
      let response: Uint8Array | undefined;
      // Copy the events in pieces, because one revision may have hundreds of megabytes.
      for (let done = 0; done < events.length; done += maxResponseBytes) {
        while (budget.isSpent) await budget.renewed();
        if (this.#isClosed) return;
        response ??= allocateResponse(this.#member.header(BigInt(revision)), watch.id, fragment, events.length);
        const piece = events.subarray(done, done + maxResponseBytes);
        response.set(piece, response.length - events.length + done);
        budget.spend(piece.length);
      }
      this.#send(response!);
    }
    const wasBlocked = this.isBlocked;
    this.#unwrittenBytes -= memory;
    if (wasBlocked) this.#hub.resume();
  }

  sendCompacted(watcher: Watcher, compactRevision: number): void {
    const id = this.#byWatcher.get(watcher)?.id;
    if (id === undefined) return;
    this.#forget(id, watcher);
    this.#respond({ watchId: id, canceled: true, compactRevision: BigInt(compactRevision) }, 0n);
  }

  /** Fails the stream with UNAVAILABLE, so that clients reconnect and resume their watches. */
  sendFailure(_watcher: Watcher | undefined, error: unknown): void {
    this.#stream.fail(new StatusError(StatusCode.UNAVAILABLE, `etcdserver: history cannot be read: ${String(error)}`));
  }

  caughtUp(): void {
    if (!this.#owesProgress || this.#reading !== undefined) return;
    for (let last = this.#behind.at(-1); last !== undefined; last = this.#behind.at(-1)) {
      if (last.isActive && !this.#hub.isCurrent(last)) return;
      this.#behind.pop();
    }
    this.#progress();
  }

  async #create(request: rpc.WatchCreateRequest): Promise<void> {
    const key = request.key.length === 0 ? new Uint8Array(1) : request.key;
    const reject = (cancelReason: string): void =>
      this.#respond({ watchId: noWatcher, created: true, canceled: true, cancelReason });
    if (request.startRevision < 0n) return reject(new Refusal('compacted').message);
    try {
      const caller = await this.#member.callerOrAnonymous(this.#call);
      this.#member.store.state.auth.requireRead(caller, key, request.rangeEnd);
    } catch (error) {
      if (error instanceof EtcdServerError) return reject(asGoPrintsIt(error));
      throw error;
    }
    if (this.#isClosed) return;
    const range = keyRange(key, request.rangeEnd);
    if (!range.single && range.end !== undefined && range.end <= range.start) {
      return reject('mvcc: watcher range is empty');
    }
    if (request.watchId !== 0n && this.#watches.has(request.watchId)) {
      return reject('mvcc: duplicate watch ID provided on the WatchStream');
    }
    const id = request.watchId === 0n ? this.#freeId() : request.watchId;
    const options = {
      range,
      startRevision: Number(request.startRevision),
      withoutPuts: request.filters.includes(Filter.NOPUT),
      withoutDeletes: request.filters.includes(Filter.NODELETE),
    };
    const { revision, compactRevision } = this.#member.store.state.keys;
    const watcher = this.#hub.watch(options, this, revision);
    const { fragment, prevKv, progressNotify } = request;
    const compactedAtStart = Math.max(compactRevision, 0);
    const watch = { id, watcher, fragment, prevKv, progressNotify, isIdle: true, compactedAtStart, hasGap: false };
    this.#watches.set(id, watch);
    this.#byWatcher.set(watcher, watch);
    this.#respond({ watchId: id, created: true });
  }

  #freeId(): bigint {
    while (this.#watches.has(this.#nextId)) this.#nextId += 1n;
    return this.#nextId++;
  }

  #cancel(id: bigint): void {
    const watch = this.#watches.get(id);
    if (watch === undefined) return;
    this.#hub.cancel(watch.watcher);
    this.#forget(id, watch.watcher);
    this.#respond({ watchId: id, canceled: true });
  }

  #forget(id: bigint, watcher: Watcher): void {
    this.#watches.delete(id);
    this.#byWatcher.delete(watcher);
  }

  /** Sends a progress notification once all watchers have caught up. It guarantees that no older events will follow. */
  #progress(): void {
    this.#owesProgress = false;
    this.#behind = [];
    if (this.#watches.size === 0) return;
    const watchers = [...this.#byWatcher.keys()];
    if (watchers.some(({ startRevision }) => startRevision > this.#hub.revision)) return;
    this.#behind = watchers.filter((watcher) => !this.#hub.isCurrent(watcher));
    if (this.#reading !== undefined || this.#behind.length > 0) {
      this.#owesProgress = true;
      return;
    }
    this.#respond({ watchId: noWatcher }, BigInt(this.#hub.revision));
  }

  #armProgressTimer(): void {
    const { clock, options, random } = this.#member;
    const interval = options.watchProgressNotifyIntervalMs * (1 + random.next() / 10);
    this.#progressTimer = clock.setTimer(interval, () => {
      for (const [id, watch] of this.#watches) {
        if (!watch.progressNotify) continue;
        if (watch.isIdle && this.#reading === undefined && this.#hub.isCurrent(watch.watcher)) {
          this.#respond({ watchId: id }, BigInt(this.#hub.revision));
        }
        watch.isIdle = true;
      }
      this.#armProgressTimer();
    });
    this.#progressTimer.unref();
  }

  #respond(fields: Partial<rpc.WatchResponse>, revision?: bigint): void {
    const response = rpc.WatchResponse.fromPartial({ header: this.#member.header(revision), ...fields });
    this.#inOrder(() => void this.#stream.send(response));
  }

  /** Sends a response now, or after any earlier events that are still being read from disk, encoded or sent. */
  #inOrder(send: () => void): void {
    if (this.#reading === undefined) send();
    else this.#queue(this.#reading.then(send));
  }

  #queue(step: Promise<void>): void {
    const reading = step.then(() => {
      if (this.#reading !== reading) return;
      this.#reading = undefined;
      this.caughtUp();
    });
    this.#reading = reading;
    reading.catch((error: unknown) => this.sendFailure(undefined, error));
  }

  #send(response: Uint8Array): void {
    this.#stream.raw.send(handOver(response));
  }
}

/** etcd puts the printed form of a gRPC error into the reason of a cancelled watch. */
function asGoPrintsIt({ reason, message }: EtcdServerError): string {
  const code = goCodes[reason as keyof typeof goCodes] ?? 'PermissionDenied';
  const text = reason in goCodes ? message : new Refusal('permission-denied').message;
  return `rpc error: code = ${code} desc = ${text}`;
}

const goCodes = {
  'invalid-auth-token': 'Unauthenticated',
  'old-auth-revision': 'InvalidArgument',
  'user-empty': 'InvalidArgument',
} as const;
