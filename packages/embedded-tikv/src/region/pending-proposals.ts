import type { errorpb } from '@tikv-client/kvproto';
import type { CommandDone } from './region-command.js';
import { regionErrors } from './region-errors.js';

interface Proposal {
  readonly index: number;
  readonly term: number;
  readonly done: CommandDone;
  /** Called instead of `done` if this replica can never learn the outcome. */
  readonly lost: (() => void) | undefined;
}

/** Commands in the log whose callers wait for them to be applied, in log order. */
export class PendingProposals {
  #waiting: Proposal[] = [];

  get size(): number {
    return this.#waiting.length;
  }

  add(index: number, term: number, done: CommandDone, lost?: () => void): void {
    // A later leader has truncated the entries at and after this index.
    while ((this.#waiting.at(-1)?.index ?? -1) >= index) this.#waiting.pop()?.done(regionErrors.staleCommand());
    this.#waiting.push({ index, term, done, lost });
  }

  /** Completes the proposal at `index`. Proposals whose entries were overwritten fail with `StaleCommand`. */
  applied(index: number, term: number, result: errorpb.Error | undefined): void {
    while (this.#waiting.length > 0) {
      const first = this.#waiting[0];
      if (first === undefined || first.index > index) return;
      this.#waiting.shift();
      first.done(first.index === index && first.term === term ? result : regionErrors.staleCommand());
    }
  }

  /** Fails all proposals, whether or not other replicas apply them. */
  fail(error: errorpb.Error): void {
    for (const { done } of this.#waiting.splice(0)) done(error);
  }

  /** Drops all proposals without calling back, because the store is down. */
  abandon(): void {
    this.#waiting = [];
  }

  /** Reports proposals up to `index` as lost, because a snapshot replaced the entries that would show their outcome. */
  abandonUpTo(index: number): void {
    const given = this.#waiting.filter((proposal) => proposal.index <= index);
    this.#waiting = this.#waiting.filter((proposal) => proposal.index > index);
    for (const proposal of given) proposal.lost?.();
  }
}
