import { ServerError, TooLargeError } from '@tikv-client/errors';
import type { cdcpb } from '@tikv-client/kvproto';
import { ChangeBuffer } from './change-buffer.js';
import { Matcher } from './matcher.js';
import type { Part, Retry, Span } from './range-table.js';
import { RangeTable, noRetry } from './range-table.js';
import type { StoredChange } from './stored-change.js';

/**
 * One subscription to one region. The store first scans the region for past changes, and streams new changes from then
 * on.
 */
export interface Registration {
  readonly part: Part;
  /** The store scans for the changes after this timestamp. */
  readonly checkpointTs: bigint;
  readonly matcher: Matcher;
  /** The highest resolved timestamp that the store has reported. It can be below the checkpoint. */
  reportedTs: bigint;
  /**
   * Whether it is confirmed that garbage collection removed no version that the scan had to read. Until then, resolved
   * timestamps do not advance `part`.
   */
  isVerified: boolean;
}

export interface FeedStateOptions {
  readonly range: Span;
  readonly prefix: Uint8Array;
  readonly after: bigint;
  readonly bufferBytes: number;
  /** Whether to keep previous values. @default true */
  readonly previous?: boolean;
}

export interface StoredBatch {
  /** The caller owns this array. */
  readonly changes: StoredChange[];
  readonly timestamp: bigint;
}

const noCeiling = 2n ** 64n;
const lateChange = 'the store sent a change committed at';

/** Whether an error reports a change that earlier batches should have had. */
export function isLateChange(error: unknown): boolean {
  return error instanceof ServerError && error.text.startsWith(lateChange);
}

/**
 * What a feed has received, and what it may deliver. It does no I/O. The feed's key range is divided into parts, one
 * per region (see `RangeTable`), and each part has at most one registration.
 *
 * When the buffer limit is exceeded, it drops the newest changes and sets a *ceiling*: a timestamp just below them,
 * above which changes are discarded. Once every part is resolved up to the ceiling, the feed is *full*. It then needs
 * no registrations until the consumer has emptied the buffer, and continues from the ceiling.
 */
export class FeedState {
  readonly table: RangeTable;
  readonly #options: FeedStateOptions;
  readonly #buffer = new ChangeBuffer();
  readonly #registrations = new Set<Registration>();
  #matcherBytes = 0;
  #ceiling = noCeiling;
  /** The table's resolved timestamp; undefined when it has to be computed again. */
  #lowestTs: bigint | undefined;
  #deliveredTs: bigint;

  constructor(options: FeedStateOptions) {
    this.#options = options;
    this.table = new RangeTable(options.range, options.after);
    this.#deliveredTs = options.after;
  }

  /** The timestamp up to which changes may be delivered. */
  get resolvedTs(): bigint {
    this.#lowestTs ??= this.table.resolvedTs();
    return this.#lowestTs < this.#ceiling ? this.#lowestTs : this.#ceiling;
  }

  get bytes(): number {
    return this.#buffer.bytes + this.#matcherBytes;
  }

  /** Whether everything up to the ceiling has arrived, so that registrations are of no use. */
  get isFull(): boolean {
    return this.#ceiling !== noCeiling && this.resolvedTs === this.#ceiling;
  }

