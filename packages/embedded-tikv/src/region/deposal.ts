import type { errorpb } from '@tikv-client/kvproto';
import type { CommandDone } from './region-command.js';

/**
 * The injected fault of a leader that never learns that its proposals were committed. While `error` is set, successful
 * writes are not acknowledged. The peer then steps down and fails those writes with a region error, although every
 * replica applies them.
 */
export class Deposal {
  /** The error with which committed writes fail, or undefined if the fault is not armed. */
  error: errorpb.Error | undefined;
  #withheld: (() => void)[] = [];

  /** Whether a committed write is waiting for its error. */
  get isDue(): boolean {
    return this.#withheld.length > 0;
  }

  /** Wraps the callback of a write. `applied` is called in place of `done` when a successful write is withheld. */
  intercept(done: CommandDone, applied?: () => void): CommandDone {
    const { error } = this;
    if (error === undefined) return done;
    return (refused) => {
      if (refused !== undefined) return done(refused);
      applied?.();
      this.#withheld.push(() => done(error));
    };
  }

  /** Fails the withheld writes and disarms the fault. */
  finish(): void {
    this.error = undefined;
    for (const fail of this.#withheld.splice(0)) fail();
  }

  /** Drops the withheld writes without a response, because the store is down. */
  abandon(): void {
    this.#withheld = [];
  }
}
