import type { ConfChange } from '@tikv-client/raft';
import { encodeMemberChange } from '../membership/member-change.js';
import type { MemberChange } from '../membership/member-change.js';
import type { PendingCall } from '../model/pending-calls.js';

interface Request {
  readonly change: ConfChange;
  readonly call: PendingCall<void>;
  age: number;
}

/** Ticks after which a change that has not come back is proposed again. */
const repeatTicks = 5;

/**
 * Changes of members that were asked for here. Raft drops a change in silence while another one is under way, so they are proposed until
 * they come back from the log; members apply each of them once.
 */
export class MemberRequests {
  readonly #propose: (change: ConfChange) => boolean;
  readonly #requests = new Map<string, Request>();

  /** `propose` says whether there is a leader to take the change. */
  constructor(propose: (change: ConfChange) => boolean) {
    this.#propose = propose;
  }

  add(name: string, change: MemberChange, call: PendingCall<void>): void {
    call.awaits = 'leader';
    const request = { change: encodeMemberChange(change, name), call, age: 0 };
    this.#requests.set(name, request);
    this.#send(request);
  }

  settle(name: string, refusal: Error | undefined): void {
    const request = this.#requests.get(name);
    this.#requests.delete(name);
    if (refusal === undefined) request?.call.resolve();
    else request?.call.reject(refusal);
  }

  tick(): void {
    for (const [name, request] of Array.from(this.#requests)) {
      if (request.call.isOver) this.#requests.delete(name);
      else if (++request.age >= repeatTicks) this.#send(request);
    }
  }

  #send(request: Request): void {
    request.age = 0;
    if (this.#propose(request.change)) request.call.awaits = 'answer';
  }
}
