import type { Entry, Message } from '@tikv-client/raft';
import { ReplicationError } from '@tikv-client/replication';
import type { PendingCall } from '@tikv-client/replication/internal';
import { CallMap } from '@tikv-client/runtime';
import type { RaftNodeDeps } from '../model/node-options.js';
import { proposalOverheadBytes } from './entry-memory.js';
import { GroupCommit } from './group-commit.js';
import type { BatchQueue, GroupCommitDriver } from './group-commit.js';
import { Session } from './proposal-format.js';
import type { ProposalKind } from './proposal-format.js';

/** How a batch was handed to Raft. */
export interface Submission {
  /** The term of the leader that it went to. */
  readonly term: bigint;
  /** Whether only the leader of `term` can append the batch. */
  readonly isTermBound: boolean;
}

export interface Leadership {
  readonly term: bigint;
  /** Raft drops proposals during a leadership transfer. */
  readonly isTransferring: boolean;
}

interface Proposal {
  readonly kind: ProposalKind;
  readonly request: number;
  readonly call: PendingCall<unknown>;
  readonly entry: Entry;
  /** Undefined while the proposal is queued. */
  submission: Submission | undefined;
}

/** The part of `RaftDriver` that this file uses. */
export interface ProposalsDriver extends GroupCommitDriver {
  readonly currentTerm: bigint;
  readonly leadership: Leadership | undefined;
  propose(entries: readonly Entry[]): Submission | undefined;
}

/**
 * The maximum size of the entries in one Raft message, unless a single proposal is larger. The limit is needed because
 * the queue can grow long while there is no leader.
 */
const maxMessageBytes = 1024 * 1024;

/**
 * This member's proposals, from `add` until they are applied. They stay queued until `GroupCommit` flushes them and a
 * leader is known. On a leader, the proposals that followers forward join the same batches.
 *
 * A proposal is applied at most once, also across leader changes. It is term-bound: only the leader of the term in
 * which it was sent may append it. If it has not been applied when a later term starts, it never will be, and it is
 * proposed again. A proposal that is forwarded to a leader that runs an older release is not term-bound, and is
 * never repeated.
 *
 * Proposals are applied in the order in which they were made. Two rules keep a repeated proposal from breaking that
 * order. Nothing is sent in a new term until the outcome of earlier terms is known. And a lost proposal fails instead
 * of being repeated if a later one was applied.
 */
export class Proposals implements BatchQueue {
  readonly session: Session;
  readonly #driver: ProposalsDriver;
  readonly #groupCommit: GroupCommit;
  readonly #pending = new CallMap<number, Proposal>();
  /** The pending proposals that Raft does not have yet. */
  #queue: Proposal[] = [];
  #forwarded: Message[] = [];
  #lastRequest = 0;
  #bytes = 0;
  /** The latest request that was applied, whether or not its caller still waited. */
  #lastApplied = 0;
  /** Caches the result of `#awaitsEarlierTerm`: no proposal from before this term is waiting for `onTermStarted`. */
  #resolvedTerm = 0n;
  /** At the monotonic time `at`, proposals fail if they were submitted before `term` and are not term-bound. */
  #expiry: { readonly term: bigint; readonly at: number } | undefined;

  constructor(driver: ProposalsDriver, { clock, random }: Pick<RaftNodeDeps, 'clock' | 'random'>) {
    this.#driver = driver;
    this.session = new Session(random);
    this.#groupCommit = new GroupCommit(clock, driver, this);
  }

  /** The memory that pending proposals take, in bytes. */
  get bytes(): number {
    return this.#bytes;
  }

  nextRequest(): number {
    this.#lastRequest = (this.#lastRequest + 1) >>> 0;
    return this.#lastRequest;
  }

  /** Queues a proposal. `call` resolves with its result. */
  add<Result>(kind: ProposalKind, data: Uint8Array, call: PendingCall<Result>): void {
    call.stage = 'queued';
    const request = this.nextRequest();
    const entry = this.session.encode(kind, request, data);
    const proposal = { kind, request, call: call as PendingCall<unknown>, entry, submission: undefined };
    this.#pending.set(request, proposal);
    this.#bytes += entry.data.length + proposalOverheadBytes;
    this.#queue.push(proposal);
    this.#groupCommit.schedule();
  }

  /** Queues a follower's `MsgProp`. It is offered to Raft once: the follower repeats it if necessary. */
  addForwarded(message: Message): void {
    this.#forwarded.push(message);
    this.#groupCommit.schedule();
  }

