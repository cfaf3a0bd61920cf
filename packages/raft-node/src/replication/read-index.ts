import { ReplicationError } from '@tikv-client/replication';
import type { ReadCall } from '@tikv-client/replication';
import type { PendingCall } from '@tikv-client/replication/internal';
import type { Clock } from '@tikv-client/runtime';
import type { RaftNodeDeps } from '../model/node-options.js';
import type { NodeStats } from '../model/node-stats.js';

interface Read {
  readonly call: PendingCall<void>;
  readonly options: ReadCall;
}

/** One ReadIndex request, and the reads that share it. */
interface Round {
  readonly reads: readonly Read[];
  id: number;
  ticks: number;
}

/** The part of `RaftDriver` that this file uses. */
export interface ReadIndexDriver {
  readonly applied: bigint;
  readonly stats: NodeStats;
  requestReadIndex(context: Uint8Array): void;
}

/** A request without a response is sent again after this many ticks. */
const retryTicks = 5;

/**
 * Linearizable reads. One ReadIndex request is in flight at a time, and all reads that were queued before it was sent
 * share it. They then wait until this member has applied the index in the response, except that reads with
 * `mayBeBehind` resolve as soon as the response arrives.
 *
 * Raft forgets requests when the leader changes, so they are sent again. Each attempt has a new ID, and the response to
 * an earlier attempt is ignored.
 */
export class ReadIndex {
  readonly #driver: ReadIndexDriver;
  readonly #clock: Clock;
  readonly #session: number;
  #queue: Read[] = [];
  #isScheduled = false;
  #round: Round | undefined;
  #lastId = 0;
  /** Confirmed reads that wait for the applier, ordered by index. */
  readonly #confirmed: { readonly index: bigint; readonly reads: readonly Read[] }[] = [];

  constructor(driver: ReadIndexDriver, { clock, random }: Pick<RaftNodeDeps, 'clock' | 'random'>) {
    this.#driver = driver;
    this.#clock = clock;
    this.#session = random.below(2 ** 32);
  }

  /**
   * Queues a read. `call` resolves when this member has applied the read index. With `mayBeBehind`, it resolves as soon
   * as the leader has confirmed that index.
   */
  add(call: PendingCall<void>, options: ReadCall): void {
    call.stage = 'reading';
    this.#queue.push({ call, options });
    this.#schedule();
  }

  /** Takes Raft's response: `index` was the commit index when the leader received the request. */
  onResponse(context: Uint8Array, index: bigint): void {
    const round = this.#round;
    if (round === undefined || context.length !== 8) return;
    const view = new DataView(context.buffer, context.byteOffset, 8);
    if (view.getUint32(0) !== this.#session || view.getUint32(4) !== round.id) return;
    this.#round = undefined;
    const isApplied = index <= this.#driver.applied;
    for (const { call, options } of round.reads) if (isApplied || options.mayBeBehind === true) call.resolve();
    if (!isApplied) this.#confirmed.push({ index, reads: round.reads });
    this.#schedule();
  }

  onApplied(applied: bigint): void {
    while (this.#confirmed.length > 0 && this.#confirmed[0]!.index <= applied) {
      for (const { call } of this.#confirmed.shift()!.reads) call.resolve();
    }
  }

  onLeaderChange(): void {
    if (this.#round === undefined) return;
    for (const { call, options } of this.#round.reads) {
      if (options.endsWithLeader !== true) continue;
      call.reject(new ReplicationError('leader-changed', 'the leader changed before the read was confirmed'));
    }
    if (!this.#dropAbandonedRound()) this.#send(this.#round);
  }

  tick(): void {
    // While the disk or the state machine stalls, confirmed reads time out and `onApplied` does not free them.
    const waiting = this.#confirmed.findIndex(({ reads }) => reads.some(({ call }) => !call.isSettled));
    this.#confirmed.splice(0, waiting === -1 ? this.#confirmed.length : waiting);
    const round = this.#round;
    if (round === undefined || this.#dropAbandonedRound() || ++round.ticks < retryTicks) return;
    this.#driver.stats.slowReads += 1;
    this.#send(round);
  }

  /** Starts the next round at the end of the event-loop iteration, unless one is in flight. */
  #schedule(): void {
    if (this.#isScheduled || this.#round !== undefined || this.#queue.length === 0) return;
    this.#isScheduled = true;
    this.#clock.nextTurn(this.#startRound);
  }

  readonly #startRound = (): void => {
    const reads = this.#queue.filter(({ call }) => !call.isSettled);
    this.#queue = [];
    this.#isScheduled = false;
    if (reads.length === 0) return;
    this.#round = { reads, id: 0, ticks: 0 };
    this.#send(this.#round);
  };

  /** Returns true, and moves on to the queue, if no caller waits for the round in flight any more. */
  #dropAbandonedRound(): boolean {
    if (this.#round?.reads.every(({ call }) => call.isSettled) !== true) return false;
    this.#round = undefined;
    this.#schedule();
    return true;
  }

  #send(round: Round): void {
    this.#lastId = (this.#lastId + 1) >>> 0;
    round.id = this.#lastId;
    round.ticks = 0;
    const context = new Uint8Array(8);
    const view = new DataView(context.buffer);
    view.setUint32(0, this.#session);
    view.setUint32(4, round.id);
    this.#driver.requestReadIndex(context);
  }
}
