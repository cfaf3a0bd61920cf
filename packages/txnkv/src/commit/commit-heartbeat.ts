import type { Heartbeat } from '../lock/heartbeat.js';
import { lockTtlMs } from './lock-ttl.js';
import type { MutationPlan } from './mutation-plan.js';

/** A commit larger than this sends heartbeats even while it waits for other transactions (as in client-go). */
const largeBytes = 32 * 1024 * 1024;

/**
 * Sends heartbeats for a commit that outlasts its lock TTL, for example because a store is busy or PD is unavailable.
 * Heartbeats normally pause while the commit waits for another transaction's lock. That is because two prewrites can
 * wait for each other, and no store detects that deadlock, so it ends only if their locks can expire.
 */
export class CommitHeartbeat {
  readonly #heartbeat: Heartbeat;
  readonly #plan: MutationPlan;
  /** Whether heartbeats never pause, because the transaction already held locks or is very large. */
  readonly #isKept: boolean;
  #isWaiting = false;

  constructor(heartbeat: Heartbeat, plan: MutationPlan, holdsLocks: boolean) {
    this.#heartbeat = heartbeat;
    this.#plan = plan;
    this.#isKept = holdsLocks || plan.bytes > largeBytes;
  }

  /** Reports that the primary key is prewritten and other keys are not yet. */
  onPrimary(): void {
    if (this.#isKept || !this.#isWaiting) this.#begin();
  }

  /** Reports that other transactions' locks block the prewrite. */
  onForeignLocks(): void {
    this.#isWaiting = true;
    if (!this.#isKept) this.#heartbeat.stop();
  }

  /** Reports that all keys are prewritten, and the primary is about to be committed. */
  onWritten(): void {
    this.#begin();
  }

  #begin(): void {
    const { mutations, primary, bytes } = this.#plan;
    const key = mutations[primary]?.key;
    if (key !== undefined) this.#heartbeat.start(key, this.#isKept ? {} : { ttlMs: Number(lockTtlMs(bytes, 0)) });
  }
}