  /** Schedules a flush if anything is queued. Call it whenever a reason for waiting may have gone. */
  resume(): void {
    if (this.#queue.length > 0 || this.#forwarded.length > 0) this.#groupCommit.schedule();
  }

  /** Hands the queue to Raft. This member's proposals stay queued if no leader takes them. */
  flush(): void {
    const { leadership } = this.#driver;
    if (leadership?.isTransferring === true) return;
    const entries = this.#takeForwarded(leadership?.term);
    const forwarded = entries.length;
    const own = this.#queue.filter(({ call }) => !call.isSettled);
    if (own.length > 0 && !this.#awaitsEarlierTerm()) for (const { entry } of own) entries.push(entry);
    let sent = 0;
    while (sent < entries.length) {
      const end = endOfMessage(entries, sent);
      const submission = this.#driver.propose(end - sent === entries.length ? entries : entries.slice(sent, end));
      if (submission === undefined) break;
      for (let at = Math.max(sent - forwarded, 0); at < end - forwarded; at++) {
        own[at]!.submission = submission;
        own[at]!.call.stage = 'sent';
      }
      sent = end;
    }
    this.#queue = own.slice(Math.max(sent - forwarded, 0));
  }

  /** Completes the call of a proposal that has been applied. */
  resolve(request: number, result: unknown): void {
    if (isBefore(this.#lastApplied, request)) this.#lastApplied = request;
    const proposal = this.#pending.get(request);
    if (proposal === undefined) return;
    this.#forget(proposal);
    proposal.call.resolve(result);
  }

  /**
   * The first entry of `term` has been applied, so every term-bound proposal of an earlier term that is still pending
   * was lost. Those are queued again. A proposal that is not term-bound may still be travelling between members, and
   * has until `expiresAt` to be applied. etcd lets the caller wait for its whole deadline instead.
   */
  onTermStarted(term: bigint, expiresAt: number): void {
    this.#expiry = { term, at: expiresAt };
    const repeated: Proposal[] = [];
    for (const proposal of this.#pending.values()) {
      const { call, request, submission } = proposal;
      if (submission === undefined || !submission.isTermBound || submission.term >= term) continue;
      if (isBefore(request, this.#lastApplied)) {
        this.#forget(proposal);
        const message = 'the proposal was lost, and a later one was applied';
        call.reject(new ReplicationError('timeout-leader-lost', message, { outcome: 'not-applied' }));
        continue;
      }
      proposal.submission = undefined;
      call.stage = 'queued';
      repeated.push(proposal);
    }
    this.#queue = [...repeated, ...this.#queue];
    this.resume();
  }

  /**
   * A snapshot from the leader may contain any submitted proposal, which this member then never sees applied. Only its
   * attributes are safe to repeat, and it serves no client until they are applied.
   */
  onSnapshot(): void {
    for (const proposal of this.#pending.values()) {
      if (proposal.submission === undefined) continue;
      if (proposal.kind === 'attributes') {
        proposal.submission = undefined;
        this.#queue.push(proposal);
      } else proposal.submission = { ...proposal.submission, isTermBound: false };
    }
  }

  /** Fails expired proposals, frees those whose calls have settled, and retries the queue. `now` is monotonic. */
  tick(now: number): void {
    const expiry = this.#expiry;
    const expiredBefore = expiry !== undefined && now >= expiry.at ? expiry.term : 0n;
    if (expiredBefore > 0n) this.#expiry = undefined;
    for (const proposal of this.#pending.values()) {
      const { call, submission } = proposal;
      if (submission !== undefined && submission.term < expiredBefore) {
        call.reject(new ReplicationError('timeout-leader-lost', 'the leader changed while the proposal was in flight'));
      }
      if (call.isSettled) this.#forget(proposal);
    }
    this.resume();
  }

  close(): void {
    this.#queue = [];
    this.#forwarded = [];
    this.#groupCommit.cancelTimer();
  }

  /** Whether a proposal of an earlier term may still have to be repeated. */
  #awaitsEarlierTerm(): boolean {
    const term = this.#driver.currentTerm;
    if (term === this.#resolvedTerm) return false;
    for (const { call, submission } of this.#pending.values()) {
      if (submission?.isTermBound === true && submission.term < term && !call.isSettled) return true;
    }
    this.#resolvedTerm = term;
    return false;
  }

  /** Drops the forwarded proposals that are bound to a term which this member does not lead. */
  #takeForwarded(leaderTerm: bigint | undefined): Entry[] {
    const taken: Entry[] = [];
    for (const { entries, logTerm } of this.#forwarded) {
      if (logTerm === 0n || logTerm === leaderTerm) for (const entry of entries) taken.push(entry);
    }
    this.#forwarded = [];
    return taken;
  }

  #forget({ request, entry }: Proposal): void {
    if (this.#pending.delete(request)) this.#bytes -= entry.data.length + proposalOverheadBytes;
  }
}

/** Compares request numbers, which wrap around at 2³². */
function isBefore(request: number, other: number): boolean {
  return ((request - other) | 0) < 0;
}

/** The end of the message that starts with the entry at `start`. */
function endOfMessage(entries: readonly Entry[], start: number): number {
  let end = start + 1;
  let bytes = entries[start]!.data.length;
  while (end < entries.length && bytes + entries[end]!.data.length <= maxMessageBytes) {
    bytes += entries[end]!.data.length;
    end += 1;
  }
  return end;
}
