import type { KeyspaceCodec } from '@tikv-client/codec';
import { FutureTimestampError, InvalidArgumentError, TooLargeError, TxnAbortedByGcError } from '@tikv-client/errors';
import type { CallLimits } from '@tikv-client/runtime';
import { followSignals, resolveCall } from '@tikv-client/runtime';
import type { Change, ChangeDecoder, ChangeFeed, ChangeFeedSnapshot } from './api/change-feed.js';
import { FeedState } from './core/feed-state.js';
import { includesRKeys } from './core/range-table.js';
import type { Span } from './core/range-table.js';
import { Positions, copying } from './core/position.js';
import type { StoredChange } from './core/stored-change.js';
import { toBytes, toChange, toChangeOrError, toText } from './core/stored-change.js';
import type { FeedDeps, FeedLocks, FeedScan } from './api/feed-deps.js';
import type { FollowOptions } from './api/follow-options.js';
import { checkFollowOptions } from './api/follow-options.js';
import { Follower } from './shell/follower.js';
import { OpenFeed } from './shell/open-feed.js';
import { Protection } from './shell/protection.js';
import type { WatchOptions } from './api/watch-options.js';
import { resolveWatchOptions } from './api/watch-options.js';

/** The range and decoding of one feed. */
export interface FeedRequest<K, V> {
  /** The first key, without a keyspace prefix. */
  readonly start: Uint8Array;
  /** The first key after the range. Empty means no end. */
  readonly end: Uint8Array;
  /** Converts keys and values. Without it they are bytes. */
  readonly decoder?: ChangeDecoder<K, V> | undefined;
  /** The default of the option `after`. @default now */
  readonly after?: bigint | undefined;
  /**
   * Resolves abandoned locks. Without it, such a lock holds a transactional feed back until another client resolves the
   * lock.
   */
  readonly locks?: FeedLocks | undefined;
}

/** Opens the feeds of one kind of data. */
export interface FeedSource {
  /**
   * Opens a feed, and resolves once it has subscribed to every region of the range or its buffer is full. Rejects with
   * `InvalidArgumentError` before anything is sent, `FutureTimestampError`, `DeadlineExceededError`, and the errors of
   * `ChangeFeed`.
   */
  watch<K = Uint8Array, V = Uint8Array>(request: FeedRequest<K, V>, options?: WatchOptions): Promise<ChangeFeed<K, V>>;
  /** Copies a range with `scan` and follows it. See `TxnClient.follow`. */
  follow<K = Uint8Array, V = Uint8Array>(
    request: Omit<FeedRequest<K, V>, 'after'> & { readonly scan: FeedScan },
    options: FollowOptions<Change<K, V>>,
  ): Promise<never>;
  /** Returns the state of every open feed. */
  debugSnapshot(): ChangeFeedSnapshot[];
}

type OpenFeeds = Set<Pick<ChangeFeed, 'debugSnapshot'>>;

const asBytes: ChangeDecoder<Uint8Array, Uint8Array> = { key: (bytes) => bytes, value: (bytes) => bytes };

/** Creates a source of feeds. Applications use `client.txn.watch` and `client.raw.watch` of `tikv-client` instead. */
export function createFeedSource(deps: FeedDeps): FeedSource {
  const open: OpenFeeds = new Set();
  return {
    watch: async (request, options) => watch(deps, open, request, options),
    follow: async (request, options) => follow(deps, open, request, options),
    debugSnapshot: () => Array.from(open, (feed) => feed.debugSnapshot()),
  };
}

