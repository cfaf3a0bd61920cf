import type { ResolvedNodeOptions } from '../model/node-options.js';
import { electionTicks } from '../replication/create-raw-node.js';
import type { RaftDriver } from '../replication/raft-driver.js';
import { chooseTransferee } from './transferee.js';

/**
 * Logs a WAL write that does not complete and, on a leader, transfers leadership. Heartbeats do not wait for the disk,
 * so the followers would never replace a leader with a stalled disk, although that leader cannot apply anything.
 */
export class StallWatchdog {
  readonly #driver: RaftDriver;
  readonly #electionTicks: number;
  readonly #electionMs: number;
  /** The number of consecutive ticks for which the write in progress has kept this leader's disk behind a quorum. */
  #ticksBehind = 0;

  constructor(driver: RaftDriver, options: ResolvedNodeOptions) {
    this.#driver = driver;
    this.#electionTicks = electionTicks(options);
    this.#electionMs = options.electionMs;
  }

  /** Call it after the driver's tick. */
  tick(): void {
    const driver = this.#driver;
    if (driver.walWriteTicks === this.#electionTicks + 1) {
      driver.rateLimitedLogger.warn('a WAL write is stalled; check the disk', { 'waited-ms': this.#electionMs });
    }
    this.#ticksBehind = driver.walWriteTicks > 1 && this.#isBehindQuorum() ? this.#ticksBehind + 1 : 0;
    if (this.#ticksBehind < this.#electionTicks) return;
    this.#ticksBehind = 0;
    const to = chooseTransferee(driver);
    if (to === undefined) return;
    driver.rateLimitedLogger.warn('transferring leadership because the disk is stalled', { to: to.toString(16) });
    driver.withRaft((raft) => raft.transferLeader(to));
  }

  /**
   * Whether the followers have committed entries that this leader has not written yet. If the followers cannot commit
   * without it, no transfer would help.
   */
  #isBehindQuorum(): boolean {
    const { id, leadership, committed } = this.#driver;
    return leadership?.isTransferring === false && committed > (this.#driver.matchOf(id) ?? committed);
  }
}
