import { RegionError, ServerError } from '@tikv-client/errors';
import type { FailedAttempt } from '@tikv-client/errors';
import { cdcMethods } from '@tikv-client/kvproto';
import type { cdcpb } from '@tikv-client/kvproto';
import type { Region, Store } from '@tikv-client/region-cache';
import { StatusCode, describeStatus } from '@tikv-client/transport';
import type { Status } from '@tikv-client/transport';
import { errorVerdict } from '../core/error-verdict.js';
import type { FeedState } from '../core/feed-state.js';
import type { Retry } from '../core/range-table.js';
import { includesRKeys, noRetry } from '../core/range-table.js';
import type { FeedDeps, FeedLocks, FeedRetryReason } from '../api/feed-deps.js';
import { Registrar } from './registrar.js';
import { ScanVerifier } from './scan-verifier.js';
import type { Subscription } from './store-stream.js';
import { StoreStream } from './store-stream.js';
import { Watchdog } from './watchdog.js';

export interface PullerListener {
  /**
   * The resolved timestamp may have advanced, or a region's initial scan has passed its check against the GC safe
   * point.
   */
  onProgress(): void;
  fail(error: unknown): void;
}

const keptAttempts = 3;
/** Region errors are routine. This many in a row are worth a warning. */
const warnAfterFailures = 10;
const rKeysWarning =
  "change feed is stalled, probably by writes to keys that begin with 'r' in the same region, which end its " +
  "registration under API v1; rename those keys, split the region at 'r' and 's', or use API v2";

/**
 * Keeps a registration (a CDC subscription) at the leader of every region in a feed's range, and passes what the stores
 * send to the feed's state.
 */
export class Puller {
  /** The last failures, oldest first. */
  readonly attempts: FailedAttempt[] = [];
  readonly #state: FeedState;
  readonly #deps: FeedDeps;
  readonly #listener: PullerListener;
  readonly #streams = new Map<bigint, StoreStream>();
  readonly #registrar: Registrar;
  readonly #verifier: ScanVerifier;
  #registrations = 0;
  #isPaused = false;

