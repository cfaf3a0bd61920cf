import type { Message } from '@tikv-client/raft';
import type { Clock, Timer } from '@tikv-client/runtime';
import { holdMs } from './consent.js';
import { FollowerWay } from './follower-way.js';

export interface AppendBatchesDeps {
  readonly clock: Pick<Clock, 'monotonic' | 'setTimer'>;
  /** All who vote, the leader among them. */
  readonly voters: () => readonly bigint[];
  readonly send: (to: bigint, messages: readonly Message[]) => void;
}

/** What one follower could be spared for now. */
interface Spared {
  readonly to: bigint;
  readonly way: FollowerWay;
  readonly batch: Message;
  readonly messages: readonly Message[];
}

/**
 * A leader's side of batching. A write needs a majority, and the member whose caller waits; everybody else can have it a moment later, with
 * the next ones, in one message and one write of the log. So appends for followers that consent are held back, for `holdMs` at most, as long as
 * enough quick ones have them at once. Messages are only late, never lost or out of order, which raft is made for: if one of those that were
 * counted on stalls, the write takes `holdMs` longer.
 */
export class AppendBatches {
  readonly #deps: AppendBatchesDeps;
  readonly #ways = new Map<bigint, FollowerWay>();
  #timer: Timer | undefined;

  constructor(deps: AppendBatchesDeps) {
    this.#deps = deps;
  }

  /** To be called with every message of another member, before raft has it. */
  heard(message: Message): void {
    const way = this.#ways.get(message.from);
    if (way === undefined) return;
    const now = this.#deps.clock.monotonic();
    if (!way.heard(message, now)) this.#release(message.from, way, now);
  }

  /** The leader has appended all proposals that it had, up to `index`. */
  appended(index: bigint): void {
    for (const way of this.#ways.values()) way.appended(index);
  }

  /** Sends what a leader has for its followers, now or soon. */
  send(outgoing: ReadonlyMap<bigint, readonly Message[]>): void {
    const { clock, send } = this.#deps;
    const now = clock.monotonic();
    const voters = this.#deps.voters();
    const spared: Spared[] = [];
    let missing = voters.length >> 1;
    for (const [to, messages] of outgoing) {
      const way = this.#wayTo(to);
      const batch = way.batchWith(messages, now);
      if (batch === undefined) {
        if (messages.some(hasEntries) && way.isQuick(now) && voters.includes(to)) missing--;
        send(to, way.release(messages, now));
      } else if (messages.some(hasEntries) && voters.includes(to)) spared.push({ to, way, batch, messages });
      else way.hold(batch, now);
    }
    const needed = neededOf(spared, missing, now);
    for (const one of spared) {
      if (needed.includes(one)) send(one.to, one.way.release(one.messages, now));
      else one.way.hold(one.batch, now);
    }
    this.#arm(now);
  }

  /** Sends all that is held, and forgets the followers: this member leads no more, or they are about to change. */
  reset(): void {
    const now = this.#deps.clock.monotonic();
    for (const [to, way] of this.#ways) this.#release(to, way, now);
    this.#ways.clear();
    this.#timer?.cancel();
    this.#timer = undefined;
  }

  #wayTo(member: bigint): FollowerWay {
    let way = this.#ways.get(member);
    if (way === undefined) this.#ways.set(member, (way = new FollowerWay()));
    return way;
  }

  #release(to: bigint, way: FollowerWay, now: number): void {
    if (way.heldAt < Infinity) this.#deps.send(to, way.release([], now));
  }

  #arm(now: number): void {
    if (this.#timer !== undefined) return;
    let since = Infinity;
    for (const { heldAt } of this.#ways.values()) since = Math.min(since, heldAt);
    if (since < Infinity) this.#timer = this.#deps.clock.setTimer(since + holdMs - now, this.#onTimer);
  }

  readonly #onTimer = (): void => {
    this.#timer = undefined;
    const now = this.#deps.clock.monotonic();
    // The system's timers go in steps of a millisecond.
    for (const [to, way] of this.#ways) if (now - way.heldAt > holdMs - 1) this.#release(to, way, now);
    this.#arm(now);
  };
}

/** Who has to have new entries now, for `missing` more answers: quick ones, and of those who would get its batch next anyway. */
function neededOf(spared: readonly Spared[], missing: number, now: number): readonly Spared[] {
  if (missing <= 0) return [];
  const quick = spared.filter(({ way }) => way.isQuick(now));
  if (quick.length < missing) return spared;
  return quick.sort((one, other) => Math.min(one.way.heldAt, now) - Math.min(other.way.heldAt, now)).slice(0, missing);
}

function hasEntries({ entries }: Message): boolean {
  return entries.length > 0;
}
