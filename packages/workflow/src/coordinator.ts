import { InvalidArgumentError } from '@tikv-client/errors';
import { systemClock } from '@tikv-client/runtime';
import type { Clock } from '@tikv-client/runtime';
import { Barrier } from './barrier.js';
import { Broadcast } from './broadcast.js';
import type { WaitOptions } from './broadcast.js';

/** The progress of one member of a coordinated group. */
export type MemberState = 'waiting' | 'ready' | 'running' | 'completed' | 'failed';

/** The latest state that a member reported. */
export interface MemberStatus {
  /** The member's name. */
  readonly member: string;
  /** The reported state. */
  readonly state: MemberState;
  /** The error that the member reported, if any. */
  readonly error?: unknown;
  /** When the state was reported, in milliseconds on the monotonic clock. */
  readonly at: number;
}

/** Options of a {@link Coordinator}. */
export interface CoordinatorOptions {
  /** What happens when a member fails: `stop` aborts `Coordinator.signal`. Default `continue`. */
  readonly onFailure?: 'stop' | 'continue' | undefined;
  /** How long a member waits for the others, in milliseconds. Default 30,000. */
  readonly timeoutMs?: number | undefined;
  /** The clock for timeouts and timestamps. Default: the system clock. */
  readonly clock?: Clock | undefined;
}

/** The shared state of a group of concurrent members: their statuses, an event channel and named barriers. */
export class Coordinator {
  /** A signal that the first failure aborts if `onFailure` is `stop`. */
  readonly signal: AbortSignal;
  /** A channel for arbitrary messages between members. */
  readonly events: Broadcast<unknown>;
  readonly #members: Map<string, MemberStatus>;
  readonly #states: Broadcast<MemberStatus>;
  readonly #barriers = new Map<string, Barrier>();
  readonly #options: CoordinatorOptions;
  readonly #clock: Clock;
  readonly #stop = new AbortController();

  constructor(members: readonly string[], options: CoordinatorOptions = {}) {
    const clock = options.clock ?? systemClock;
    checkMembers(members);
    this.#options = options;
    this.#clock = clock;
    this.#members = new Map(members.map((member) => [member, { member, state: 'waiting', at: clock.monotonic() }]));
    this.#states = new Broadcast({ clock });
    this.events = new Broadcast({ clock });
    this.signal = this.#stop.signal;
  }

  /** The latest status of every member. */
  get statuses(): readonly MemberStatus[] {
    return [...this.#members.values()];
  }

  /**
   * Records a member's state. A member that has completed or failed leaves all barriers. Throws RangeError for an
   * unknown member.
   */
  report(member: string, state: MemberState, error?: unknown): void {
    const before = this.#members.get(member);
    if (before === undefined) throw new RangeError(`unknown member ${member}`);
    const status = { member, state, at: this.#clock.monotonic(), ...(error === undefined ? {} : { error }) };
    this.#members.set(member, status);
    this.#states.publish(status);
    if (hasEnded(state) && !hasEnded(before.state)) for (const barrier of this.#barriers.values()) barrier.leave();
    if (state === 'failed' && this.#options.onFailure === 'stop') this.#stop.abort(error);
  }

  /**
   * Waits until no member is in the `waiting` state. If a member fails first or the wait times out, rejects with an
   * error that names the failed or late members.
   */
  async allReady(options: WaitOptions = {}): Promise<void> {
    const behind = (): string[] => this.#where((state) => state === 'waiting');
    const failed = (): string[] => this.#where((state) => state === 'failed');
    const decided = (): boolean => behind().length === 0 || failed().length > 0;
    const { timeoutMs = this.#options.timeoutMs ?? 30_000, signal } = options;
    if (!decided()) {
      await this.#states.waitFor(decided, { timeoutMs, signal }).catch((error: unknown) => {
        throw signal?.aborted === true ? error : new Error(`not ready within ${timeoutMs} ms: ${behind().join(', ')}`);
      });
    }
    if (failed().length > 0) throw new Error(`failed before all were ready: ${failed().join(', ')}`);
  }

  /** Waits at the named barrier until every member that is still active has arrived. */
  async barrier(name: string, signal: AbortSignal = this.signal): Promise<void> {
    const { timeoutMs } = this.#options;
    const parties = this.#where((state) => !hasEnded(state)).length;
    const barrier = this.#barriers.get(name) ?? new Barrier(parties, { clock: this.#clock, timeoutMs });
    this.#barriers.set(name, barrier);
    await barrier.arrive(signal);
  }

  #where(is: (state: MemberState) => boolean): string[] {
    return this.statuses.filter(({ state }) => is(state)).map(({ member }) => member);
  }
}

function hasEnded(state: MemberState): boolean {
  return state === 'completed' || state === 'failed';
}

function checkMembers(members: readonly string[]): void {
  if (!Array.isArray(members))
    throw InvalidArgumentError.of('members', "an array of names, such as ['Ann', 'Bob']", members);
  for (const [index, member] of members.entries())
    if (typeof member !== 'string' || member === '')
      throw InvalidArgumentError.of(`members[${index}]`, 'a non-empty string', member);
}
