import { InvalidArgumentError, checkTimestamp, isRecord } from '@tikv-client/errors';
import type { CallOptions } from '@tikv-client/runtime';

/** A named hold on garbage collection, stored in PD. */
export interface FeedProtection {
  /** A name that only this consumer uses: 1 to 128 letters, digits, `_`, `.`, `:` or `-`. */
  readonly id: string;
  /** How long the hold outlives the feed, in seconds. @default 86400n */
  readonly ttlSeconds?: bigint | undefined;
}

/** Options of `watch`. */
export interface WatchOptions extends CallOptions {
  /** Delivers the changes that were committed after this timestamp. @default now */
  readonly after?: bigint | undefined;
  /** Also yields batches without changes, so that a saved position stays recent. @default true with `protect`, else false */
  readonly progress?: boolean | undefined;
  /** Keeps garbage collection from passing the last batch that the loop has finished. */
  readonly protect?: FeedProtection | undefined;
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
  readonly after: bigint | undefined;
  readonly progress: boolean;
  readonly protect: ResolvedProtection | undefined;
  readonly bufferBytes: number;
}

const minBufferBytes = 64 * 1024;
const defaultBufferBytes = 64 * 1024 * 1024;
/** What TiCDC uses. */
const defaultTtlSeconds = 86_400n;
const maxTtlSeconds = 2n ** 63n - 1n;

export const callOptionNames: readonly string[] = ['signal', 'timeoutMs'];
const watchOptionNames = ['after', 'progress', 'protect', 'bufferBytes', ...callOptionNames];

/** Validates the options and fills in defaults. Throws `InvalidArgumentError`. */
export function resolveWatchOptions(options: WatchOptions = {}): ResolvedWatchOptions {
  checkNames('options', options, watchOptionNames);
  const { after, protect, progress = protect !== undefined, bufferBytes = defaultBufferBytes } = options;
  if (typeof progress !== 'boolean') throw InvalidArgumentError.of('options.progress', 'a boolean', progress);
  if (!Number.isSafeInteger(bufferBytes) || bufferBytes < minBufferBytes) {
    throw InvalidArgumentError.of('options.bufferBytes', `an integer of at least ${minBufferBytes}`, bufferBytes);
  }
  return {
    after: after === undefined ? undefined : checkTimestamp('options.after', after, 0n),
    progress,
    protect: protect === undefined ? undefined : resolveProtection(protect),
    bufferBytes,
  };
}

function resolveProtection(protect: FeedProtection): ResolvedProtection {
  checkNames('options.protect', protect, ['id', 'ttlSeconds']);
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

/** Rejects anything but an object with known names. */
export function checkNames(field: string, value: unknown, names: readonly string[]): void {
  if (!isRecord(value)) throw InvalidArgumentError.of(field, `an object with ${names.join(', ')}`, value);
  const unknown = Object.keys(value).find((name) => !names.includes(name));
  if (unknown !== undefined) {
    throw new InvalidArgumentError(`${field}.${unknown}`, `left out: only ${names.join(', ')} are known`);
  }
}
