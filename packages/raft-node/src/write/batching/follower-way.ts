import { createMessage, MessageType } from '@tikv-client/raft';
import type { Message } from '@tikv-client/raft';
import { consentMs, givesConsent, holdMs } from './consent.js';

/** More at once saves nothing. */
const mostBytes = 16 * 1024;
/** Who takes longer to answer is not counted on: the others would have been quicker. */
const quickMs = holdMs / 2;

/** What a leader knows of the way to one follower, and holds back for it. Times are on the monotonic scale. */
export class FollowerWay {
  /** Since when something is held back; `Infinity` while nothing is. */
  heldAt = Infinity;
  #held: Message | undefined;
  #consentedAt = -Infinity;
  /** It has sent proposals that are not appended yet. */
  #isProposing = false;
  /** Its callers wait until it hears that this is committed. */
  #awaited = 0n;
  #toldCommit = 0n;
  /** The oldest append that is not answered: its last entry, and when it left. */
  #timed: bigint | undefined;
  #timedAt = 0;
  #tookMs = Infinity;

  /** Takes note of what the follower says. False: nothing may be held back any longer. */
  heard(message: Message, now: number): boolean {
    const { type, index, reject } = message;
    if (type === MessageType.MsgProp) this.#isProposing = true;
    else if (type === MessageType.MsgReadIndex) this.#consentedAt = -Infinity;
    else if (type === MessageType.MsgAppResp) {
      this.#consentedAt = givesConsent(message) ? now : -Infinity;
      if (this.#timed !== undefined && !reject && index >= this.#timed) {
        this.#tookMs = now - this.#timedAt;
        this.#timed = undefined;
      }
    }
    return this.#consentedAt > -Infinity;
  }

  /** The leader has appended all proposals that it had, up to `index`. */
  appended(index: bigint): void {
    if (this.#isProposing) this.#awaited = index;
    this.#isProposing = false;
  }

  /** Whether it answered its last append soon, and is not late with another. */
  isQuick(now: number): boolean {
    return this.#tookMs <= quickMs && (this.#timed === undefined || now - this.#timedAt <= quickMs);
  }

  /** One append for what is held and `messages`, if the follower has no need of them now. */
  batchWith(messages: readonly Message[], now: number): Message | undefined {
    if (now - this.#consentedAt > consentMs || this.#toldCommit < this.#awaited) return undefined;
    const batch = this.#joined(messages);
    let bytes = 0;
    for (const { data } of batch?.entries ?? []) bytes += data.length;
    return bytes <= mostBytes ? batch : undefined;
  }

  hold(batch: Message, now: number): void {
    this.#held = batch;
    this.heldAt = Math.min(this.heldAt, now);
  }

  /** What leaves: all that was held, then `messages`. */
  release(messages: readonly Message[], now: number): readonly Message[] {
    let leaving = messages;
    if (this.#held !== undefined) {
      const batch = this.#joined(messages);
      leaving = batch === undefined ? [this.#held, ...messages] : [batch];
    }
    this.#held = undefined;
    this.heldAt = Infinity;
    for (const { type, entries, commit } of leaving) {
      if (type !== MessageType.MsgApp) continue;
      this.#toldCommit = commit;
      if (entries.length === 0 || this.#timed !== undefined) continue;
      this.#timed = entries[entries.length - 1]!.index;
      this.#timedAt = now;
    }
    return leaving;
  }

  #joined(messages: readonly Message[]): Message | undefined {
    let batch = this.#held;
    for (const message of messages) {
      if (message.type !== MessageType.MsgApp) return undefined;
      batch = batch === undefined ? message : join(batch, message);
      if (batch === undefined) return undefined;
    }
    return batch;
  }
}

/** The append that says what two say, if the second goes on where the first ends. */
function join(first: Message, second: Message): Message | undefined {
  const { type, to, from, term, logTerm, index, entries } = first;
  if (second.term !== term || second.index !== (entries.at(-1)?.index ?? index)) return undefined;
  const all = entries.length === 0 ? second.entries : entries.concat(second.entries);
  return createMessage({ type, to, from, term, logTerm, index, entries: all, commit: second.commit });
}
