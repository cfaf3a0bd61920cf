import type { Entry } from '@tikv-client/raft';
import type { Logger } from '@tikv-client/runtime';
import { entryOverheadBytes } from './entry-memory.js';

/** The part of `RaftDriver` that this file uses. */
export interface ApplyBacklogDriver {
  readonly applied: bigint;
  readonly committed: bigint;
  readonly rateLimitedLogger: Logger;
}

/**
 * Bounds the entries that a follower holds for a state machine that is slow or hangs.
 *
 * A follower is full when these entries exceed `maxBytes`. It then drops appends as a lossy network would, and Raft
 * resends them later. Rejecting them would make the leader resend at once. The follower still responds to heartbeats
 * and votes.
 */
export class ApplyBacklog {
  readonly #driver: ApplyBacklogDriver;
  readonly #maxBytes: number;
  /** The memory of the entries that are appended but not applied. It is reset once every committed entry is applied. */
  #bytes = 0;
  #isFull = false;

  constructor(driver: ApplyBacklogDriver, maxBytes: number) {
    this.#driver = driver;
    this.#maxBytes = maxBytes;
  }

  onAppended(entries: readonly Entry[]): void {
    for (const { data } of entries) this.#bytes += data.length + entryOverheadBytes;
  }

  /** `bytes` includes the entries' overhead. */
  onApplied(bytes: number): void {
    this.#bytes = Math.max(0, this.#bytes - bytes);
  }

  /** Whether to take entries or a snapshot from the leader now. A full follower resumes at half the limit. */
  admits(): boolean {
    const { applied, committed, rateLimitedLogger: logger } = this.#driver;
    // Only uncommitted entries are left. They must not count, or they could block the append that commits or replaces
    // them. The leader already limits their size.
    if (applied >= committed) this.#bytes = 0;
    const isFull = this.#bytes > (this.#isFull ? this.#maxBytes / 2 : this.#maxBytes);
    if (isFull === this.#isFull) return !isFull;
    this.#isFull = isFull;
    const fields = { 'applied-index': applied, 'committed-index': committed, 'limit-bytes': this.#maxBytes };
    if (isFull) logger.warn('stopped accepting entries because applying them is too slow or hangs', fields);
    else logger.info('accepting entries again', fields);
    return !isFull;
  }
}
