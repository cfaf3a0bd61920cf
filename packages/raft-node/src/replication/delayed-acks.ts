import { MessageType } from '@tikv-client/raft';
import type { Message } from '@tikv-client/raft';

/** The last acknowledgement that was sent to a leader. */
interface SentAck {
  readonly term: bigint;
  readonly index: bigint;
  readonly tick: number;
}

/**
 * Delays acknowledgements that repeat the previous acknowledgement. Raft acknowledges every append, even an append that
 * only advances the commit index. With a single client, half of all acknowledgements are such repeats.
 *
 * A delayed acknowledgement is usually superseded by a newer one, and never sent. Otherwise it is sent on the next
 * tick, because a leader that starts probing waits for a response.
 */
export class DelayedAcks {
  readonly #sent = new Map<bigint, SentAck>();
  readonly #delayed = new Map<bigint, Message>();
  #tick = 0;

  /** Returns true if `message` is to be sent now, and otherwise keeps it for `tick`. */
  admit(message: Message): boolean {
    const { type, reject, to, term, index } = message;
    if (type !== MessageType.MsgAppResp || reject) return true;
    const sent = this.#sent.get(to);
    if (sent !== undefined && term === sent.term && index <= sent.index && this.#tick - sent.tick <= 1) {
      this.#delayed.set(to, message);
      return false;
    }
    this.#sent.set(to, { term, index, tick: this.#tick });
    this.#delayed.delete(to);
    return true;
  }

  /** Returns the delayed acknowledgements, which are now due. */
  tick(): readonly Message[] {
    this.#tick += 1;
    const due = Array.from(this.#delayed.values());
    this.#delayed.clear();
    return due;
  }

  /** Call this when messages to `member` were dropped. */
  forget(member: bigint): void {
    this.#sent.delete(member);
    this.#delayed.delete(member);
  }
}
