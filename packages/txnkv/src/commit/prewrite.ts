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
import type { CommitLife } from './commit-life.js';
import { rulesOutCommit } from './final-rejection.js';
import { lockTtlMs } from './lock-ttl.js';
import type { MutationPlan } from './mutation-plan.js';
import { leavesLock } from './mutation-plan.js';

const nothing = new Uint8Array(0);

export interface PrewritePlan extends MutationPlan {
  /** The way to begin with. */
  readonly mode: CommitMode;
  /** Of the lock of a key: see `PrewriteBatch.lockTimes`. */
  readonly lockTime: (key: Uint8Array) => bigint | undefined;
  readonly life: Pick<CommitLife, 'onPrimary' | 'onForeignLocks'>;
  /** The mode to send with once a request has waited for admission: see `windowRenewal`. */
  readonly renewWindow?: ((mode: CommitMode) => CommitMode) | undefined;
}

/** What has been written, and what that means for the transaction. */
export type Prewritten =
  /** Its primary has to be committed. */
  | { readonly kind: '2pc' }
  /** Committed at this timestamp; after an async commit the keys still have to be told. */
  | { readonly kind: 'async' | '1pc'; readonly commitTs: bigint };

const lockedOnly: Prewritten = Object.freeze({ kind: '2pc' });

/** Writes the locks and values of all mutations, and on the shorter ways decides the transaction by that. */
export class Prewrite {
  readonly #components: ReadComponents;
  readonly #core: TransactionCore;
  readonly #plan: PrewritePlan;
  #mode: CommitMode;
  /** What a store has committed at, or the latest that any lock demands. */
  #commitTs = 0n;
  /** Mutations whose region has changed under way; undefined: none. */
  #regrouped: Set<number> | undefined;
  /** Mutations that a store may have taken without a word, or may still take; undefined: none. */
  #unheard: Set<number> | undefined;
  /** Some mutations are certainly not written, and will not be: whatever became of the others, nothing is committed by that. */
  #isIncomplete = false;
  /** A store has processed a request, or may have. Until then there is nothing to roll back. */
  #hasReachedStore = false;
  /** Set once a request has waited for admission. */
  #renewWindow: PrewritePlan['renewWindow'];

  constructor(components: ReadComponents, core: TransactionCore, plan: PrewritePlan) {
    this.#components = components;
    this.#core = core;
    this.#plan = plan;
    this.#mode = plan.mode;
  }

  /** Whether it has left locks, or may have. */
  get leavesLocks(): boolean {
    return this.#mode.kind === '1pc' ? this.#unheard !== undefined : this.#hasReachedStore;
  }

  /**
   * Throws the first failure once no batch is under way any more: `UndeterminedError` if the transaction may be committed all the
   * same, and anything else if it is not.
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
      // Of a store that does not know itself whether it has carried it out.
      const reason: unknown = error instanceof UndeterminedError ? (error.cause ?? error) : error;
      // In two phases locks that may or may not be there decide nothing.
      const isOpen = this.#mode.kind !== '2pc' && this.#unheard !== undefined && !this.#isIncomplete;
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
    const batch: Batch = { indexes, isRefused: false };
    let isRetryRequest = isAnyOf(indexes, this.#regrouped);
    const txnSize = isRetryRequest ? unknownTxnSize : this.#sizeIn(target.region, indexes);
    try {
      for (;;) {
        const locks = await this.#send(batch, txnSize, target, isRetryRequest);
        if (locks === regroup) {
          this.#regrouped = withAll(this.#regrouped, indexes);
          return regroup;
        }
        if (locks.length === 0) {
          const { mutations, primary, life } = this.#plan;
          if (indexes.length < mutations.length && indexes.includes(primary)) life.onPrimary();
          return undefined;
        }
        this.#plan.life.onForeignLocks();
        await passForeignLocks(this.#components, this.#core, locks, target, isAnyOf(indexes, this.#unheard));
        isRetryRequest = true;
      }
    } catch (error) {
      if (batch.isRefused || !isAnyOf(indexes, this.#unheard)) this.#isIncomplete = true;
      throw error;
    }
  }

  /** Resolves to the locks that stand in the way. */
  #send(
    batch: Batch,
    txnSize: bigint,
    { region, deadline, signal, backoffer }: BatchTarget,
    isRetryRequest: boolean,
  ): Promise<readonly kvrpcpb.LockInfo[] | Regroup> {
    const mode = this.#mode;
    const { indexes } = batch;
    const onUnheard = (): void => {
      this.#hasReachedStore = true;
      if (mode.kind !== '2pc') this.#unheard = withAll(this.#unheard, indexes);
    };
    return this.#components.requester.sendToRegion(
      commands.KvPrewrite,
      // Made for each attempt: a lock lives from when it is written, and a store may have been busy for longer than that.
      () => this.#request(indexes, this.#renewWindow?.(mode) ?? mode, txnSize),
      {
        region,
        deadline,
        signal,
        backoffer,
        operation: 'prewrite',
        onAdmissionWait: this.#onAdmissionWait,
        context: isRetryRequest ? retryContext : undefined,
        onUnheard,
      },
      (response) => this.#read(response, mode, batch),
    );
  }

  /** How many keys of the transaction lie in a region that some of them are sent to. */
  #sizeIn(region: BatchTarget['region'], indexes: readonly number[]): bigint {
    const { length } = this.#plan.mutations;
    return BigInt(indexes.length === length ? length : countInRegion(length, this.#key, region));
  }

  #read(response: kvrpcpb.PrewriteResponse, mode: CommitMode, batch: Batch): readonly kvrpcpb.LockInfo[] {
    this.#hasReachedStore = true;
    if (response.errors.length > 0) {
      const mutations = chosen(this.#plan.mutations, batch.indexes);
      batch.isRefused = response.errors.some((error) => rulesOutCommit(error, mutations));
      return locksInPrewrite(response, this.#components.settings.redactKeys);
    }
    if (mode.kind === '2pc') return noLocks;
    const commitTs = mode.kind === '1pc' ? response.onePcCommitTs : response.minCommitTs;
    // Zero: the store has written locks that wait for their primary.
    if (commitTs === 0n) this.#mode = twoPhase;
    else if (commitTs > this.#commitTs) this.#commitTs = commitTs;
    return noLocks;
  }

  /**
   * Its keys do not lie in one region, or not any more. A store may have committed them all before it split its region, and would
   * not say so to two phases: an async commit is told the timestamp.
   */
  #leaveOnePhase(mode: Exclude<CommitMode, { kind: '2pc' }>): void {
    const mayBeCommitted = this.#unheard !== undefined;
    // Of checks alone nothing would be missing if one failed (see `shorterWays`): its primary knows what became of it.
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
    // Nobody is to take it for dead before the latest time that it can commit at.
    const least = BigInt(extractPhysical(mode.maxCommitTs) - extractPhysical(startTs) + 1);
    return ttlMs > least ? ttlMs : least;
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

/** Mutations on their way in one request. */
interface Batch {
  readonly indexes: readonly number[];
  /** No attempt has written them, and none will: see `rulesOutCommit`. */
  isRefused: boolean;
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
