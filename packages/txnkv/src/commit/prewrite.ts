import { backoffBudgets } from '@tikv-client/backoff';
import { extractPhysical } from '@tikv-client/codec';
import { UndeterminedError } from '@tikv-client/errors';
import type { kvrpcpb } from '@tikv-client/kvproto';
import { commands } from '@tikv-client/kvproto';
import { regroup } from '@tikv-client/region-request';
import type { Regroup } from '@tikv-client/region-request';
import type { CallLimits } from '@tikv-client/runtime';
import type { CommitMode } from '../request/prewrite.js';
import { locksInPrewrite, prewriteRequest, unknownTxnSize } from '../request/prewrite.js';
import type { TransactionCore } from '../state/transaction-core.js';
import type { ReadComponents } from '../snapshot/components.js';
import type { BatchTarget } from '../request/key-batches.js';
import { countInRegion, sendKeyBatches } from '../request/key-batches.js';
import { twoPhase } from './commit-mode.js';
import { passForeignLocks } from './foreign-locks.js';
import type { CommitHeartbeat } from './commit-heartbeat.js';
import { rulesOutCommit } from './final-rejection.js';
import { lockTtlMs } from './lock-ttl.js';
import { LockWaiters } from './lock-waiters.js';
import type { MutationPlan } from './mutation-plan.js';
import { leavesLock } from './mutation-plan.js';

const nothing = new Uint8Array(0);

export interface PrewritePlan extends MutationPlan {
  /** The initial commit protocol. */
  readonly mode: CommitMode;
  /** The `for_update_ts` that a key's pessimistic lock must have. See `PrewriteBatch.lockTimes`. */
  readonly lockTime: (key: Uint8Array) => bigint | undefined;
  readonly commitHeartbeat: Pick<CommitHeartbeat, 'onPrimary' | 'onForeignLocks'>;
  /**
   * Extends the mode's `maxCommitTs` after a request has waited for its resource group's quota. See `windowRenewal`.
   */
  readonly renewWindow?: ((mode: CommitMode) => CommitMode) | undefined;
}

/** The result of a prewrite. */
export type Prewritten =
  /** The primary key must still be committed. */
  | { readonly kind: '2pc' }
  /** Committed at this timestamp. After an async commit, the keys are still to be committed. */
  | { readonly kind: 'async' | '1pc'; readonly commitTs: bigint };

const lockedOnly: Prewritten = Object.freeze({ kind: '2pc' });

/** Writes the locks and values of all mutations. In 1PC and async commit, this also decides the transaction. */
export class Prewrite {
  readonly #components: ReadComponents;
  readonly #core: TransactionCore;
  readonly #plan: PrewritePlan;
  #mode: CommitMode;
  /** The timestamp at which a store committed, or the highest `min_commit_ts` of any lock. */
  #commitTs = 0n;
  /** Mutations whose region changed during the prewrite, if any. */
  #regrouped: Set<number> | undefined;
  /** Mutations with an unknown outcome, which a store may have applied or may still apply. */
  #outcomeUnknown: Set<number> | undefined;
  /**
   * Whether some mutations are certain never to be written, which rules out a commit whatever happened to the others.
   */
  #isIncomplete = false;
  /** A store has processed a request, or may have. Until then there is nothing to roll back. */
  #hasReachedStore = false;
  /** Set once one of several batches is written. */
  #waiters: LockWaiters | undefined;
  /** Set once a request has waited for its resource group's quota. */
  #renewWindow: PrewritePlan['renewWindow'];

  constructor(components: ReadComponents, core: TransactionCore, plan: PrewritePlan) {
    this.#components = components;
    this.#core = core;
    this.#plan = plan;
    this.#mode = plan.mode;
  }

  /** Whether the prewrite has left locks, or may have. */
  get leavesLocks(): boolean {
    return this.#mode.kind === '1pc' ? this.#outcomeUnknown !== undefined : this.#hasReachedStore;
  }

