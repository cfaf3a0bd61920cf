import type { ChangeFeed, FeedRequest, WatchOptions } from '@tikv-client/change-feed';
import { ConfigError, InvalidArgumentError } from '@tikv-client/errors';
import type { ReadComponents } from './components.js';
import type { Isolation } from './snapshot-options.js';

/** Opens a change feed, and lets it resolve abandoned locks, which would hold back its resolved timestamp. */
export async function watchRange<K = Uint8Array, V = Uint8Array>(
  { feeds, feedLocks }: ReadComponents,
  request: FeedRequest<K, V>,
  options: WatchOptions | undefined,
): Promise<ChangeFeed<K, V>> {
  if (feeds === undefined) throw new ConfigError('feeds', 'is needed for watch; use createTikvClient or openTxnClient');
  return feeds.watch({ ...request, locks: feedLocks }, options);
}

/** Opens a change feed that continues a snapshot, unless `options.after` names another start. */
export async function watchAfter<K = Uint8Array, V = Uint8Array>(
  { timestamp, isolation }: { readonly timestamp: bigint; readonly isolation: Isolation },
  components: ReadComponents,
  request: FeedRequest<K, V>,
  options: WatchOptions | undefined,
): Promise<ChangeFeed<K, V>> {
  if (isolation === 'RC' && (options?.after ?? timestamp) === timestamp) {
    const limit =
      "'SI' to watch from a snapshot: 'RC' ignores locks, so it misses commits that the feed also leaves out";
    throw new InvalidArgumentError('isolation', limit);
  }
  return watchRange(components, { ...request, after: timestamp }, options);
}
