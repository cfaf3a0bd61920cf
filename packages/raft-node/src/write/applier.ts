import { confChangeOf } from '@tikv-client/raft';
import type { AnyConfChange, ConfChange, Entry, Message } from '@tikv-client/raft';
import type { Clock } from '@tikv-client/runtime';
import { fromJson } from '../model/bigint-json.js';
import { decodeMemberChange } from '../membership/member-change.js';
import type { MemberChange } from '../membership/member-change.js';
import type { MemberAttributes, Membership } from '../membership/membership.js';
import { kindOf, payloadOf } from './proposal.js';
import type { ReplicationErrorCode } from '../model/replication-error.js';
import type { CommittedEntry, StateMachine } from '../model/state-machine.js';

export interface ApplierDeps<Result> {
  readonly stateMachine: StateMachine<Result>;
  readonly clock: Pick<Clock, 'monotonic'>;
  /** The number of the request that waits for a proposal; negative when nobody here does. */
  readonly requestOf: (data: Uint8Array) => number;
  /** Raft's share of a change of members. */
  readonly applyConfChange: (change: AnyConfChange) => void;
  readonly onResult: (request: number, result: Result) => void;
  readonly onMemberChange: (request: string, change: MemberChange, refusal: ReplicationErrorCode | undefined) => void;
  readonly onAttributes: (request: number) => void;
  /** Everything is applied that leaders before this term had written, as far as it was ever committed. */
  readonly onTermBegun: (term: bigint) => void;
  /** Everything up to `index` is applied; `bytes`: of the entries since the last call. */
  readonly onApplied: (index: bigint, responses: readonly Message[], bytes: number) => void;
  /** How long the state machine took for `entries` of them, in milliseconds. */
  readonly onTook: (ms: number, entries: number) => void;
  /** The state machine threw, or the log holds what cannot be applied. */
  readonly fail: (error: unknown) => void;
}

/**
 * Raft's apply thread: gives committed entries to the state machine, in order and as many at once as there are, and changes the members.
 * It runs to its end at once for state machines that do.
 */
export class Applier<Result> {
  readonly #deps: ApplierDeps<Result>;
  #membership: Membership;
  #queue: Message[] = [];
  #running: Promise<void> | undefined;
  /** For when the present call of the state machine has ended. */
  #actions: (() => void)[] = [];
  #failed = false;

  constructor(membership: Membership, deps: ApplierDeps<Result>) {
    this.#membership = membership;
    this.#deps = deps;
  }

  get membership(): Membership {
    return this.#membership;
  }

  /** Does something while no call of the state machine is under way: now, or as soon as the present one has ended. */
  between(action: () => void): void {
    if (this.#running === undefined) action();
    else this.#actions.push(action);
  }

  /** Takes a `MsgStorageApply`. */
  push(message: Message): void {
    this.#queue.push(message);
    if (this.#running === undefined && !this.#failed) this.#run();
  }

  /** Stops between two entries, replaces the state by that of a snapshot, and goes on. */
  async restore(index: bigint, membership: Membership, chunks: AsyncIterable<Uint8Array>): Promise<void> {
    while (this.#running !== undefined) await this.#running;
    const restored = this.#deps.stateMachine.restore(index, chunks);
    this.#running = restored.catch(() => undefined);
    try {
      await restored;
    } catch (error) {
      // What follows the snapshot does not follow the old state.
      this.#failed = true;
      throw error;
    } finally {
      this.#ended();
    }
    this.#membership = membership;
    this.#run();
  }

  async settle(): Promise<void> {
    while (this.#running !== undefined) await this.#running;
  }

  #run(): void {
    try {
      for (let message = this.#queue.shift(); message !== undefined; message = this.#queue.shift()) {
        const applied = this.#apply(message);
        if (applied === undefined) continue;
        this.#running = applied.then(
          () => {
            this.#ended();
            this.#run();
          },
          (error: unknown) => {
            this.#fail(error);
            this.#ended();
          },
        );
        return;
      }
    } catch (error) {
      this.#fail(error);
    }
  }

  #ended(): void {
    this.#running = undefined;
    const actions = this.#actions;
    this.#actions = [];
    for (const action of actions) action();
  }

  #fail(error: unknown): void {
    this.#failed = true;
    this.#deps.fail(error);
  }

  #apply({ entries, responses }: Message): Promise<void> | undefined {
    const { stateMachine, clock, requestOf, onResult, onTermBegun, onApplied, onTook } = this.#deps;
    const committed: CommittedEntry[] = [];
    const requests: number[] = [];
    const alreadyApplied = stateMachine.appliedIndex;
    let bytes = 0;
    let begun = 0n;
    for (const entry of entries) {
      const { index, term, data } = entry;
      bytes += data.length;
      const change = confChangeOf(entry);
      if (change !== undefined) this.#changeMembers(change);
      // The first entry of every leader is empty.
      else if (data.length === 0) begun = term;
      else if (kindOf(data) === 'attributes') this.#setAttributes(entry);
      else if (index > alreadyApplied) {
        const request = requestOf(data);
        committed.push({ index, term, data: payloadOf(data), isAwaited: request >= 0 });
        requests.push(request);
      }
    }
    const last = entries.at(-1)!.index;
    const startedAt = clock.monotonic();
    const finish = (results: readonly Result[]): void => {
      if (committed.length > 0) onTook(clock.monotonic() - startedAt, committed.length);
      if (results.length !== committed.length) {
        throw new RangeError(`the state machine gave ${results.length} results for ${committed.length} entries`);
      }
      for (let at = 0; at < requests.length; at++) if (requests[at]! >= 0) onResult(requests[at]!, results[at]!);
      if (begun > 0n) onTermBegun(begun);
      onApplied(last, responses, bytes);
    };
    const results = committed.length === 0 ? [] : stateMachine.apply(committed);
    if (results instanceof Promise) return results.then(finish);
    finish(results as readonly Result[]);
    return undefined;
  }

  #changeMembers(change: AnyConfChange): void {
    const { applyConfChange, onMemberChange } = this.#deps;
    const { change: decoded, request } = decodeMemberChange(change as ConfChange);
    const refusal = this.#membership.apply(decoded, request);
    // Raft waits to be told of each change, so it is told of one that changes nothing.
    applyConfChange(refusal === undefined ? change : { ...(change as ConfChange), nodeId: 0n });
    if (refusal !== 'repeated') onMemberChange(request, decoded, refusal);
  }

  #setAttributes({ data }: Entry): void {
    this.#membership.setAttributes(fromJson(Buffer.from(payloadOf(data)).toString()) as MemberAttributes);
    this.#deps.onAttributes(this.#deps.requestOf(data));
  }
}