  /** Starts at once, and stops when `signal` is aborted. */
  constructor(
    state: FeedState,
    deps: FeedDeps,
    signal: AbortSignal,
    listener: PullerListener,
    locks: FeedLocks | undefined,
  ) {
    this.#state = state;
    this.#deps = deps;
    this.#listener = listener;
    const fail = (error: unknown): void => listener.fail(error);
    const onLookupFailed = (error: Error): void => {
      this.#note('lookupFailed', error);
      deps.logger.warn('change feed could not query PD', { error });
    };
    this.#registrar = new Registrar(state, deps, signal, {
      subscribe: (region, store) => this.#subscribe(region, store),
      onLookupFailed,
      fail,
    });
    this.#verifier = new ScanVerifier(deps, signal, {
      onVerified: (registrations) => {
        for (const registration of registrations) state.verify(registration);
        this.#onProgress();
      },
      onLookupFailed,
      fail,
    });
    const watched = {
      streams: () => this.#streams.values(),
      onSilence: (stream: StoreStream, error: Error) => this.#restart(stream, 'silence', error),
    };
    void new Watchdog(deps, signal, watched, locks);
    signal.addEventListener('abort', () => this.#closeStreams(), { once: true });
    this.#registrar.schedule(-Infinity);
  }

  get stats(): { readonly streams: number; readonly registrations: number; readonly paused: boolean } {
    return { streams: this.#streams.size, registrations: this.#registrations, paused: this.#isPaused };
  }

  /** Registers again if the feed is paused and the consumer has emptied the buffer. */
  resumeIfDrained(): void {
    if (!this.#state.tryResume()) return;
    this.#isPaused = false;
    this.#deps.logger.debug('change feed resumes', { resolvedTs: this.#state.resolvedTs });
    this.#registrar.schedule(-Infinity);
  }

  #subscribe(region: Region, store: Store): boolean {
    let stream = this.#streams.get(store.id);
    if (stream !== undefined && stream.address !== store.address) {
      this.#restart(stream, 'streamEnded', new Error(`store ${store.id} has moved to ${store.address}`));
      return false;
    }
    if (stream?.subscriptions.has(region.id) === true) return false;
    const registration = this.#state.register(region);
    if (registration === undefined) return false;
    stream ??= new StoreStream(store, this.#deps, {
      onMessage: (from, message) => this.#onMessage(from, message),
      onEnd: (from, status) => this.#onEnd(from, status),
    });
    this.#streams.set(store.id, stream);
    this.#registrations += 1;
    stream.add({
      registration,
      region,
      requestId: BigInt(this.#registrations),
      receivedAt: 0,
      movedAt: 0,
      checkedAt: 0,
    });
    return true;
  }

  #onMessage(stream: StoreStream, bytes: Uint8Array): void {
    let message: cdcpb.ChangeDataEvent;
    try {
      message = cdcMethods.EventFeed.response.decode(bytes);
    } catch (error) {
      this.#restart(stream, 'streamEnded', error as Error);
      return;
    }
    const now = this.#deps.clock.monotonic();
    try {
      for (const { regionId, requestId, event } of message.events) {
        const subscription = stream.subscriptions.get(regionId);
        if (subscription?.requestId !== requestId) continue;
        if (event?.$case === 'entries') this.#onRows(stream, subscription, event.entries.entries, now);
        else if (event?.$case === 'error') this.#onError(stream, subscription, event.error);
        if (stream.isClosed) return;
      }
      if (message.resolvedTs !== undefined) this.#onResolved(stream, message.resolvedTs, now);
    } catch (error) {
      this.#listener.fail(error);
    }
  }

  #onRows(stream: StoreStream, subscription: Subscription, rows: readonly cdcpb.Event_Row[], now: number): void {
    const { registration, region } = subscription;
    const { matcher } = registration;
    const wasScanning = !matcher.isInitialized;
    if (wasScanning) stream.scanProgressAt = now;
    this.#state.accept(registration, rows);
    if (this.#state.isFull) {
      this.#onProgress();
    } else if (matcher.isIncomplete) {
      this.#restart(stream, 'unmatchedCommit', new Error(`region ${region.id} sent a commit without its value`));
    } else if (wasScanning && matcher.isInitialized) {
      subscription.receivedAt = subscription.movedAt = subscription.checkedAt = now;
      stream.onScanEnded(subscription);
      this.#verifier.add(registration);
    }
  }

  #onResolved(stream: StoreStream, { regions, ts }: cdcpb.ResolvedTs, now: number): void {
    for (const regionId of regions) {
      const subscription = stream.subscriptions.get(regionId);
      if (subscription === undefined) continue;
      subscription.receivedAt = now;
      if (ts > subscription.registration.reportedTs) subscription.movedAt = now;
      this.#state.resolve(subscription.registration, ts);
    }
    this.#onProgress();
  }

  #onError(stream: StoreStream, subscription: Subscription, error: cdcpb.Error): void {
    const { cache, logger } = this.#deps;
    const { region, registration } = subscription;
    const reason = errorVerdict(error, stream.address);
    if (reason instanceof Error) throw reason;
    const place = { regionId: region.id, storeId: stream.store.id };
    const kind =
      reason === 'notLeader' || reason === 'epochNotMatch' || reason === 'regionNotFound' ? reason : 'unknown';
    const cause = new RegionError({ kind, message: `${reason} from ${stream.address}`, ...place });
    if (reason === 'duplicateRequest') {
      this.#restart(stream, reason, cause);
      return;
    }
    const leader = error.notLeader?.leader;
    if (leader !== undefined) cache.updateLeader(region, leader.id);
    else if (kind !== 'unknown') cache.invalidate(region, kind === 'notLeader' ? 'noLeader' : kind);
    // A hot region can split again before any resolved timestamp arrives. That is not a failure to register.
    const hasMoved = reason === 'epochNotMatch' || reason === 'notLeader';
    if (hasMoved && registration.matcher.isInitialized) registration.part.retry = noRetry;
    const retry = this.#registrar.retryOf([registration.part], reason);
    // After repeated failures, look up the store's address again. A registration carries no store id, so if another
    // store has taken over the address, it only responds with a region error, as a follower would.
    if (kind !== 'unknown' && retry.failures > 1) void cache.stores.resolve(stream.store);
    const level = kind === 'unknown' || retry.failures % warnAfterFailures === 0 ? 'warn' : 'debug';
    logger[level]('change feed registers a region again', { reason, failures: retry.failures, ...place });
    const mayHaveRKeys = this.#deps.codec.apiVersion !== 'v2' && includesRKeys(region);
    if (reason === 'regionNotFound' && mayHaveRKeys && registration.matcher.isInitialized && retry.failures > 2) {
      logger.warn(rKeysWarning, place);
    }
    this.#note(reason, cause);
    stream.remove(subscription);
    this.#release(subscription, retry);
    if (stream.subscriptions.size === 0) this.#close(stream);
  }

  #onEnd(stream: StoreStream, status: Status): void {
    const { address } = stream;
    if (status.code === StatusCode.UNIMPLEMENTED) {
      const message = `the store at ${address} does not serve change data capture: ${status.message}`;
      this.#listener.fail(new ServerError({ command: 'EventFeed', address, message }));
      return;
    }
    this.#restart(stream, 'streamEnded', new Error(`the stream to ${address} ended: ${describeStatus(status)}`));
  }

  /** Closes a stream, and registers all its regions again. */
  #restart(stream: StoreStream, reason: FeedRetryReason, error: Error): void {
    const { cache, logger } = this.#deps;
    const { store, address, subscriptions } = stream;
    const isUnreachable = reason === 'streamEnded' || reason === 'silence';
    logger.warn('change feed reopens a stream', { reason, storeId: store.id, address, error });
    this.#note(reason, error);
    this.#close(stream);
    // The store may have come back at another address.
    if (isUnreachable) cache.stores.check(store);
    const parts = Array.from(subscriptions.values(), ({ registration }) => registration.part);
    const retry = this.#registrar.retryOf(parts, reason, isUnreachable ? store.id : undefined);
    for (const subscription of subscriptions.values()) {
      if (isUnreachable) cache.invalidate(subscription.region, 'other');
      this.#release(subscription, retry);
    }
  }

  #onProgress(): void {
    if (this.#state.isFull && !this.#isPaused) {
      const { resolvedTs, bytes } = this.#state;
      this.#isPaused = true;
      this.#closeStreams();
      this.#deps.observer?.onPause();
      this.#deps.logger.info('change feed pauses until its buffer is consumed', { resolvedTs, bufferedBytes: bytes });
    }
    this.#listener.onProgress();
  }

  #closeStreams(): void {
    for (const stream of this.#streams.values()) {
      this.#close(stream);
      for (const subscription of stream.subscriptions.values()) this.#release(subscription, noRetry);
    }
  }

  #close(stream: StoreStream): void {
    this.#streams.delete(stream.store.id);
    stream.close();
  }

  #release({ registration }: Subscription, retry: Retry): void {
    this.#verifier.remove(registration);
    this.#state.release(registration, retry);
    this.#registrar.schedule(retry.notBefore);
  }

  #note(kind: FeedRetryReason, reason: Error): void {
    this.#deps.observer?.onRetry(kind);
    this.attempts.push({ kind, reason, time: this.#deps.clock.now() });
    if (this.attempts.length > keptAttempts) this.attempts.shift();
  }
}
