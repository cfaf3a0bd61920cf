import type { Entry, Message } from '@tikv-client/raft';
import type { Clock } from '@tikv-client/runtime';
import { AnsweredCallers } from './answered-callers.js';
import { proposalOverheadBytes } from '../log/entry-memory.js';
import { Gathering } from './gathering.js';
import type { PendingCall } from '../model/pending-calls.js';
import { Session } from './proposal.js';
import type { ProposalKind } from './proposal.js';
import { ReplicationError } from '../model/replication-error.js';

/** What became of entries that were proposed. */
export interface Taken {
  /** Whose leader they were for. */
  readonly term: bigint;
  /** No leader of another term can append them. */
  readonly isForTerm: boolean;
}

export interface Leadership {
  readonly term: bigint;
  /** Raft takes no proposals until another member leads, or the attempt is over. */
  readonly isHandingOver: boolean;
}

interface Proposal<Result> {
  readonly request: number;
  readonly call: PendingCall<Result>;
  readonly entry: Entry;
  /** Undefined while it waits here. */
  taken: Taken | undefined;
}

export interface ProposalsDeps {
  readonly clock: Pick<Clock, 'setTimer' | 'nextTurn' | 'monotonic'>;
  readonly random: { below(bound: number): number };
  /** Hands over all of the entries; undefined when nobody took any. */
  readonly propose: (entries: readonly Entry[]) => Taken | undefined;
  /** The term for which `propose` would take entries. */
  readonly term: () => bigint;
  /** Undefined while this member does not lead. */
  readonly leadership: () => Leadership | undefined;
  /** Whether this member leads and has given raft something that is not applied yet. */
  readonly hasUnapplied: () => boolean;
  /** How long the last write to this member's log took, in milliseconds. */
  readonly writeMs: () => number;
}

/**
 * A reason to wait holds proposals back for so many writes to the log at most, all reasons together for twice that: where the way to the
 * others is long, waiting saves nothing.
 */
const longestWrites = 8;
/** What goes to raft at once, if it is not one larger proposal: while there is no leader much can gather, and members take no message of any length. */
const messageBytes = 1024 * 1024;

/**
 * What was proposed here and is not applied yet. Proposals go to raft in one message for all that have gathered, when `Gathering` says so;
 * they wait here while there is no leader to take them.
 *
 * Leaders change, and a proposal must count once. So it is for one term, and only the leader of that term may append it: whatever is not
 * applied when a later term begins never will be, and is proposed again.
 *
 * Proposals are applied in the order in which they were made. Two rules keep a repeated proposal from breaking that
 * order. Nothing is sent in a new term until the outcome of earlier terms is known. And a lost proposal fails instead
 * of being repeated if a later one was applied.
 */
export class Proposals<Result> {
  readonly #deps: ProposalsDeps;
  readonly session: Session;
  readonly #pending = new Map<number, Proposal<Result>>();
  /** Not with raft yet. */
  #outbox: Proposal<Result>[] = [];
  /** Of other members. */
  #forwarded: Message[] = [];
  readonly #gathering: Gathering;
  readonly #answered = new AnsweredCallers();
  #next = 0;
  #bytes = 0;
  /** The latest request that was applied, whether or not its caller still waited. */
  #lastApplied = 0;
  /** No proposal of a term before this one is waiting for `termBegun`. */
  #resolvedTerm = 0n;
  #begun: { readonly term: bigint; readonly lostAt: number } | undefined;

