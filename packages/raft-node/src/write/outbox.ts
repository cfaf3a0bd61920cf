import type { Message } from '@tikv-client/raft';
import type { Clock } from '@tikv-client/runtime';
import { Acknowledgements, isAcknowledgement } from './acknowledgements.js';
import { AppendBatches } from './batching/append-batches.js';
import { Consent } from './batching/consent.js';

export interface OutboxDeps {
  readonly clock: Pick<Clock, 'monotonic' | 'setTimer'>;
  readonly voters: () => readonly bigint[];
  /** False when the messages were dropped. */
  readonly send: (to: bigint, messages: readonly Message[]) => boolean;
  readonly onDropped: (to: bigint) => void;
}

/**
 * When raft's messages leave for other members. Each wakes a process up, and most make it write its log, so those that nobody waits for
 * wait for the next: `Acknowledgements` on a follower, `AppendBatches` on a leader.
 */
export class Outbox {
  readonly #deps: OutboxDeps;
  readonly #acknowledgements = new Acknowledgements();
  readonly #batches: AppendBatches;
  readonly #consent: Consent | undefined;
  #leads = false;

  /** `takesBatches`: as a follower this member may let its leader hold appends back. */
  constructor(takesBatches: boolean, deps: OutboxDeps) {
    const { clock, voters } = deps;
    this.#deps = deps;
    this.#batches = new AppendBatches({ clock, voters, send: (to, messages) => this.#sendNow(to, messages) });
    this.#consent = takesBatches ? new Consent() : undefined;
  }

  /** What raft has for each member. */
  send(outgoing: ReadonlyMap<bigint, readonly Message[]>): void {
    if (this.#leads) return this.#batches.send(outgoing);
    for (const [to, messages] of outgoing) {
      this.#sendNow(to, this.#acknowledgements.pass(to, messages).map(this.#withConsent));
    }
  }

  /** To be called with every message of another member, before raft has it. */
  heard(message: Message): void {
    this.#batches.heard(message);
  }

  /** This member's log has all proposals that it was given, up to `index`. */
  appended(index: bigint): void {
    this.#batches.appended(index);
  }

  /** Sends all that a leader holds back. To be called when a member's role changes, before members do, and at the end. */
  reset(leads = this.#leads): void {
    this.#batches.reset();
    this.#leads = leads;
  }

  /** Somebody looks at this member's state. True if its leader may be holding something back. */
  attend(): boolean {
    return this.#consent?.withdraw(this.#deps.clock.monotonic()) ?? false;
  }

  /** To be called with every heartbeat's time. */
  tick(): void {
    for (const [to, message] of this.#acknowledgements.tick()) this.#sendNow(to, [message]);
  }

  readonly #withConsent = (message: Message): Message =>
    this.#consent !== undefined && isAcknowledgement(message)
      ? this.#consent.acknowledge(message, this.#deps.clock.monotonic())
      : message;

  #sendNow(to: bigint, messages: readonly Message[]): void {
    if (messages.length === 0 || this.#deps.send(to, messages)) return;
    this.#acknowledgements.forget(to);
    this.#deps.onDropped(to);
  }
}
