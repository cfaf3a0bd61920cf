import { InvalidArgumentError } from '@tikv-client/errors';
import { systemClock } from '@tikv-client/runtime';
import type { Clock } from '@tikv-client/runtime';
import { Barrier } from './barrier.js';
import { Broadcast } from './broadcast.js';
import type { WaitOptions } from './broadcast.js';

/** How far one of those who work together is. */
export type MemberState = 'waiting' | 'ready' | 'running' | 'completed' | 'failed';

export interface MemberStatus {
  readonly member: string;
  readonly state: MemberState;
  readonly error?: unknown;
  /** When that was told, on the clock's monotonic scale. */
  readonly at: number;
}

export interface CoordinatorOptions {
  /** What one failure means to the others: `stop` aborts `signal`. Default `continue`. */
  readonly onFailure?: 'stop' | 'continue' | undefined;
  /** How long anybody waits for the others. Default 30,000. */
  readonly timeoutMs?: number | undefined;
  readonly clock?: Clock | undefined;
}

/** What those who work together share: who is how far, what was told to all, and where they wait for each other. */
export class Coordinator {
  /** Aborted with the first failure when that is to stop the others. */
  readonly signal: AbortSignal;
  /** What members tell each other: anything. */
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

  /** Everybody's last word. */
  get statuses(): readonly MemberStatus[] {
    return [...this.#members.values()];
  }

  report(member: string, state: MemberState, error?: unknown): void {
    const before = this.#members.get(member);
    if (before === undefined) throw new RangeError(`nobody here is called ${member}`);
    const status = { member, state, at: this.#clock.monotonic(), ...(error === undefined ? {} : { error }) };
    this.#members.set(member, status);
    this.#states.publish(status);
    if (hasEnded(state) && !hasEnded(before.state)) for (const barrier of this.#barriers.values()) barrier.leave();
    if (state === 'failed' && this.#options.onFailure === 'stop') this.#stop.abort(error);
  }

  /** Resolves when everybody is ready or beyond. Rejects when one fails before, or takes too long; the error says who. */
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

  /** Waits at the barrier of that name until all members that have not ended stand there. */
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
    throw InvalidArgumentError.of('members', "a list of names, as in ['Ann', 'Bob']", members);
  for (const [index, member] of members.entries())
    if (typeof member !== 'string' || member === '')
      throw InvalidArgumentError.of(`members[${index}]`, 'a name, which is a text that is not empty', member);
}