  /**
   * Runs the prewrite. After a failure it waits for the batches in flight, and then throws `UndeterminedError` if the
   * transaction may still be committed, or else the first failure.
   */
  async run(limits: CallLimits): Promise<Prewritten> {
    const { mutations } = this.#plan;
    try {
      await sendKeyBatches(this.#components, {
        count: mutations.length,
        key: this.#key,
        bytes: (index) => this.#key(index).length + (mutations[index]?.value.length ?? 0),
        budget: backoffBudgets.prewrite,
        limits,
        send: (indexes, target) => this.#sendBatch(indexes, target),
      });
    } catch (error) {
      // Unwrap an undetermined outcome that a store reported. `isOpen` decides whether the commit is undetermined.
      const reason: unknown = error instanceof UndeterminedError ? (error.cause ?? error) : error;
      // In two-phase commit, prewritten locks do not decide the outcome.
      const isOpen = this.#mode.kind !== '2pc' && this.#outcomeUnknown !== undefined && !this.#isIncomplete;
      throw isOpen ? new UndeterminedError('commit', { cause: reason }) : reason;
    }
    const { kind } = this.#mode;
    return kind === '2pc' ? lockedOnly : { kind, commitTs: this.#commitTs };
  }

  readonly #key = (index: number): Uint8Array => this.#plan.mutations[index]?.key ?? nothing;

