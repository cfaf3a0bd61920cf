import type { Member } from '../model/member.js';
import type { ExpiredCall } from '../model/pending-calls.js';
import { ReplicationError } from '../model/replication-error.js';

/** `leader` undefined: there is none. */
export type LeaderListener = (leader: bigint | undefined, term: bigint) => void;

/** What a member knows of the others' connections. */
interface Connections {
  readonly self: bigint;
  /** Whether there has been a connection ever since `time`. */
  connectedSince(id: bigint, time: number): boolean;
}

/** Who leads, since when, and who wants to hear of it. Times are on the monotonic scale. */
export class KnownLeader {
  readonly #electionMs: number;
  readonly #listeners = new Set<LeaderListener>();
  #lead = 0n;
  #term = 0n;
  #since = -Infinity;

  constructor(electionMs: number) {
    this.#electionMs = electionMs;
  }

  onChange(listener: LeaderListener): () => void {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }

  /** `lead` 0: nobody. False if that was known. */
  set(lead: bigint, term: bigint, now: number): boolean {
    if (this.#lead === lead && this.#term === term) return false;
    this.#lead = lead;
    this.#term = term;
    if (lead !== 0n) this.#since = now;
    return true;
  }

  tell(): void {
    for (const listener of this.#listeners) listener(this.#lead === 0n ? undefined : this.#lead, this.#term);
  }

  /** Why a call had no answer in time, as etcd tells the cases apart. */
  timeout(call: ExpiredCall, lead: bigint, members: readonly Member[], connections: Connections): ReplicationError {
    const { startedAt, awaits, isCutShort } = call;
    if (awaits === 'leader') return new ReplicationError('timeout-not-proposed', 'there was no leader in time');
    if (awaits === 'read') {
      return new ReplicationError(
        isCutShort ? 'timeout-not-proposed' : 'timeout',
        'the read was not confirmed in time',
      );
    }
    if (startedAt > this.#since - 2 * this.#electionMs && startedAt < this.#since) {
      return new ReplicationError('timeout-leader-lost', 'no answer in time; the leader changed meanwhile');
    }
    const { self } = connections;
    const voters = members.filter(({ isLearner }) => !isLearner);
    const reached = voters.filter(({ id }) => id === self || connections.connectedSince(id, startedAt));
    const isCutOff =
      lead === self ? 2 * reached.length <= voters.length : lead !== 0n && !connections.connectedSince(lead, startedAt);
    if (isCutOff) return new ReplicationError('timeout-connection-lost', 'no answer in time; connections were lost');
    return new ReplicationError('timeout', lead === 0n ? 'no answer in time; there is no leader' : 'no answer in time');
  }
}
