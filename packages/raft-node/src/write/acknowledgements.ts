import { MessageType } from '@tikv-client/raft';
import type { Message } from '@tikv-client/raft';

/** What a leader was told last. */
interface Told {
  readonly term: bigint;
  readonly index: bigint;
  readonly tick: number;
}

/**
 * Holds back acknowledgements that tell a leader nothing new. Raft answers every message of a leader, also the one that only says what is
 * committed: half of all answers, where a caller is alone. The next acknowledgement usually makes them needless. Else they follow with the
 * heartbeat's time, for a leader that begins to probe: it waits for an answer, whatever is in it.
 */
export class Acknowledgements {
  readonly #told = new Map<bigint, Told>();
  readonly #held = new Map<bigint, Message>();
  #tick = 0;

  /** What of `messages` leaves for `to` now. */
  pass(to: bigint, messages: readonly Message[]): readonly Message[] {
    return messages.some(isAcknowledgement) ? messages.filter((message) => this.#isNews(to, message)) : messages;
  }

  /** To be called with every heartbeat's time. Gives what has been held back, for each member. */
  tick(): readonly (readonly [to: bigint, message: Message])[] {
    this.#tick += 1;
    if (this.#held.size === 0) return [];
    const held = Array.from(this.#held);
    this.#held.clear();
    return held;
  }

  /** Messages to `member` got lost. */
  forget(member: bigint): void {
    this.#told.delete(member);
    this.#held.delete(member);
  }

  #isNews(to: bigint, message: Message): boolean {
    if (!isAcknowledgement(message)) return true;
    const { term, index } = message;
    const told = this.#told.get(to);
    if (told !== undefined && term === told.term && index <= told.index && this.#tick - told.tick <= 1) {
      this.#held.set(to, message);
      return false;
    }
    this.#told.set(to, { term, index, tick: this.#tick });
    this.#held.delete(to);
    return true;
  }
}

export function isAcknowledgement({ type, reject }: Message): boolean {
  return type === MessageType.MsgAppResp && !reject;
}