  /** How many parts have a registration whose scan is verified. */
  get verifiedParts(): number {
    let count = 0;
    for (const { isVerified } of this.#registrations) if (isVerified) count += 1;
    return count;
  }

  /** Whether `take` would return changes. */
  get hasChanges(): boolean {
    const { oldestTs } = this.#buffer;
    return oldestTs !== undefined && oldestTs <= this.resolvedTs;
  }

  /** Starts a registration for a region. Returns undefined while another registration covers some of its keys. */
  register(region: Span): Registration | undefined {
    const part = this.table.claim(region);
    if (part === undefined) return undefined;
    const checkpointTs = part.resolvedTs;
    const ceiling = (): bigint => this.#ceiling;
    const { prefix, previous = true } = this.#options;
    const matcher = new Matcher(
      { start: part.start, end: part.end, prefix, checkpointTs, previous },
      {
        get ceiling() {
          return ceiling();
        },
        add: (change) => this.#add(registration, change),
      },
    );
    const registration: Registration = { part, checkpointTs, matcher, reportedTs: 0n, isVerified: false };
    this.#registrations.add(registration);
    return registration;
  }

  /** Ends a registration. Its part keeps its timestamp, and its changes stay in the buffer. */
  release(registration: Registration, retry: Retry): void {
    if (!this.#registrations.delete(registration)) return;
    this.#matcherBytes -= registration.matcher.bytes;
    registration.part.isClaimed = false;
    registration.part.retry = retry;
  }

  /** Processes rows. Throws `TooLargeError`, or `ServerError` for a change at or below a resolved timestamp. */
  accept({ matcher }: Registration, rows: readonly cdcpb.Event_Row[]): void {
    for (const row of rows) {
      const before = matcher.bytes;
      matcher.accept(row);
      this.#matcherBytes += matcher.bytes - before;
      if (this.bytes > this.#options.bufferBytes) this.#evict();
      if (this.bytes > this.#options.bufferBytes) return;
    }
  }

  /** Records a resolved timestamp. Stores report the lowest value of a group of regions, so it may decrease. */
  resolve(registration: Registration, timestamp: bigint): void {
    const { matcher, part } = registration;
    if (!matcher.isInitialized || matcher.isIncomplete) return;
    part.retry = noRetry;
    if (timestamp > registration.reportedTs) registration.reportedTs = timestamp;
    this.#advance(registration);
  }

  /** Records that garbage collection had not passed the checkpoint when the scan ended. */
  verify(registration: Registration): void {
    registration.isVerified = true;
    if (this.#registrations.has(registration)) this.#advance(registration);
  }

  /**
   * Removes the next batch of about `maxBytes` at most. The batch is empty if only the resolved timestamp has advanced.
   * Returns undefined if that timestamp has not advanced either.
   */
  take(maxBytes: number): StoredBatch | undefined {
    const { resolvedTs } = this;
    if (resolvedTs <= this.#deliveredTs) return undefined;
    const changes = this.#buffer.take(resolvedTs, maxBytes);
    this.#deliveredTs = this.hasChanges ? (changes.at(-1) as StoredChange).commitTs : resolvedTs;
    return { changes, timestamp: this.#deliveredTs };
  }

  /** Lifts the ceiling if the feed is full, has no registrations, and has delivered everything. Returns whether it did. */
  tryResume(): boolean {
    if (this.#deliveredTs !== this.#ceiling || this.#registrations.size > 0) return false;
    for (const part of this.table.parts) part.resolvedTs = this.#ceiling;
    this.#lowestTs = this.#ceiling;
    this.#ceiling = noCeiling;
    return true;
  }

  /** Frees the buffer of a feed that has ended. */
  clear(): void {
    this.#buffer.clear();
  }

  #add({ part, reportedTs }: Registration, change: StoredChange): void {
    const resolvedTs = reportedTs > part.resolvedTs ? reportedTs : part.resolvedTs;
    if (change.commitTs <= resolvedTs) {
      const message =
        `${lateChange} ${change.commitTs} after the resolved timestamp ${resolvedTs}, ` +
        'so earlier batches may be incomplete; start again from a new snapshot';
      throw new ServerError({ command: 'EventFeed', message });
    }
    this.#buffer.add(change);
  }

  #advance({ part, reportedTs, isVerified }: Registration): void {
    if (!isVerified || reportedTs <= part.resolvedTs) return;
    part.resolvedTs = reportedTs;
    this.#lowestTs = undefined;
  }

  /**
   * Frees memory by lowering the ceiling. Throws `TooLargeError` if that is not enough, unless the feed is full and the
   * buffered changes alone fit: releasing the registrations then frees the rest.
   */
  #evict(): void {
    const buffer = this.#buffer;
    const limit = this.#options.bufferBytes;
    // The oldest commit always stays, so that the feed delivers something before each pause.
    while (this.bytes > limit && buffer.newestTs !== buffer.oldestTs) {
      this.#ceiling = (buffer.newestTs as bigint) - 1n;
      buffer.dropAfter(this.#ceiling);
    }
    if (this.bytes <= limit) return;
    this.#ceiling = buffer.oldestTs ?? this.#ceiling;
    this.#matcherBytes = 0;
    for (const { matcher } of this.#registrations) {
      matcher.trim();
      this.#matcherBytes += matcher.bytes;
    }
    if (this.bytes > limit && !(this.isFull && buffer.bytes <= limit)) {
      const message =
        `the change feed's buffer of ${limit} bytes cannot hold one commit (${buffer.bytes} bytes) and the ` +
        `open transactions (${this.#matcherBytes} bytes so far); raise bufferBytes`;
      throw new TooLargeError({ what: 'transaction', size: this.bytes, limit, message });
    }
  }
}
