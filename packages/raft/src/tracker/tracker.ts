import { jointCommittedIndex, jointVoteResult } from '../quorum/joint.js';
import { sortedIds } from '../quorum/majority.js';
import type { VoteResult } from '../quorum/majority.js';
import { emptyConfiguration } from './configuration.js';
import type { Configuration } from './configuration.js';
import { Inflights } from './inflights.js';
import { Progress } from './progress.js';

export type ProgressMap = ReadonlyMap<bigint, Progress>;

/** The active configuration, its members' progress in ID order, and the votes of an election. */
export class ProgressTracker {
  readonly #maxInflightMessages: number;
  readonly #maxInflightBytes: number;
  #configuration = emptyConfiguration;
  #progress: ProgressMap = new Map();
  readonly votes = new Map<bigint, boolean>();
  readonly #matchOf = (id: bigint): bigint | undefined => this.#progress.get(id)?.match;

  constructor(maxInflightMessages: number, maxInflightBytes: number) {
    this.#maxInflightMessages = maxInflightMessages;
    this.#maxInflightBytes = maxInflightBytes;
  }

  get configuration(): Configuration {
    return this.#configuration;
  }

  get progress(): ProgressMap {
    return this.#progress;
  }

  switchTo(configuration: Configuration, progress: ProgressMap): void {
    this.#configuration = configuration;
    this.#progress = new Map(sortedIds(progress.keys()).map((id) => [id, progress.get(id)!]));
  }

  newInflights(): Inflights {
    return new Inflights(this.#maxInflightMessages, this.#maxInflightBytes);
  }

  /** Resets the votes and all progress, which are not valid after a change of term or role. */
  reset(self: bigint, lastIndex: bigint): void {
    this.votes.clear();
    const next = lastIndex + 1n;
    const progress = new Map<bigint, Progress>();
    for (const [id, { isLearner }] of this.#progress) {
      progress.set(id, new Progress(id === self ? lastIndex : 0n, next, this.newInflights(), isLearner));
    }
    this.#progress = progress;
  }

  /** Whether there is only one voter, which is then a quorum by itself. */
  get isSingleton(): boolean {
    const { incoming, outgoing } = this.#configuration.voters;
    return incoming.size === 1 && outgoing.size === 0;
  }

  /** Returns the highest index that a quorum has. */
  committed(): bigint {
    return jointCommittedIndex(this.#configuration.voters, this.#matchOf);
  }

  /** Returns whether a quorum has been active since the last check. */
  quorumActive(): boolean {
    const active = new Map<bigint, boolean>();
    for (const [id, { isLearner, recentActive }] of this.#progress) if (!isLearner) active.set(id, recentActive);
    return jointVoteResult(this.#configuration.voters, active) === 'VoteWon';
  }

  recordVote(id: bigint, granted: boolean): void {
    if (!this.votes.has(id)) this.votes.set(id, granted);
  }

  tallyVotes(): { readonly granted: number; readonly rejected: number; readonly result: VoteResult } {
    let granted = 0;
    let rejected = 0;
    for (const [id, { isLearner }] of this.#progress) {
      const vote = isLearner ? undefined : this.votes.get(id);
      if (vote === true) granted++;
      else if (vote === false) rejected++;
    }
    return { granted, rejected, result: jointVoteResult(this.#configuration.voters, this.votes) };
  }
}
