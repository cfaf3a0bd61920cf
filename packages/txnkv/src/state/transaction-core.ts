import { ClosedError, InvalidArgumentError } from '@tikv-client/errors';
import type { kvrpcpb } from '@tikv-client/kvproto';
import type { Clock } from '@tikv-client/runtime';
import type { CommitPolicy } from './commit-policy.js';
import type { MemBuffer } from './membuffer/mem-buffer.js';
import type { ReadSet } from './read-set.js';
import type { State, TransactionState } from './transaction-state.js';
import { active, moved } from './transaction-state.js';

/** Whether a transaction detects conflicts at commit (`optimistic`) or locks keys as it runs (`pessimistic`). */
export type TransactionMode = 'optimistic' | 'pessimistic';

/** Whether a commit checks only its writes for conflicts (`snapshot`), or also its reads (`serializable`). */
export type TransactionIsolation = 'snapshot' | 'serializable';

/** Callbacks around a transaction's background work. Their exceptions are logged and otherwise ignored. */
export interface LifecycleHooks {
  readonly pre?: (() => void) | undefined;
  readonly post?: (() => void) | undefined;
}

/** The state of a transaction. Its components share it, and it outlives the `Transaction` object. */
export class TransactionCore {
  readonly startTs: bigint;
  readonly mode: TransactionMode;
  readonly buffer: MemBuffer;
  /** Set in a serializable transaction. */
  readonly reads: ReadSet | undefined;
  readonly assertionLevel: kvrpcpb.AssertionLevel;
  readonly hooks: LifecycleHooks;
  readonly policy: CommitPolicy;
  /** The primary key, whose record decides the outcome. The first lock or the commit chooses it. */
  primary: Uint8Array | undefined;
  /** Newest timestamp that pessimistic locks were taken at; 0n before the first. */
  forUpdateTs = 0n;
  /** Whether the client was closed while the transaction was open. */
  isClosed = false;
  /** Whether the commit gave up behind a live lock, because a pessimistic transaction was waiting for it. */
  hasGivenWay = false;
  #state: State = active;
  readonly #clock: Clock;
  readonly #startedAt: number;

  constructor(fields: {
    startTs: bigint;
    mode: TransactionMode;
    buffer: MemBuffer;
    reads?: ReadSet | undefined;
    assertionLevel: kvrpcpb.AssertionLevel;
    hooks: LifecycleHooks;
    policy: CommitPolicy;
    clock: Clock;
    /** Age of the start timestamp when the transaction begins, in milliseconds. */
    ageMs: number;
  }) {
    this.startTs = fields.startTs;
    this.mode = fields.mode;
    this.buffer = fields.buffer;
    this.reads = fields.reads;
    this.assertionLevel = fields.assertionLevel;
    this.hooks = fields.hooks;
    this.policy = fields.policy;
    this.#clock = fields.clock;
    this.#startedAt = fields.clock.monotonic() - fields.ageMs;
  }

  get state(): State {
    return this.#state;
  }

  /** Changes the state. `moved` defines the allowed transitions. */
  moveTo(state: State): void {
    this.#state = moved(this.#state, state);
  }

  get pessimistic(): boolean {
    return this.mode === 'pessimistic';
  }

  /** Milliseconds since the start timestamp. */
  get ageMs(): number {
    return this.#clock.monotonic() - this.#startedAt;
  }

  /** Throws unless the transaction is active. */
  assertActive(): void {
    if (this.#state.kind !== 'active') throw this.refusal;
  }

  /** The error for a call on a transaction that is no longer active. */
  get refusal(): Error {
    return this.isClosed
      ? new ClosedError('client')
      : new InvalidArgumentError('transaction', 'active', stateWords[this.#state.kind]);
  }
}

const stateWords: Readonly<Record<TransactionState, string>> = {
  active: 'active',
  committing: 'a transaction that is committing; look for a missing await',
  rollingBack: 'a transaction that is rolling back',
  committed: 'committed; look for a missing await',
  rolledBack: 'rolled back',
  undetermined: 'a transaction whose commit outcome is undetermined; call outcome() to find out',
};
