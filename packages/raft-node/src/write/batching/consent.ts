import { createMessage } from '@tikv-client/raft';
import type { Message } from '@tikv-client/raft';

/** For how long a leader holds appends back for a follower that lets it, in milliseconds. */
export const holdMs = 4;
/** For how long after the leader has heard it that counts. */
export const consentMs = 10;
/** So long a follower waits for what its leader may have held back. */
export const catchUpMs = consentMs + 2 * holdMs;

/** So long after its last consent a follower may lack what others have been answered: a leader that stood still hears of it late. */
const behindMs = 1_000;
/** After somebody has looked at a member's state, somebody may well do it again. */
const attendedMs = 1_000;
/** Appends that came close behind one another before a follower takes them for a burst, and what one that came late takes off that. */
const burstAppends = 32;
const lateAppend = 4;
/** A longer pause ends a burst, whatever was before. */
const pauseMs = 100;

/** In the context of an acknowledgement, which raft leaves empty and does not read. */
const mark = 1;

/** Whether a follower's acknowledgement lets its leader hold the next appends back. */
export function givesConsent({ context }: Message): boolean {
  return context.length === 1 && context[0] === mark;
}

/**
 * A follower's side of batching. It lets its leader hold appends back during a burst of writes, where that saves something, and only while
 * nobody reads or watches here, so that nobody can tell. Times are on the monotonic scale.
 */
export class Consent {
  readonly #context = Uint8Array.of(mark);
  #burst = 0;
  #index = 0n;
  #acknowledgedAt = -Infinity;
  #attendedAt = -Infinity;
  #givenAt = -Infinity;

  /** What to send for an acknowledgement of raft's. */
  acknowledge(message: Message, now: number): Message {
    const { type, to, from, term, index } = message;
    if (index > this.#index) this.#count(Number(index - this.#index), now);
    this.#index = index;
    if (this.#burst < burstAppends || now - this.#attendedAt < attendedMs) return message;
    this.#givenAt = now;
    return createMessage({ type, to, from, term, index, context: this.#context });
  }

  /** Somebody looks at this member's state. True if the leader may be holding something back, and has to be asked for it. */
  withdraw(now: number): boolean {
    const mayBeBehind = now - this.#givenAt < behindMs;
    this.#attendedAt = now;
    this.#givenAt = -Infinity;
    return mayBeBehind;
  }

  #count(entries: number, now: number): void {
    const gapMs = now - this.#acknowledgedAt;
    this.#acknowledgedAt = now;
    if (gapMs > pauseMs) this.#burst = 0;
    else if (gapMs <= Math.min(entries * holdMs, consentMs)) this.#burst = Math.min(this.#burst + 1, 2 * burstAppends);
    else this.#burst = Math.max(this.#burst - lateAppend, 0);
  }
}
