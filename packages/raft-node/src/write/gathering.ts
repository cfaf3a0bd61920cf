import type { Clock, Timer } from '@tikv-client/runtime';

export interface GatheringDeps {
  readonly clock: Pick<Clock, 'setTimer' | 'nextTurn' | 'monotonic'>;
  /** How many proposals, or readers, have gathered. */
  readonly waiting: () => number;
  /** What went before is not done: this member leads, and has given raft something that is not applied yet. */
  readonly isUnderWay: () => boolean;
  /** Callers of this member wait for what went before. */
  readonly hasUnanswered: () => boolean;
  /** For how long something may be held back, in milliseconds; 2 to 50 in any case. */
  readonly longestMs: () => number;
  /** Gives raft what has gathered, and says so by `flushed`. */
  readonly flush: () => void;
}

const leastMs = 2;
const mostMs = 50;
/** For how many times as long as the last message took callers are waited for: those of other members are answered later, and come back by way of them. */
const patientRounds = 4;
/** So many callers are worth the time of one message. */
const callersARound = 4;
/** Of those who are waited for: while more of them are missing, the wait is as long as any. */
const manyMissing = 1 / 8;
/** When everybody has come who was waited for, a larger part of newcomers than this shows that these callers do not wait for their answers. */
const manyNewcomers = 1 / 5;
/** Who was waited for did not come when a larger part than this are others. */
const manyOthers = 1 / 2;
/** After waits in vain, so many rounds of answers pass without one. */
const mostSkipped = 16;

/**
 * Decides when proposals go to raft. Each message of a leader is written, sent and answered by every member, so what a put costs depends on
 * how many share one. A lone caller waits for nobody. Otherwise
 *
 * - a leader holds back what comes while the entries before it are being committed and applied,
 * - who was answered may well come back at once, and all who were answered together do: so the next message waits until as many have
 *   gathered, a few times as long as the last one took if many are missing, and less for the last few. Else whoever comes a moment later has
 *   a message of his own, and two groups go on in turns. It soon waits no more where callers do not come back, or come whether they were
 *   answered or not: new ones arrive then although everybody was there,
 * - and what comes within the same turns of the event loop goes together.
 */
export class Gathering {
  readonly #deps: GatheringDeps;
  /** Runs while something is held back, until `#heldUntil`. */
  #timer: Timer | undefined;
  #heldUntil = Infinity;
  #flushIsDue = false;
  /** Its `then` costs a fraction of `queueMicrotask`. */
  readonly #settled = Promise.resolve();
  /** When the first of those arrived that have gathered. */
  #firstAt: number | undefined;
  #flushedAt = -Infinity;
  #lastFlushed = 0;
  /** For how many the next message waits, since when, and for how long at most. */
  #expected = 0;
  #answeredAt = -Infinity;
  #patienceMs = 0;
  /** The last message had nearly all who were expected. */
  #haveAllCome = false;
  #skips = 0;
  #skipsAfterNext = 1;

  constructor(deps: GatheringDeps) {
    this.#deps = deps;
  }

  /** Something waits. */
  arrived(): void {
    if (this.#flushIsDue) return;
    const { clock, hasUnanswered } = this.#deps;
    const now = clock.monotonic();
    this.#firstAt ??= now;
    // Where many messages are under way, each that is answered would be a reason to wait anew.
    const leftMs = Math.min(this.#reasonMs(now), this.#firstAt + 2 * this.#longestMs() - now);
    if (leftMs > 0) return this.#hold(now, leftMs);
    // Never at once: what has come with this one, in the same bytes, is to go with it.
    this.#flushIsDue = true;
    if (this.#lastFlushed > 1 || hasUnanswered()) this.#flushWhenQuiet();
    else void this.#settled.then(this.#flushIfDue);
  }

  /** So many callers were answered at once, as far as this member knows. */
  answered(count: number): void {
    if (count === 0) return;
    const { clock, waiting } = this.#deps;
    this.#release();
    this.#expected = 0;
    const all = count + waiting();
    if (this.#haveAllCome) this.#judge(waiting() <= manyNewcomers * all);
    if (this.#skips > 0) this.#skips--;
    else if (all > 1) {
      const now = clock.monotonic();
      this.#expected = all;
      this.#answeredAt = now;
      const rounds = Math.min(all / callersARound, patientRounds);
      this.#patienceMs = Math.min(rounds * Math.max(now - this.#flushedAt, 1), this.#longestMs());
    }
    if (waiting() > 0) this.arrived();
  }

  /** Raft was given so many. `others`: of callers who were not answered lately, as far as that is known. */
  flushed(count: number, others = 0): void {
    this.#flushIsDue = false;
    this.#firstAt = undefined;
    this.#release();
    if (count === 0) return;
    this.#haveAllCome =
      this.#expected > 0 && count >= (1 - manyMissing) * this.#expected && others <= manyOthers * count;
    if (this.#expected > 0 && !this.#haveAllCome) this.#judge(false);
    this.#expected = 0;
    this.#flushedAt = this.#deps.clock.monotonic();
    this.#lastFlushed = count;
  }

  /** Whether it was worth waiting. */
  #judge(isWorth: boolean): void {
    if (!isWorth) this.#skips = this.#skipsAfterNext;
    this.#skipsAfterNext = isWorth ? 1 : Math.min(2 * this.#skipsAfterNext, mostSkipped);
  }

  /** For how long there is a reason to wait for others; 0 or less: none. */
  #reasonMs(now: number): number {
    const { waiting, isUnderWay } = this.#deps;
    if (isUnderWay()) return this.#longestMs();
    if (this.#expected === 0) return 0;
    const missing = 1 - waiting() / this.#expected;
    return this.#answeredAt + this.#patienceMs * Math.min(missing / manyMissing, 1) - now;
  }

  #longestMs(): number {
    return Math.min(Math.max(this.#deps.longestMs(), leastMs), mostMs);
  }

  #hold(now: number, ms: number): void {
    const { clock, flush } = this.#deps;
    const until = now + ms;
    // A timer that has less than a step of the system's timers to go is as good as a new one.
    if (this.#timer !== undefined && until > this.#heldUntil - 1) return;
    this.#timer?.cancel();
    this.#heldUntil = until;
    this.#timer = clock.setTimer(ms, flush);
  }

  #release(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
    this.#heldUntil = Infinity;
  }

  readonly #flushIfDue = (): void => {
    if (this.#flushIsDue) this.#deps.flush();
  };

  /** As soon as a turn brings no more. */
  #flushWhenQuiet(): void {
    const { clock, waiting } = this.#deps;
    const latest = clock.monotonic() + leastMs;
    let known = 0;
    const look = (): void => {
      const count = waiting();
      if (count === known || clock.monotonic() >= latest) return this.#flushIfDue();
      known = count;
      clock.nextTurn(look);
    };
    clock.nextTurn(look);
  }
}