async function watch<K, V>(
  deps: FeedDeps,
  open: OpenFeeds,
  request: FeedRequest<K, V>,
  options: WatchOptions | undefined,
): Promise<ChangeFeed<K, V>> {
  const { codec, clock, cache } = deps;
  const { progress, previous, deliversErrors, protect, autoAcknowledge, bufferBytes } = resolveWatchOptions(options);
  const { range, positions, convert } = prepare(deps, request, deliversErrors);
  const given = options?.after === undefined ? request.after : positions.timestampOf('options.after', options.after);
  const { deadline, signal: callerSignal } = resolveCall(clock, options, deps.timeoutMs, InvalidArgumentError.of);
  const { signal, release } = followSignals(callerSignal, cache.closing);
  const limits = { deadline, signal };
  const { locks } = request;
  const bounds = { start: toBytes(range.start), end: toBytes(range.end) };

  async function start(after: bigint, protection: Protection | undefined): Promise<ChangeFeed<K, V>> {
    signal.throwIfAborted();
    const state = new FeedState({ range, prefix: codec.prefix, after, bufferBytes, previous });
    const lifetime = followSignals(callerSignal, cache.closing);
    const onEnd = (): void => {
      lifetime.release();
      open.delete(feed);
    };
    const parts = { state, convert, positions, progress, protection, autoAcknowledge, locks };
    const feed = new OpenFeed({ ...parts, signal: lifetime.signal, onEnd }, deps);
    open.add(feed);
    // A write made after this call returns must get a timestamp above the feed's start, or it would never be delivered.
    // Two kinds of write can get a lower timestamp: raw writes use timestamps that the store fetched seconds ago, and a
    // commit with `causalConsistency` uses a timestamp just above the store's `max_ts`. Waiting for the resolved
    // timestamp to pass the start rules out both. Raising `max_ts` only shortens that wait, so a failure to raise it is
    // ignored.
    let mustPassStart = codec.mode === 'raw' ? given === undefined : locks?.raiseMaxTs !== undefined;
    const raising = new AbortController();
    const onRaised = (): void => {
      mustPassStart = false;
      feed.wake();
    };
    locks?.raiseMaxTs?.(bounds, after, { deadline, signal: raising.signal }).then(onRaised, () => undefined);
    const isRegistered = (): boolean => state.isFull || state.verifiedParts === state.table.parts.length;
    try {
      await feed.start(() => (mustPassStart ? state.resolvedTs > after : isRegistered()), limits);
    } finally {
      raising.abort();
    }
    return feed;
  }

  try {
    signal.throwIfAborted();
    await deps.assertSupported?.(limits);
    const after = await startOf(given, deps, limits);
    for (let isFirst = true; ; isFirst = false) {
      const protection = protect === undefined ? undefined : new Protection(protect, after, deps);
      await protection?.store(limits);
      try {
        return await start(after, protection);
      } catch (error) {
        if (!isFirst || !(error instanceof TooLargeError) || locks === undefined) throw error;
        // A crashed client's large transaction leaves locks that would overflow the buffer in every scan. Resolve such
        // locks, and try once more.
        if (!(await locks.resolveAbandoned(bounds, limits))) throw error;
      }
    }
  } finally {
    release();
  }
}

async function follow<K, V>(
  deps: FeedDeps,
  open: OpenFeeds,
  request: FeedRequest<K, V> & { readonly scan: FeedScan },
  options: FollowOptions<Change<K, V>>,
): Promise<never> {
  checkFollowOptions(options);
  const { after, previous, bufferBytes, decodeErrors } = options;
  const shared = { previous, bufferBytes, decodeErrors, progress: true };
  const { protect, deliversErrors } = resolveWatchOptions({ ...shared, protect: options.protect });
  const { positions, convert } = prepare(deps, request, deliversErrors);
  const saved = after === undefined ? 'start' : positions.read('options.after', after);
  const limits = resolveCall(deps.clock, options, Infinity, InvalidArgumentError.of);
  const { signal, release } = followSignals(limits.signal, deps.cache.closing);
  const watchFrom = async (timestamp: bigint): Promise<ChangeFeed<K, V>> =>
    watch(deps, open, request, { ...shared, after: timestamp, signal, timeoutMs: Infinity });
  const parts = { callbacks: options, positions, protect, watch: watchFrom, scan: request.scan, convert, signal };
  try {
    return await new Follower(saved === copying ? 'interruptedCopy' : saved, parts, deps).run();
  } finally {
    release();
  }
}

/**
 * Checks a request's range, and returns it with the position codec and the change decoder. With `deliversErrors`,
 * `convert` can also return decode errors. Its type omits them here, and the types of the public calls include them.
 */
function prepare<K, V>(
  { clusterId, codec }: FeedDeps,
  { start, end, decoder = asBytes as ChangeDecoder<K, V> }: FeedRequest<K, V>,
  deliversErrors: boolean,
): { range: Span; positions: Positions; convert: (stored: StoredChange) => Change<K, V> } {
  const range = { start: toText(start), end: toText(end) };
  checkWatchable(range, codec);
  const convert = (stored: StoredChange): Change<K, V> =>
    deliversErrors ? (toChangeOrError(stored, decoder) as Change<K, V>) : toChange(stored, decoder);
  return { range, positions: new Positions({ clusterId, codec, range }), convert };
}

/** Rejects the feeds that would crash a store, or could not work. */
function checkWatchable({ start, end }: Span, { apiVersion, mode }: KeyspaceCodec): void {
  if (end !== '' && start >= end) throw new InvalidArgumentError('range', 'a range with at least one possible key');
  if (apiVersion === 'v2') return;
  if (mode === 'raw') {
    throw new InvalidArgumentError(
      'apiVersion',
      "'v2' to watch raw keys: under API v1, a raw write to a watched region crashes the store",
    );
  }
  if (includesRKeys({ start, end })) {
    const limit =
      "without keys that begin with 'r' (0x72), which TiKV's CDC service takes for raw keys under API v1; " +
      'watch a narrower range, or use API v2';
    throw new InvalidArgumentError('range', limit);
  }
}

/** The timestamp that the feed starts after. */
async function startOf(given: bigint | undefined, deps: FeedDeps, limits: CallLimits): Promise<bigint> {
  const now = await deps.getTimestamp(limits);
  if (given === undefined) return now;
  // An async or one-phase commit can have a timestamp one above the last that PD issued. `now` is newly issued, so it
  // is at least that high.
  if (given > now) throw new FutureTimestampError(given, now);
  const safePoint = await deps.gc.safePoint(limits);
  if (given < safePoint) throw new TxnAbortedByGcError(given, safePoint);
  return given;
}
