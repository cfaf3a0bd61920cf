import type { errorpb } from '@tikv-client/kvproto';
import type { Clock } from '@tikv-client/runtime';
import type { CommandDone } from '../region/region-command.js';

export interface RegionAttemptsOptions {
  readonly clock: Clock;
  /** Delay between attempts. */
  readonly retryMs: number;
  readonly isClosed: () => boolean;
}

/** Retries region operations across leader changes. */
export class RegionAttempts {
  readonly clock: Clock;
  readonly retryMs: number;
  readonly #isClosed: () => boolean;

  constructor({ clock, retryMs, isClosed }: RegionAttemptsOptions) {
    this.clock = clock;
    this.retryMs = retryMs;
    this.#isClosed = isClosed;
  }

  get isClosed(): boolean {
    return this.#isClosed();
  }

  /** Retries until `attempt` returns a result. Resolves to undefined once the cluster closes or `shouldStop` is true. */
  async repeat<T>(
    attempt: () => Promise<T | undefined>,
    shouldStop: () => boolean = () => false,
  ): Promise<T | undefined> {
    while (!this.#isClosed()) {
      const result = await attempt();
      if (result !== undefined) return result;
      if (shouldStop()) return undefined;
      await this.clock.sleep(this.retryMs);
    }
    return undefined;
  }

  /**
   * Runs one region command and resolves to its region error, if any. A store that stops or lacks a quorum never
   * responds, so after `limitMs` this resolves to a timeout error.
   */
  run(start: (done: CommandDone) => void, limitMs: number): Promise<errorpb.Error | undefined> {
    return new Promise((resolve) => {
      const timer = this.clock.setTimer(Math.max(0, limitMs), () => resolve(timeoutError));
      timer.unref();
      start((regionError) => {
        timer.cancel();
        resolve(regionError);
      });
    });
  }
}

const timeoutError = { message: 'timed out waiting for a quorum' } as errorpb.Error;