  constructor(deps: ProposalsDeps) {
    this.#deps = deps;
    this.session = new Session(deps.random);
    this.#gathering = new Gathering({
      clock: deps.clock,
      waiting: () => this.#forwarded.reduce((sum, { entries }) => sum + entries.length, this.#outbox.length),
      isUnderWay: deps.hasUnapplied,
      hasUnanswered: () => this.#pending.size > this.#outbox.length,
      longestMs: () => longestWrites * deps.writeMs(),
      flush: () => this.flush(),
    });
  }

  /** The memory that pending proposals take, in bytes. */
  get bytes(): number {
    return this.#bytes;
  }

  get hasUnsent(): boolean {
    return this.#outbox.length > 0;
  }

  nextRequest(): number {
    this.#next = (this.#next + 1) >>> 0;
    return this.#next;
  }

  add(kind: ProposalKind, data: Uint8Array, call: PendingCall<Result>): void {
    call.awaits = 'leader';
    const request = this.nextRequest();
    const entry = this.session.propose(kind, request, data);
    const proposal = { request, call, entry, taken: undefined };
    this.#pending.set(request, proposal);
    this.#bytes += entry.data.length + proposalOverheadBytes;
    this.#outbox.push(proposal);
    this.flushSoon();
  }

  /** Takes what another member sends to its leader, which is this one. Raft gets it once, whether it takes it or not. */
  forward(proposal: Message): void {
    this.#forwarded.push(proposal);
    this.flushSoon();
  }

  /** Gives raft what gathers, when the time has come for it: at once for a lone caller. */
  flushSoon(): void {
    this.#gathering.arrived();
  }

  /** Gives raft all that waits. What raft does not take goes on waiting. */
  flush(): void {
    const leadership = this.#deps.leadership();
    if (leadership?.isHandingOver === true) return this.#gathering.flushed(0);
    const entries = this.#takeForwarded(leadership?.term);
    const forwarded = entries.length;
    const own: Proposal<Result>[] = [];
    const calls: PendingCall<Result>[] = [];
    const isHeld = this.hasUnsent && this.#awaitsEarlierTerm();
    for (const proposal of this.#outbox) {
      if (proposal.call.isOver) this.#forget(proposal);
      else if (isHeld) own.push(proposal);
      else {
        own.push(proposal);
        calls.push(proposal.call);
        entries.push(proposal.entry);
      }
    }
    this.#gathering.flushed(entries.length, entries.length === 0 ? 0 : this.#answered.countOthers(calls));
    let sent = 0;
    while (sent < entries.length) {
      const end = endOfMessage(entries, sent);
      const taken = this.#deps.propose(end - sent === entries.length ? entries : entries.slice(sent, end));
      if (taken === undefined) break;
      for (let at = Math.max(sent - forwarded, 0); at < end - forwarded; at++) {
        own[at]!.taken = taken;
        calls[at]!.awaits = 'answer';
      }
      sent = end;
    }
    this.#outbox = own.slice(Math.max(sent - forwarded, 0));
  }

  /** Whether a proposal of an earlier term may still have to be repeated. */
  #awaitsEarlierTerm(): boolean {
    const term = this.#deps.term();
    if (term === this.#resolvedTerm) return false;
    for (const { call, taken } of this.#pending.values()) {
      if (taken?.isForTerm === true && taken.term < term && !call.isOver) return true;
    }
    this.#resolvedTerm = term;
    return false;
  }

  /** Without those that are for a term which this member does not lead, or not any more: who sent them knows when to repeat them. */
  #takeForwarded(leads: bigint | undefined): Entry[] {
    const taken: Entry[] = [];
    for (const { entries, logTerm } of this.#forwarded) {
      if (logTerm === 0n || logTerm === leads) for (const entry of entries) taken.push(entry);
    }
    this.#forwarded = [];
    return taken;
  }

  settle(request: number, result: Result): void {
    if (isBefore(this.#lastApplied, request)) this.#lastApplied = request;
    const proposal = this.#pending.get(request);
    if (proposal === undefined) return;
    this.#forget(proposal);
    this.#answered.add(proposal.call.caller);
    proposal.call.resolve(result);
  }

  /** A round of applying has ended. A leader gathers the proposals of all members, so the others wait for nobody. */
  applied(entries: number): void {
    if (this.#deps.leadership() !== undefined) this.#gathering.answered(entries);
  }

  /**
   * A leader of `term` has written something, so what those of earlier terms have left behind is known. A proposal that was for one of them
   * and is not among it got lost: it goes to the next leader. One that is for no term may still be on its way between members, for which
   * there is time until `lostAt`; then its call ends. etcd lets the caller wait for the whole deadline.
   */
  termBegun(term: bigint, lostAt: number): void {
    this.#begun = { term, lostAt };
    const repeated: Proposal<Result>[] = [];
    for (const proposal of this.#pending.values()) {
      const { call, request, taken } = proposal;
      if (taken === undefined || !taken.isForTerm || taken.term >= term) continue;
      if (isBefore(request, this.#lastApplied)) {
        this.#forget(proposal);
        call.reject(new ReplicationError('timeout-leader-lost', 'the proposal was lost, and a later one was applied'));
        continue;
      }
      proposal.taken = undefined;
      call.awaits = 'leader';
      repeated.push(proposal);
    }
    this.#outbox = [...repeated, ...this.#outbox];
    if (this.hasUnsent) this.flushSoon();
  }

  /** What was proposed until now may be among the entries that a snapshot stands for, and must not be repeated. */
  snapshotTaken(): void {
    for (const proposal of this.#pending.values()) {
      if (proposal.taken !== undefined) proposal.taken = { ...proposal.taken, isForTerm: false };
    }
  }

  /** Ends calls whose proposals got lost, and drops what nobody waits for any more. `now`: on the monotonic scale. */
  tick(now: number): void {
    const begun = this.#begun;
    const lostBefore = begun !== undefined && now >= begun.lostAt ? begun.term : 0n;
    if (lostBefore > 0n) this.#begun = undefined;
    for (const proposal of this.#pending.values()) {
      const { call, taken } = proposal;
      if (taken !== undefined && taken.term < lostBefore) {
        call.reject(
          new ReplicationError('timeout-leader-lost', 'the leader was lost with the proposal, or before it had it'),
        );
      }
      if (call.isOver) this.#forget(proposal);
    }
  }

  #forget({ request, entry }: Proposal<Result>): void {
    if (this.#pending.delete(request)) this.#bytes -= entry.data.length + proposalOverheadBytes;
  }
}

/** Compares request numbers, which wrap around at 2³². */
function isBefore(request: number, other: number): boolean {
  return ((request - other) | 0) < 0;
}

/** Where the message ends that begins with the entry at `start`. */
function endOfMessage(entries: readonly Entry[], start: number): number {
  let end = start + 1;
  let bytes = entries[start]!.data.length;
  while (end < entries.length && bytes + entries[end]!.data.length <= messageBytes) {
    bytes += entries[end]!.data.length;
    end += 1;
  }
  return end;
}
