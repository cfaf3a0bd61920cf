/**
 * A replica's election timer: how long it has been without a leader, and how long it waits before campaigning. The time
 * starts when the leader is first found missing, not when it was last seen. With thousands of regions, two checks can
 * be much more than an election timeout apart.
 */
export class LeaderContact {
  readonly #electionTimeoutMs: number;
  readonly #random: () => number;
  #lostAt: number | undefined;
  #timeoutMs: number;

  /** @param random Uniform in [0, 1). Randomizes the timeout, so that replicas do not all campaign at once. */
  constructor(electionTimeoutMs: number, random: () => number, now: number) {
    this.#electionTimeoutMs = electionTimeoutMs;
    this.#random = random;
    this.#lostAt = now;
    this.#timeoutMs = this.#randomTimeout();
  }

  /** Records that the leader is reachable or, on the leader, that a quorum is. */
  seen(): void {
    this.#lostAt = undefined;
  }

  /** Records that the leader (or quorum) is unreachable. Repeated calls keep the first time. */
  missed(now: number): void {
    this.#lostAt ??= now;
  }

  /** Restarts the timer with a new random timeout. */
  restart(now: number): void {
    this.#lostAt = now;
    this.#timeoutMs = this.#randomTimeout();
  }

  /** Milliseconds since the leader was found missing, or 0 while it is reachable. */
  silence(now: number): number {
    return now - (this.#lostAt ?? now);
  }

  /** Whether the election timeout has passed. */
  isOverdue(now: number): boolean {
    return this.silence(now) > this.#timeoutMs;
  }

  #randomTimeout(): number {
    return this.#electionTimeoutMs * (1 + this.#random());
  }
}
