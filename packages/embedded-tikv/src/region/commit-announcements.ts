/** TiKV's Raft heartbeat interval: `raft-heartbeat-ticks` times `raft-base-tick-interval`. */
const heartbeatMs = 2000;

/**
 * Decides when a leader sends its commit index to followers that have all its entries. As in TiKV, no message is sent
 * just to announce a committed write. A follower applies the last write when the next entry or heartbeat arrives.
 */
export class CommitAnnouncements {
  #index = 0;
  #heartbeatAt: number;
  #safeTs = 0n;

  constructor(now: number) {
    this.#heartbeatAt = now + heartbeatMs;
  }

  /**
   * Announces that the entry at `index` is committed, without waiting for a heartbeat. TiKV does so for admin commands.
   */
  expedite(index: number): void {
    this.#index = index;
  }

  /**
   * The commit index that followers should know by now. It advances at each heartbeat. It also advances when the safe
   * timestamp changes, because a follower adopts a safe timestamp only after applying the entries before it.
   */
  due(now: number, commitIndex: number, safeTs: bigint): number {
    if (now >= this.#heartbeatAt || safeTs !== this.#safeTs) {
      this.#index = commitIndex;
      this.#heartbeatAt = now + heartbeatMs;
      this.#safeTs = safeTs;
    }
    return this.#index;
  }
}
