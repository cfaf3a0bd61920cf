import { confChangeOf } from '@tikv-client/raft';
import type { AnyConfChange, ConfChange, Entry, Message } from '@tikv-client/raft';
import type { CommittedEntry, StateMachine } from '@tikv-client/replication';
import { decodeMemberChange } from '../membership/member-change.js';
import type { MemberAttributes, Membership } from '../membership/membership.js';
import { fromJson } from '../model/bigint-json.js';
import type { RaftNodeDeps, ResolvedNodeOptions } from '../model/node-options.js';
import type { NodeStats } from '../model/node-stats.js';
import { entryOverheadBytes } from './entry-memory.js';
import type { MemberProposals } from './member-proposals.js';
import type { OpenedMember } from './opened-member.js';
import { kindOf, payloadOf } from './proposal-format.js';
import type { Proposals } from './proposals.js';

/** The part of `RaftDriver` that this file uses. */
export interface ApplierDriver {
  readonly proposals: Proposals;
  readonly memberProposals: Pick<MemberProposals, 'complete'>;
  readonly stats: NodeStats;
  applyConfChange(change: AnyConfChange): void;
  onMembersChanged(): void;
  onApplied(index: bigint, responses: readonly Message[], bytes: number): void;
  fail(reason: unknown): void;
}

type Options = Pick<ResolvedNodeOptions, 'electionMs' | 'warningApplyMs'>;
type Deps = Pick<RaftNodeDeps, 'clock' | 'logger'>;

/** The applier yields to the event loop after it has applied entries that take this much memory. */
const bytesPerIteration = 1024 * 1024;

/**
 * Raft's apply thread. It passes committed entries to the state machine in order and in batches, applies membership
 * changes, and completes the calls that wait for them. It is synchronous if the state machine is, except that it
 * yields to the event loop during a long backlog.
 */
export class Applier {
  readonly #driver: ApplierDriver;
  readonly #stateMachine: StateMachine<unknown>;
  readonly #options: Options;
  readonly #deps: Deps;
  #membership: Membership;
  readonly #queue: Message[] = [];
  #bytesSinceYield = 0;
  /**
   * The number of pauses (yields to the event loop) that are in progress, or that ended in this event-loop iteration.
   */
  #pauses = 0;
  /** The state machine's asynchronous call in progress, or a pause for the event loop. */
  #running: Promise<void> | undefined;
  #idleActions: (() => void)[] = [];
  #hasFailed = false;

  constructor(
    driver: ApplierDriver,
    { stateMachine, membership }: Pick<OpenedMember<unknown>, 'stateMachine' | 'membership'>,
    options: Options,
    deps: Deps,
  ) {
    this.#driver = driver;
    this.#stateMachine = stateMachine;
    this.#membership = membership;
    this.#options = options;
    this.#deps = deps;
  }

  get membership(): Membership {
    return this.#membership;
  }

  /** Whether committed entries may be waiting only because the applier yields, and not for the state machine or the disk. */
  get isPacing(): boolean {
    return this.#pauses > 0;
  }

  /** Takes a `MsgStorageApply`. */
  push(message: Message): void {
    this.#queue.push(message);
    if (this.#running === undefined && !this.#hasFailed) this.#run();
  }

  /** Runs `action` while the state machine is idle: now, or right after its current call. */
  betweenBatches<T>(action: () => T): Promise<T> {
    return new Promise((resolve, reject) => {
      const run = (): void => {
        try {
          resolve(action());
        } catch (error) {
          reject(error as Error);
        }
      };
      if (this.#running === undefined) run();
      else this.#idleActions.push(run);
    });
  }

  /** Waits until the state machine is idle, replaces its state with a snapshot, and continues. */
  async restore(index: bigint, membership: Membership, chunks: AsyncIterable<Uint8Array>): Promise<void> {
    while (this.#running !== undefined) await this.#running;
    const restored = this.#stateMachine.restore(index, this.#paced(chunks));
    this.#running = restored.catch(() => undefined);
    try {
      await restored;
    } catch (error) {
      // The entries after the snapshot must not be applied to the old state.
      this.#hasFailed = true;
      throw error;
    } finally {
      this.#onIdle();
    }
    this.#membership = membership;
    this.#run();
  }

  /** Resolves when the queue has been applied, or applying has failed. */
  async drain(): Promise<void> {
    while (this.#running !== undefined) await this.#running;
  }

  #run(): void {
    try {
      while (this.#queue.length > 0) {
        const applied = this.#bytesSinceYield >= bytesPerIteration ? this.#pause() : this.#apply(this.#queue.shift()!);
        if (applied === undefined) continue;
        this.#running = applied.then(
          () => {
            this.#onIdle();
            this.#run();
          },
          (error: unknown) => {
            this.#fail(error);
            this.#onIdle();
          },
        );
        return;
      }
    } catch (error) {
      this.#fail(error);
    }
  }

  /**
   * Yields to the event loop. `isPacing` stays true for one more iteration, because the callers whose entries are
   * applied after the pause then make their next proposals, which must not be rejected as overload.
   */
  async #pause(): Promise<void> {
    this.#pauses += 1;
    await this.#yield();
    this.#deps.clock.nextTurn(() => void (this.#pauses -= 1));
  }

  #yield(): Promise<void> {
    this.#bytesSinceYield = 0;
    return new Promise((resolve) => this.#deps.clock.nextTurn(resolve));
  }

  /** Yields to the event loop between chunks, because reads from an in-memory disk never yield by themselves. */
  async *#paced(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
    let isFirst = true;
    for await (const chunk of chunks) {
      if (!isFirst) await this.#yield();
      isFirst = false;
      yield chunk;
    }
  }

