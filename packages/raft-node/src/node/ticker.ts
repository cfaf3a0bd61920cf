import type { Clock, Timer } from '@tikv-client/runtime';
import type { ResolvedNodeOptions } from '../model/node-options.js';
import { electionTicks } from '../replication/create-raw-node.js';
import type { RaftDriver } from '../replication/raft-driver.js';
import type { StallWatchdog } from './stall-watchdog.js';

/** Ticks the driver once per heartbeat interval, until it stops or fails. */
export class Ticker {
  readonly #driver: RaftDriver;
  readonly #watchdog: StallWatchdog;
  readonly #clock: Clock;
  readonly #heartbeatMs: number;
  /** The ticks that `initialElectionTickAdvance` has yet to add. */
  #advanceTicks: number;
  #tickedAt = Infinity;
  #timer: Timer | undefined;

  constructor(driver: RaftDriver, watchdog: StallWatchdog, options: ResolvedNodeOptions, clock: Clock) {
    this.#driver = driver;
    this.#watchdog = watchdog;
    this.#clock = clock;
    this.#heartbeatMs = options.heartbeatMs;
    this.#advanceTicks = options.initialElectionTickAdvance ? electionTicks(options) - 2 : 0;
  }

  start(): void {
    this.#tick();
  }

  stop(): void {
    this.#timer?.cancel();
  }

  #tick(): void {
    if (!this.#driver.isRunning) return;
    const now = this.#clock.monotonic();
    this.#warnIfLate(now - this.#tickedAt);
    this.#tickedAt = now;
    this.#timer = this.#clock.setTimer(this.#heartbeatMs, () => this.#tick());
    if (this.#advanceTicks > 0) this.#advanceElectionTimeout();
    this.#driver.tick(now);
    this.#watchdog.tick();
  }

  /** A member that has just started and is connected to a peer need not wait a whole timeout for its first election. */
  #advanceElectionTimeout(): void {
    const { members, peers, leader } = this.#driver;
    if (!members.some(({ id }) => peers.isConnected(id))) return;
    const ticks = leader.id === 0n ? this.#advanceTicks : 0;
    this.#advanceTicks = 0;
    for (let tick = 0; tick < ticks; tick++) this.#driver.withRaft((raft) => raft.tick());
  }

  #warnIfLate(elapsedMs: number): void {
    const { id, leader, stats, rateLimitedLogger } = this.#driver;
    if (elapsedMs <= 2 * this.#heartbeatMs || leader.id !== id) return;
    stats.lateHeartbeats += 1;
    rateLimitedLogger.warn('leader failed to send out heartbeat on time', {
      'heartbeat-interval-ms': this.#heartbeatMs,
      'took-ms': Math.round(elapsedMs),
    });
  }
}
