import type { Clock } from '@tikv-client/runtime';
import { AnsweredCallers } from '../write/answered-callers.js';
import { Gathering } from '../write/gathering.js';
import type { NodeTallies } from '../model/node-tallies.js';
import type { PendingCall } from '../model/pending-calls.js';
import { ReplicationError } from '../model/replication-error.js';

interface Round {
  readonly readers: readonly PendingCall<void>[];
  context: number;
  age: number;
}

export interface ReadRequestsDeps {
  readonly clock: Pick<Clock, 'setTimer' | 'nextTurn' | 'monotonic'>;
  readonly random: { below(bound: number): number };
  readonly ask: (context: Uint8Array) => void;
  /** The answer takes other members, so that a question costs each of them something. */
  readonly asksOthers: () => boolean;
  readonly tallies: Pick<NodeTallies, 'slowReads'>;
}

/** Ticks after which a question that may have got lost is asked again. */
const repeatTicks = 5;

/**
 * Linearizable reads: all that wait when a question goes out share its answer, then wait until this member has applied so much. One
 * question is out at a time, and the next one waits for readers who were answered together, as proposals do. Raft forgets questions when the leader changes, so they are asked again, always under a new number: an
 * answer to an old one releases nobody.
 */
export class ReadRequests {
  readonly #deps: ReadRequestsDeps;
  readonly #session: number;
  readonly #gathering: Gathering;
  readonly #answered = new AnsweredCallers();
  #askedAt = 0;
  /** How long the last question took, in milliseconds. */
  #roundMs = 0;
  #waiting: PendingCall<void>[] = [];
  #round: Round | undefined;
  #context = 0;
  /** Ordered by index. */
  #behind: { readonly index: bigint; readonly readers: readonly PendingCall<void>[] }[] = [];

  constructor(deps: ReadRequestsDeps) {
    this.#deps = deps;
    this.#session = deps.random.below(2 ** 32);
    this.#gathering = new Gathering({
      clock: deps.clock,
      waiting: () => this.#waiting.length,
      isUnderWay: () => this.#round !== undefined,
      hasUnanswered: () => this.#behind.length > 0,
      longestMs: () => this.#roundMs,
      flush: () => this.flush(),
    });
  }

  add(call: PendingCall<void>, endsWithLeader = false): void {
    call.awaits = 'read';
    call.endsWithLeader = endsWithLeader;
    this.#waiting.push(call);
  }

  /** Sends a question for who waits, when the time has come for it. */
  flushSoon(): void {
    if (this.#deps.asksOthers()) this.#gathering.arrived();
    else this.flush();
  }

  /** Sends a question for who waits, unless one is out. */
  flush(): void {
    if (this.#round !== undefined || this.#waiting.length === 0) return this.#gathering.flushed(0);
    const readers = this.#waiting.filter((call) => !call.isOver);
    this.#waiting = [];
    this.#gathering.flushed(readers.length, readers.length === 0 ? 0 : this.#answered.countOthers(readers));
    if (readers.length === 0) return;
    this.#askedAt = this.#deps.clock.monotonic();
    this.#round = { readers, context: 0, age: 0 };
    this.#send(this.#round);
  }

  tick(): void {
    const round = this.#round;
    if (round === undefined) this.flush();
    else if (!this.#endIfAbandoned() && ++round.age >= repeatTicks) {
      this.#deps.tallies.slowReads += 1;
      this.#send(round);
    }
  }

  onLeaderChange(): void {
    if (this.#round === undefined) return;
    for (const reader of this.#round.readers) {
      if (reader.endsWithLeader)
        reader.reject(new ReplicationError('leader-changed', 'another leader began meanwhile'));
    }
    if (!this.#endIfAbandoned()) this.#send(this.#round);
  }

  /** Raft's answer. `applied` is how far this member is. */
  answer(context: Uint8Array, index: bigint, applied: bigint): void {
    const round = this.#round;
    if (round === undefined || context.length !== 8) return;
    const view = new DataView(context.buffer, context.byteOffset, 8);
    if (view.getUint32(0) !== this.#session || view.getUint32(4) !== round.context) return;
    this.#round = undefined;
    if (index <= applied) for (const reader of round.readers) reader.resolve();
    else this.#behind.push({ index, readers: round.readers });
    if (!this.#deps.asksOthers()) return this.flush();
    this.#roundMs = this.#deps.clock.monotonic() - this.#askedAt;
    for (const { caller } of round.readers) this.#answered.add(caller);
    this.#gathering.answered(round.readers.length);
  }

  onApplied(applied: bigint): void {
    while (this.#behind.length > 0 && this.#behind[0]!.index <= applied) {
      for (const reader of this.#behind.shift()!.readers) reader.resolve();
    }
  }

  /** Goes on with who waits next when nobody waits for the answer any more. */
  #endIfAbandoned(): boolean {
    if (this.#round?.readers.every((call) => call.isOver) !== true) return false;
    this.#round = undefined;
    this.flush();
    return true;
  }

  #send(round: Round): void {
    this.#context = (this.#context + 1) >>> 0;
    round.context = this.#context;
    round.age = 0;
    const context = new Uint8Array(8);
    const view = new DataView(context.buffer);
    view.setUint32(0, this.#session);
    view.setUint32(4, this.#context);
    this.#deps.ask(context);
  }
}
