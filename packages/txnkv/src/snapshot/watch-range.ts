import type { ChangeFeed, FeedRequest, WatchOptions } from '@tikv-client/change-feed';
import { ConfigError } from '@tikv-client/errors';
import type { ReadComponents } from './components.js';

/** Opens a change feed that resolves the abandoned locks that hold it back. */
export async function watchRange<K = Uint8Array, V = Uint8Array>(
  { feeds, feedLocks }: ReadComponents,
  request: FeedRequest<K, V>,
  options: WatchOptions | undefined,
): Promise<ChangeFeed<K, V>> {
  if (feeds === undefined) throw new ConfigError('feeds', 'is needed for watch; use createTikvClient');
  return feeds.watch({ ...request, locks: feedLocks }, options);
}