  readonly #onAdmissionWait = (): void => {
    this.#renewWindow = this.#plan.renewWindow;
  };

  async #sendBatch(indexes: readonly number[], target: BatchTarget): Promise<unknown> {
    if (this.#mode.kind === '1pc' && indexes.length < this.#plan.mutations.length) this.#leaveOnePhase(this.#mode);
    const batch: Batch = { indexes, isRejected: false };
    let isRetryRequest = isAnyOf(indexes, this.#regrouped);
    const txnSize = isRetryRequest ? unknownTxnSize : this.#sizeIn(target.region, indexes);
    try {
      for (let pauses = 0; ; pauses += 1) {
        const locks = await this.#send(batch, txnSize, target, isRetryRequest);
        if (locks === regroup) {
          this.#regrouped = withAll(this.#regrouped, indexes);
          return regroup;
        }
        if (locks.length === 0) {
          const { mutations, primary, commitHeartbeat } = this.#plan;
          if (indexes.length === mutations.length) return undefined;
          this.#waiters ??= new LockWaiters(this.#components, this.#core.startTs);
          this.#waiters.keys.push(this.#key(indexes[0] ?? 0));
          if (indexes.includes(primary)) commitHeartbeat.onPrimary();
          return undefined;
        }
        this.#plan.commitHeartbeat.onForeignLocks();
        const isOpen = isAnyOf(indexes, this.#outcomeUnknown);
        const mayBeDeadlocked = async (): Promise<boolean> => this.#waiters?.check(pauses, target) ?? false;
        await passForeignLocks(this.#components, this.#core, locks, target, isOpen, mayBeDeadlocked);
        isRetryRequest = true;
      }
    } catch (error) {
      if (batch.isRejected || !isAnyOf(indexes, this.#outcomeUnknown)) this.#isIncomplete = true;
      throw error;
    }
  }

  /** Sends one batch, and resolves to the locks that block it. */
  #send(
    batch: Batch,
    txnSize: bigint,
    { region, deadline, signal, backoffer }: BatchTarget,
    isRetryRequest: boolean,
  ): Promise<readonly kvrpcpb.LockInfo[] | Regroup> {
    const mode = this.#mode;
    const { indexes } = batch;
    const onOutcomeUnknown = (): void => {
      this.#hasReachedStore = true;
      if (mode.kind !== '2pc') this.#outcomeUnknown = withAll(this.#outcomeUnknown, indexes);
    };
    return this.#components.requester.sendToRegion(
      commands.KvPrewrite,
      // Built for each attempt, so that the TTL covers the time already spent on a busy store.
      () => this.#request(indexes, this.#renewWindow?.(mode) ?? mode, txnSize),
      {
        region,
        deadline,
        signal,
        backoffer,
        operation: 'prewrite',
        onAdmissionWait: this.#onAdmissionWait,
        context: isRetryRequest ? retryContext : undefined,
        onOutcomeUnknown,
        gate: undefined,
      },
      (response) => this.#read(response, mode, batch),
    );
  }

  /** Number of the transaction's keys in a region. */
  #sizeIn(region: BatchTarget['region'], indexes: readonly number[]): bigint {
    const { length } = this.#plan.mutations;
    return BigInt(indexes.length === length ? length : countInRegion(length, this.#key, region));
  }

  #read(response: kvrpcpb.PrewriteResponse, mode: CommitMode, batch: Batch): readonly kvrpcpb.LockInfo[] {
    this.#hasReachedStore = true;
    if (response.errors.length > 0) {
      const mutations = chosen(this.#plan.mutations, batch.indexes);
      batch.isRejected = response.errors.some((error) => rulesOutCommit(error, mutations));
      return locksInPrewrite(response, this.#components.settings.redactKeys);
    }
    if (mode.kind === '2pc') return noLocks;
    const commitTs = mode.kind === '1pc' ? response.onePcCommitTs : response.minCommitTs;
    // Zero means that the store fell back to two-phase commit.
    if (commitTs === 0n) this.#mode = twoPhase;
    else if (commitTs > this.#commitTs) this.#commitTs = commitTs;
    return noLocks;
  }

  /**
   * Falls back from 1PC when the keys turn out to span several regions. If an earlier 1PC attempt got no response, the
   * store may have committed all keys before the region split. The fallback is then async commit, because a store
   * returns the existing commit timestamp to an async-commit prewrite but not to a two-phase one.
   */
  #leaveOnePhase(mode: Exclude<CommitMode, { kind: '2pc' }>): void {
    const mayBeCommitted = this.#outcomeUnknown !== undefined;
    // Async commit cannot cover keys that are only checked for absence (see `allowedProtocols`). So the prewrite fails,
    // and the outcome has to be read from the primary key.
    if (mayBeCommitted && !this.#plan.mutations.every(leavesLock)) {
      throw new Error('the region was split before it reported whether the transaction committed');
    }
    this.#mode = mode.asyncNext || mayBeCommitted ? { ...mode, kind: 'async' } : twoPhase;
  }

  #request(indexes: readonly number[], mode: CommitMode, txnSize: bigint): kvrpcpb.PrewriteRequest {
    const { mutations, locked, primary, lockTime } = this.#plan;
    const isAll = indexes.length === mutations.length;
    return prewriteRequest(this.#core, {
      mode,
      mutations: isAll ? [...mutations] : chosen(mutations, indexes),
      locked: isAll ? locked : chosen(locked, indexes),
      lockTimes: this.#core.pessimistic ? indexes.map((index) => lockTime(this.#key(index))) : [],
      txnSize,
      lockTtlMs: this.#lockTtlMs(mode),
      secondaries: mode.kind === 'async' && indexes.includes(primary) ? this.#secondaries() : [],
    });
  }

  #lockTtlMs(mode: CommitMode): bigint {
    const { startTs, ageMs, pessimistic } = this.#core;
    const ttlMs = lockTtlMs(this.#plan.bytes, ageMs);
    if (mode.kind !== 'async' || !pessimistic) return ttlMs;
    // The lock must not expire before the latest possible commit timestamp.
    const minTtlMs = BigInt(extractPhysical(mode.maxCommitTs) - extractPhysical(startTs) + 1);
    return ttlMs > minTtlMs ? ttlMs : minTtlMs;
  }

  #secondaries(): Uint8Array[] {
    const { mutations, primary } = this.#plan;
    const keys: Uint8Array[] = [];
    for (const [index, mutation] of mutations.entries()) {
      if (index !== primary && leavesLock(mutation)) keys.push(mutation.key);
    }
    return keys;
  }
}

/** The mutations of one request. */
interface Batch {
  readonly indexes: readonly number[];
  /** Whether it is certain that no attempt has written them or will. See `rulesOutCommit`. */
  isRejected: boolean;
}

function isAnyOf(indexes: readonly number[], some: ReadonlySet<number> | undefined): boolean {
  return some !== undefined && indexes.some((index) => some.has(index));
}

function withAll(some: Set<number> | undefined, indexes: readonly number[]): Set<number> {
  const all = some ?? new Set();
  for (const index of indexes) all.add(index);
  return all;
}

function chosen<T>(items: readonly T[], indexes: readonly number[]): T[] {
  const some: T[] = [];
  for (const index of indexes) {
    const item = items[index];
    if (item !== undefined) some.push(item);
  }
  return some;
}

const noLocks: readonly kvrpcpb.LockInfo[] = Object.freeze([]);
const retryContext = Object.freeze({ isRetryRequest: true });
