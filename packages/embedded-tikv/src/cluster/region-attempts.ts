import type { errorpb } from '@tikv-client/kvproto';
import type { Clock } from '@tikv-client/runtime';
import type { CommandDone } from '../region/region-command.js';

export interface RegionAttemptsOptions {
  readonly clock: Clock;
  /** Between two attempts. */
  readonly retryMs: number;
  readonly isClosed: () => boolean;
}

/** How the cluster changes regions: again and again while their leaders change. */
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

  /** Resolves to the first result of `attempt`; to undefined once the cluster is closed, or `isOver` after an attempt. */
  async repeat<T>(attempt: () => Promise<T | undefined>, isOver: () => boolean = () => false): Promise<T | undefined> {
    while (!this.#isClosed()) {
      const result = await attempt();
      if (result !== undefined) return result;
      if (isOver()) return undefined;
      await this.clock.sleep(this.retryMs);
    }
    return undefined;
  }

  /** Resolves to what a region refuses with. A store that stops, or has no majority, never answers: that counts as refused in the end. */
  ask(start: (done: CommandDone) => void, limitMs: number): Promise<errorpb.Error | undefined> {
    return new Promise((resolve) => {
      const timer = this.clock.setTimer(Math.max(0, limitMs), () => resolve(unanswered));
      timer.unref();
      start((refused) => {
        timer.cancel();
        resolve(refused);
      });
    });
  }
}

const unanswered = { message: 'timed out waiting for a quorum' } as errorpb.Error;
