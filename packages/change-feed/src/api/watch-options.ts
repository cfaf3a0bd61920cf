import { InvalidArgumentError, checkNames } from '@tikv-client/errors';
import type { CallOptions } from '@tikv-client/runtime';

/** A named hold on garbage collection, stored in PD. */
export interface FeedProtection {
  /** A name that only this consumer uses: 1 to 128 letters, digits, `_`, `.`, `:` or `-`. */
  readonly id: string;
  /** How long the hold outlives the feed, in seconds. @default 86400n */
  readonly ttlSeconds?: bigint | undefined;
  /**
   * Whether requesting the next batch acknowledges the previous batch, which lets the hold advance to it. If anything
   * reads ahead of the consumer, as a Node stream does, turn this off and call `feed.acknowledge`. @default true
   */
  readonly autoAcknowledge?: boolean | undefined;
}

/** Options of `watch`. */
export interface WatchOptions extends CallOptions {
  /** Delivers the changes that were committed after this position or timestamp. A position of another cluster, keyspace or range is rejected. @default now */
  readonly after?: string | bigint | undefined;
  /** Also yields batches without changes, so that a saved position stays recent. @default true with `protect`, else false */
  readonly progress?: boolean | undefined;
  /** Keeps garbage collection from passing the last acknowledged batch: by default, the last that the loop has finished. */
  readonly protect?: FeedProtection | undefined;
  /**
   * Delivers the value that each key had before its change. Without these values, the buffer holds more changes.
   * @default true
   */
  readonly previous?: boolean | undefined;
  /**
   * Whether a change that a typed view's codec cannot decode ends the feed, or is delivered with the type `'error'`.
   * @default 'throw'
   */
  readonly decodeErrors?: 'throw' | 'deliver' | undefined;
  /** The most memory for undelivered changes and open transactions, in bytes. At least 64 KiB. @default 64 MiB */
  readonly bufferBytes?: number | undefined;
  /** Cancels the start, and later ends the feed. The call or the loop then throws `signal.reason`. */
  readonly signal?: AbortSignal | undefined;
  /** Limits the start only, in milliseconds. @default the client's `timeoutMs` */
  readonly timeoutMs?: number | undefined;
}

export interface ResolvedProtection {
  readonly id: string;
  readonly ttlSeconds: bigint;
}

export interface ResolvedWatchOptions {
  readonly progress: boolean;
  readonly previous: boolean;
  readonly deliversErrors: boolean;
  readonly autoAcknowledge: boolean;
  readonly protect: ResolvedProtection | undefined;
  readonly bufferBytes: number;
}

const minBufferBytes = 64 * 1024;
const defaultBufferBytes = 64 * 1024 * 1024;
/** TiCDC's default. */
const defaultTtlSeconds = 86_400n;
const maxTtlSeconds = 2n ** 63n - 1n;

export const callOptionNames: readonly string[] = ['signal', 'timeoutMs'];
const watchOptionNames = [
  'after',
  'progress',
  'protect',
  'previous',
  'decodeErrors',
  'bufferBytes',
  ...callOptionNames,
];

/** Validates the options, except `after`, and fills in defaults. Throws `InvalidArgumentError`. */
export function resolveWatchOptions(options: WatchOptions = {}): ResolvedWatchOptions {
  checkNames(options, watchOptionNames, 'options');
  const { protect, decodeErrors = 'throw', bufferBytes = defaultBufferBytes } = options;
  if (decodeErrors !== 'throw' && decodeErrors !== 'deliver') {
    throw InvalidArgumentError.of('options.decodeErrors', "'throw' or 'deliver'", decodeErrors);
  }
  if (!Number.isSafeInteger(bufferBytes) || bufferBytes < minBufferBytes) {
    throw InvalidArgumentError.of('options.bufferBytes', `an integer of at least ${minBufferBytes}`, bufferBytes);
  }
  return {
    progress: resolveFlag('options.progress', options.progress, protect !== undefined),
    previous: resolveFlag('options.previous', options.previous, true),
    deliversErrors: decodeErrors === 'deliver',
    protect: protect === undefined ? undefined : resolveProtection(protect),
    autoAcknowledge: resolveFlag('options.protect.autoAcknowledge', protect?.autoAcknowledge, true),
    bufferBytes,
  };
}

function resolveFlag(field: string, given: unknown, fallback: boolean): boolean {
  if (given !== undefined && typeof given !== 'boolean') throw InvalidArgumentError.of(field, 'a boolean', given);
  return given ?? fallback;
}

function resolveProtection(protect: FeedProtection): ResolvedProtection {
  checkNames(protect, ['id', 'ttlSeconds', 'autoAcknowledge'], 'options.protect');
  const { id, ttlSeconds = defaultTtlSeconds } = protect;
  // PD uses the id in a storage path and in URLs.
  if (typeof id !== 'string' || !/^[\w.:-]{1,128}$/.test(id)) {
    throw InvalidArgumentError.of('options.protect.id', "1 to 128 letters, digits, '_', '.', ':' or '-'", id);
  }
  if (typeof ttlSeconds !== 'bigint' || ttlSeconds < 1n || ttlSeconds > maxTtlSeconds) {
    throw InvalidArgumentError.of('options.protect.ttlSeconds', `a bigint from 1 to ${maxTtlSeconds}`, ttlSeconds);
  }
  return { id, ttlSeconds };
}
