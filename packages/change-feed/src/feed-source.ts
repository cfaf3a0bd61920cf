import type { KeyspaceCodec } from '@tikv-client/codec';
import { FutureTimestampError, InvalidArgumentError, TooLargeError, TxnAbortedByGcError } from '@tikv-client/errors';
import type { CallLimits } from '@tikv-client/runtime';
import { followSignals, resolveCall } from '@tikv-client/runtime';
import type { ChangeDecoder, ChangeFeed, ChangeFeedSnapshot } from './api/change-feed.js';
import { FeedState } from './core/feed-state.js';
import { includesRKeys } from './core/range-table.js';
import type { Span } from './core/range-table.js';
import { toBytes, toText } from './core/stored-change.js';
import type { FeedDeps, FeedLocks } from './api/feed-deps.js';
import { OpenFeed } from './shell/open-feed.js';
import { Protection } from './shell/protection.js';
import type { WatchOptions } from './api/watch-options.js';
import { resolveWatchOptions } from './api/watch-options.js';

/** What one feed watches. */
export interface FeedRequest<K, V> {
  /** The first key, without a keyspace prefix. */
  readonly start: Uint8Array;
  /** The first key after the range. Empty means no end. */
  readonly end: Uint8Array;
  /** Converts keys and values. Without it they are bytes. */
  readonly decoder?: ChangeDecoder<K, V> | undefined;
  /** The default of the option `after`. @default now */
  readonly after?: bigint | undefined;
  /** Without it, an abandoned lock holds a transactional feed back until another client resolves it. */
  readonly locks?: FeedLocks | undefined;
}

/** Opens the feeds of one kind of data. */
export interface FeedSource {
  /**
   * Opens a feed, and resolves once every region of the range is registered or the buffer is full. Rejects with
   * `InvalidArgumentError` before anything is sent, `FutureTimestampError`, `DeadlineExceededError`, and the errors of
   * `ChangeFeed`.
   */
  watch<K = Uint8Array, V = Uint8Array>(request: FeedRequest<K, V>, options?: WatchOptions): Promise<ChangeFeed<K, V>>;
  /** Returns the state of every open feed. */
  debugSnapshot(): ChangeFeedSnapshot[];
}

const asBytes: ChangeDecoder<Uint8Array, Uint8Array> = { key: (bytes) => bytes, value: (bytes) => bytes };

/** Creates a source of feeds. Applications use `client.txn.watch` and `client.raw.watch` of `tikv-client` instead. */
export function createFeedSource(deps: FeedDeps): FeedSource {
  const open = new Set<Pick<ChangeFeed, 'debugSnapshot'>>();
  return {
    watch: async (request, options) => watch(deps, open, request, options),
    debugSnapshot: () => Array.from(open, (feed) => feed.debugSnapshot()),
  };
}

async function watch<K, V>(
  deps: FeedDeps,
  open: Set<Pick<ChangeFeed, 'debugSnapshot'>>,
  request: FeedRequest<K, V>,
  options: WatchOptions | undefined,
): Promise<ChangeFeed<K, V>> {
  const { codec, clock, cache } = deps;
  const { after: given = request.after, progress, protect, bufferBytes } = resolveWatchOptions(options);
  const range = { start: toText(request.start), end: toText(request.end) };
  checkWatchable(range, codec);
  const { deadline, signal: callerSignal } = resolveCall(clock, options, deps.timeoutMs, InvalidArgumentError.of);
  const { signal, release } = followSignals(callerSignal, cache.closing);
  const limits = { deadline, signal };
  const { decoder = asBytes as ChangeDecoder<K, V>, locks } = request;

  async function start(after: bigint, protection: Protection | undefined): Promise<ChangeFeed<K, V>> {
    signal.throwIfAborted();
    const state = new FeedState({ range, prefix: codec.prefix, after, bufferBytes });
    const lifetime = followSignals(callerSignal, cache.closing);
    const onEnd = (): void => {
      lifetime.release();
      open.delete(feed);
    };
    const feed = new OpenFeed({ state, decoder, progress, protection, locks, signal: lifetime.signal, onEnd }, deps);
    open.add(feed);
    // Stores stamp raw writes with timestamps fetched seconds ago. Until they have resolved past the start, a write
    // made after this call returns could be stamped before the start and never be delivered.
    const mustPassStart = codec.mode === 'raw' && given === undefined;
    const isRegistered = (): boolean => state.isFull || state.verifiedParts === state.table.parts.length;
    await feed.start(() => (mustPassStart ? state.resolvedTs > after : isRegistered()), limits);
    return feed;
  }

  try {
    signal.throwIfAborted();
    const after = await startOf(given, deps, limits);
    for (let isFirst = true; ; isFirst = false) {
      const protection = protect === undefined ? undefined : new Protection(protect, after, deps);
      await protection?.store(limits);
      try {
        return await start(after, protection);
      } catch (error) {
        if (!isFirst || !(error instanceof TooLargeError) || locks === undefined) throw error;
        // The locks of a large transaction whose client has crashed would overflow every scan.
        if (!(await locks.resolveAbandoned({ start: toBytes(range.start), end: toBytes(range.end) }, limits)))
          throw error;
      }
    }
  } finally {
    release();
  }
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
  // An async or one-phase commit can be stamped one above the last timestamp that PD has issued, which `now` covers.
  if (given > now) throw new FutureTimestampError(given, now);
  const safePoint = await deps.gc.safePoint(limits);
  if (given < safePoint) throw new TxnAbortedByGcError(given, safePoint);
  return given;
}
