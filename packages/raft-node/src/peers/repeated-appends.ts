import { createMessage, MessageType } from '@tikv-client/raft';
import type { Message } from '@tikv-client/raft';

/**
 * Keeps a slow connection from filling with copies of one append.
 *
 * While a leader probes a follower, it repeats its append after every heartbeat response. Heartbeats overtake that
 * append, so the copies would pile up behind it. The stream is ordered and reliable, so a copy is sent without its
 * entries. The follower still responds to it, and that response lets the next append keep its entries.
 */
export class RepeatedAppends {
  /** The position of the last append with entries, until the follower responds. */
  #inFlight: Pick<Message, 'term' | 'index'> | undefined;

  /** Returns the message to send in place of `message`. */
  filter(message: Message): Message {
    const { type, to, from, term, logTerm, index, commit, entries } = message;
    if (type !== MessageType.MsgApp || entries.length === 0) return message;
    if (this.#inFlight?.term === term && this.#inFlight.index === index) {
      return createMessage({ type, to, from, term, logTerm, index, commit });
    }
    this.#inFlight = { term, index };
    return message;
  }

  /** Call this when the follower responds to an append, and when an append may have been lost. */
  reset(): void {
    this.#inFlight = undefined;
  }
}
