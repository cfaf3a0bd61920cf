import type { errorpb } from '@tikv-client/kvproto';
import type { CommandDone } from './region-command.js';

/**
 * The fault of a leader that never learns that its proposals were committed. While it is armed, successful writes are
 * not acknowledged. The peer then steps down and fails them with a region error, although every replica applies them.
 */
export class Deposal {
  /** What committed writes fail with; undefined: not armed. */
  error: errorpb.Error | undefined;
  #withheld: (() => void)[] = [];

  /** Whether a committed write is waiting for its error. */
  get isDue(): boolean {
    return this.#withheld.length > 0;
  }

  /** Wraps the callback of a write. */
  intercept(done: CommandDone): CommandDone {
    const { error } = this;
    if (error === undefined) return done;
    return (refused) => {
      if (refused === undefined) this.#withheld.push(() => done(error));
      else done(refused);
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
