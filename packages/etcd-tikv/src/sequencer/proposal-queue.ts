import { decodeCommand } from '@tikv-client/etcd-server/internal';
import type { Command } from '@tikv-client/etcd-server/internal';
import { ReplicationError } from '@tikv-client/replication';

/** A command that is waiting to be applied. At most one of `resolve`, `reject` and `reroute` is called. */
export interface Proposal {
  readonly data: Uint8Array;
  /** The monotonic time after which the command must not be started. */
  readonly deadline: number;
  /** Whether the caller has stopped waiting. */
  readonly isAbandoned: boolean;
  /** Reports that the command may take effect from now on. */
  started(): void;
  /** Delivers the response, or the `Refusal`. */
  resolve(result: object): void;
  reject(error: Error): void;
  /** Reports that the command was not applied, and that this sequencer will not apply it. */
  reroute(): void;
}

/** A proposal that a sequencer has accepted. */
export interface Queued {
  readonly proposal: Proposal;
  readonly command: Command;
}

/** The limits of one batch. A single command may be larger. */
const maxBatchCommands = 1024;
const maxBatchBytes = 1024 * 1024;

/** The maximum number and total size of the commands that one front end has queued, or has in flight. */
export const maxWaiting = { commands: 32_768, bytes: 64 * 1024 * 1024 } as const;

export function tooManyRequests(): ReplicationError {
  return new ReplicationError('too-many-requests', 'too many commands are waiting for TiKV');
}

/** The commands that wait for a batch. They are concurrent calls, so any order of them is linearizable. */
export class ProposalQueue {
  #waiting: Queued[] = [];
  #bytes = 0;
  /** Parts of batches that have failed. They go first. */
  readonly #retries: (readonly Queued[])[] = [];

  get isEmpty(): boolean {
    return this.#waiting.length === 0 && this.#retries.length === 0;
  }

  /** Adds a proposal, or rejects it if the queue is full or the command cannot be decoded. */
  add(proposal: Proposal): void {
    if (this.#waiting.length >= maxWaiting.commands || this.#bytes >= maxWaiting.bytes) {
      return proposal.reject(tooManyRequests());
    }
    try {
      this.#waiting.push({ proposal, command: decodeCommand(proposal.data) });
      this.#bytes += proposal.data.length;
    } catch (error) {
      proposal.reject(error as Error);
    }
  }

  /** Removes and returns the next batch, without the commands whose callers have given up. */
  take(now: number): readonly Queued[] {
    return (this.#retries.pop() ?? this.#takeWaiting()).filter(({ proposal }) => {
      if (!proposal.isAbandoned && now < proposal.deadline) return true;
      proposal.reject(new ReplicationError('timeout', 'the command waited too long', { outcome: 'not-applied' }));
      return false;
    });
  }

  /** Puts back a batch that was not committed. */
  retry(batch: readonly Queued[]): void {
    if (batch.length > 0) this.#retries.push(batch);
  }

  /**
   * Puts back, in two parts, a batch that cannot be applied as a whole. If one command accounts for more than half of
   * `costs` (the bytes loaded), that command runs alone and last.
   */
  split(batch: readonly Queued[], costs: readonly number[]): void {
    const total = costs.reduce((sum, cost) => sum + cost, 0);
    const heaviest = costs.findIndex((cost) => cost > total / 2);
    const isLast = (at: number): boolean => (heaviest >= 0 ? at === heaviest : at >= batch.length / 2);
    this.retry(batch.filter((_, at) => isLast(at)));
    this.retry(batch.filter((_, at) => !isLast(at)));
  }

  /** Removes and returns all commands. */
  drain(): readonly Queued[] {
    const all = [...this.#retries.splice(0).toReversed().flat(), ...this.#waiting];
    this.#waiting = [];
    this.#bytes = 0;
    return all;
  }

  #takeWaiting(): readonly Queued[] {
    let [count, bytes] = [0, 0];
    for (const { proposal } of this.#waiting) {
      if (count === maxBatchCommands || (count > 0 && bytes + proposal.data.length > maxBatchBytes)) break;
      count += 1;
      bytes += proposal.data.length;
    }
    this.#bytes -= bytes;
    return this.#waiting.splice(0, count);
  }
}
