import { InvalidArgumentError, checkNames } from '@tikv-client/errors';
import type { Change } from './change-feed.js';
import type { FeedProtection, WatchOptions } from './watch-options.js';

/**
 * Why `follow` copies its range.
 *
 * - `start`: there is no saved position.
 * - `interruptedCopy`: the saved position belongs to a copy that was not finished.
 * - `historyLost`: garbage collection has passed the position.
 * - `commitTooLarge`: one commit, or the open transactions, exceeded `bufferBytes`.
 * - `lateChange`: a store sent a change after it had confirmed that none would come.
 */
export type CopyReason = 'start' | 'interruptedCopy' | 'historyLost' | 'commitTooLarge' | 'lateChange';

/** What `follow` passes to `apply`: a page of the copy, or a batch of the feed. */
export interface FollowBatch<C = Change> {
  /** At least one change. The copy arrives as puts without `previous`, whose two timestamps are the snapshot's. */
  readonly changes: readonly C[];
  /** The position after these changes. Store it atomically with their effects to apply each change exactly once. */
  readonly position: string;
}

/**
 * Options of `follow`, which keeps a copy of a key range up to date. It awaits each callback before it calls the next,
 * and rejects with a callback's error if one fails.
 */
export interface FollowOptions<C = Change> extends Pick<WatchOptions, 'previous' | 'bufferBytes' | 'decodeErrors'> {
  /** Empties the copy, and everything that is derived from it. Every key of the range is then passed to `apply`. */
  readonly clear: (reason: CopyReason) => unknown;
  /** Applies changes to the copy, in order. After a crash, the changes since the saved position come again. */
  readonly apply: (batch: FollowBatch<C>) => unknown;
  /**
   * Stores the position for the next `after`. It is called before `clear`, after a copy, after each later `apply`, and
   * about once a second while nothing changes. Required with `after`.
   */
  readonly save?: ((position: string) => unknown) | undefined;
  /** The last saved position. A bare timestamp asserts that the copy equals a snapshot at it. @default copy first */
  readonly after?: string | bigint | undefined;
  /**
   * Called whenever the copy equals a snapshot of the range at `timestamp`: after a copy, and about once a second. The
   * exception is a range deletion: TiKV does not report `deleteRange` or `unsafeDestroyRange`, so the copy keeps those keys.
   */
  readonly onSynced?: ((timestamp: bigint) => unknown) | undefined;
  /**
   * Keeps garbage collection from passing the saved position, even after `follow` has ended. @default a temporary hold
   * on garbage collection that ends with the call
   */
  readonly protect?: Pick<FeedProtection, 'id' | 'ttlSeconds'> | undefined;
  /** Stops the consumer. The call then rejects with `signal.reason`, once the running callback has finished. */
  readonly signal?: AbortSignal | undefined;
}

const callbackNames = ['clear', 'apply', 'save', 'onSynced'] as const;
const names = [...callbackNames, 'after', 'protect', 'previous', 'bufferBytes', 'decodeErrors', 'signal'];

/**
 * Validates the option names and the callbacks. `resolveWatchOptions` validates the other values. Throws
 * `InvalidArgumentError`.
 */
export function checkFollowOptions<C>(options: FollowOptions<C>): void {
  checkNames(options, names, 'options');
  for (const name of callbackNames) {
    const callback: unknown = options[name];
    // Test for the property, not its value: `after` is undefined on a first run, and a missing `save` should be noticed
    // then.
    const isOptional = name === 'onSynced' || (name === 'save' && !('after' in options));
    if (typeof callback === 'function' || (callback === undefined && isOptional)) continue;
    throw InvalidArgumentError.of(`options.${name}`, 'a function', callback);
  }
  if (options.protect !== undefined) checkNames(options.protect, ['id', 'ttlSeconds'], 'options.protect');
}