  #apply({ entries, responses }: Message): Promise<void> | undefined {
    const { proposals } = this.#driver;
    const { clock } = this.#deps;
    const committed: CommittedEntry[] = [];
    const requests: number[] = [];
    const alreadyApplied = this.#stateMachine.appliedIndex;
    let bytes = 0;
    let startedTerm = 0n;
    for (const entry of entries) {
      const { index, term, data } = entry;
      bytes += data.length;
      const change = confChangeOf(entry);
      if (change !== undefined) this.#changeMembers(change);
      // Every leader starts its term with an empty entry.
      else if (data.length === 0) startedTerm = term;
      else if (kindOf(data) === 'attributes') this.#setAttributes(entry);
      else if (index > alreadyApplied) {
        const request = proposals.session.requestOf(data);
        committed.push({ index, term, data: payloadOf(data), isAwaited: request >= 0 });
        requests.push(request);
      }
    }
    this.#bytesSinceYield += bytes + entries.length * entryOverheadBytes;
    const startedAt = clock.monotonic();
    const finish = (results: readonly unknown[]): void => {
      const now = clock.monotonic();
      if (committed.length > 0) this.#warnIfSlow(now - startedAt, committed.length);
      if (results.length !== committed.length) {
        throw new RangeError(`the state machine returned ${results.length} results for ${committed.length} entries`);
      }
      for (let at = 0; at < requests.length; at++)
        if (requests[at]! >= 0) proposals.resolve(requests[at]!, results[at]!);
      if (startedTerm > 0n) proposals.onTermStarted(startedTerm, now + this.#options.electionMs);
      this.#driver.onApplied(entries.at(-1)!.index, responses, bytes);
    };
    const results = committed.length === 0 ? [] : this.#stateMachine.apply(committed);
    if (results instanceof Promise) return results.then(finish);
    finish(results as readonly unknown[]);
    return undefined;
  }

  #changeMembers(confChange: AnyConfChange): void {
    const { change, request } = decodeMemberChange(confChange as ConfChange);
    const rejection = this.#membership.apply(change, request);
    // Raft waits for every change to be applied, so a rejected one is applied as a no-op.
    this.#driver.applyConfChange(rejection === undefined ? confChange : { ...(confChange as ConfChange), nodeId: 0n });
    if (rejection !== 'repeated') this.#driver.memberProposals.complete(request, rejection);
    if (rejection === undefined) this.#driver.onMembersChanged();
  }

  #setAttributes({ data }: Entry): void {
    const { proposals } = this.#driver;
    this.#membership.setAttributes(fromJson(Buffer.from(payloadOf(data)).toString()) as MemberAttributes);
    const request = proposals.session.requestOf(data);
    if (request >= 0) proposals.resolve(request, undefined);
  }

  #warnIfSlow(ms: number, entries: number): void {
    const { warningApplyMs } = this.#options;
    if (ms <= warningApplyMs) return;
    this.#driver.stats.slowApplies += 1;
    this.#deps.logger.warn('apply request took too long', {
      took: `${ms.toFixed(3)}ms`,
      'expected-duration': `${warningApplyMs}ms`,
      requests: entries,
    });
  }

  #onIdle(): void {
    this.#running = undefined;
    const actions = this.#idleActions;
    this.#idleActions = [];
    for (const action of actions) action();
  }

  #fail(error: unknown): void {
    this.#hasFailed = true;
    this.#driver.fail(error);
  }
}
