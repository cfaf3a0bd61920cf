import { ReplicationError } from '@tikv-client/replication';
import type { Member } from '@tikv-client/replication';
import type { ExpiredCall } from '@tikv-client/replication/internal';
import type { Peers } from '../peers/peers.js';

/** Receives the leader's ID, or `undefined` if there is no leader, and the term. */
export type LeaderListener = (leader: bigint | undefined, term: bigint) => void;

/** The leader and term as of the last `Ready`, and the listeners for their changes. Times are monotonic. */
export class LeaderTracker {
  readonly #electionMs: number;
  readonly #listeners = new Set<LeaderListener>();
  #id = 0n;
  #term: bigint;
  #electedAt = -Infinity;

  constructor(term: bigint, electionMs: number) {
    this.#term = term;
    this.#electionMs = electionMs;
  }

  /** 0 while no leader is known. */
  get id(): bigint {
    return this.#id;
  }

  get term(): bigint {
    return this.#term;
  }

  subscribe(listener: LeaderListener): () => void {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }

  update(id: bigint, term: bigint, now: number): void {
    this.#id = id;
    this.#term = term;
    if (id !== 0n) this.#electedAt = now;
  }

  notify(): void {
    for (const listener of this.#listeners) listener(this.#id === 0n ? undefined : this.#id, this.#term);
  }

  /** Explains why a call timed out. The cases are etcd's. */
  timeoutError({ startedAt, stage, hasShortDeadline }: ExpiredCall, members: readonly Member[], peers: Peers): Error {
    if (stage === 'queued') return new ReplicationError('timeout-not-proposed', 'timed out waiting for a leader');
    if (stage === 'reading') {
      const code = hasShortDeadline ? 'timeout-not-proposed' : 'timeout';
      return new ReplicationError(code, 'the read was not confirmed in time', { outcome: 'not-applied' });
    }
    if (startedAt > this.#electedAt - 2 * this.#electionMs && startedAt < this.#electedAt) {
      return new ReplicationError('timeout-leader-lost', 'timed out; the leader changed during the call');
    }
    const lead = this.#id;
    if (lead === 0n) return new ReplicationError('timeout', 'timed out; there is no leader');
    const voters = members.filter(({ isLearner }) => !isLearner);
    const connected = voters.filter(({ id }) => id === peers.self || peers.connectedSince(id, startedAt));
    const wasDisconnected =
      lead === peers.self ? 2 * connected.length <= voters.length : !peers.connectedSince(lead, startedAt);
    return wasDisconnected
      ? new ReplicationError('timeout-connection-lost', 'timed out; connections to peers were lost during the call')
      : new ReplicationError('timeout', 'timed out waiting for a response');
  }
}
