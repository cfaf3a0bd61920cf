import {
  AssertionFailedError,
  DeadlineExceededError,
  InvalidArgumentError,
  LatchConflictError,
  ReadConflictError,
  UndeterminedError,
} from '@tikv-client/errors';
import { kvrpcpb } from '@tikv-client/kvproto';
import type { LatchGuard, LatchScheduler } from '@tikv-client/latch';
import { jsonReady, runWithin } from '@tikv-client/runtime';
import type { CallLimits } from '@tikv-client/runtime';
import { keyFlags } from '../state/membuffer/key-flags.js';
import type { LockTarget } from '../request/pessimistic-lock.js';
import type { CommitMode } from '../request/prewrite.js';
import type { PessimisticLocks } from '../pessimistic/pessimistic-locks.js';
import type { TransactionCore } from '../state/transaction-core.js';
import type { CommitConstraints } from './commit-constraints.js';
import { chooseCommitMode, allowedProtocols, twoPhase, validatedTwoPhase, windowRenewal } from './commit-mode.js';
import { commitPrimary, commitRest } from './commit-keys.js';
import type { ReadComponents } from '../snapshot/components.js';
import type { Heartbeat } from '../lock/heartbeat.js';
import { CommitHeartbeat } from './commit-heartbeat.js';
import { assertOwnPrimary, leavesLock, planMutations } from './mutation-plan.js';
import type { MutationPlan } from './mutation-plan.js';
import type { TransactionOutcome } from './outcome.js';
import { getOutcome } from './outcome.js';
import { entriesPerChunk, planInChunks } from './plan-in-chunks.js';
import type { Prewritten } from './prewrite.js';
import { Prewrite } from './prewrite.js';
import { splitFirst } from './split-first.js';
import type { SplitRegions } from './split-first.js';
import { rollbackKeys } from '../lock/rollback-keys.js';
import { letWaiterPass } from './lock-waiters.js';
import { contendedRange } from '../serializable/contended-range.js';
import type { Reads } from '../state/read-set.js';
import { validateReads } from '../serializable/validate-reads.js';
import { uncoveredReads } from './uncovered-reads.js';

/** Timeout of background commits and clean-ups, in milliseconds (client-go's budgets). */
const secondariesMs = 41_000;
const cleanupMs = 20_000;

/**
 * A transaction older than this checks the safe point before it writes. If another transaction has deleted a key since
 * this one began, garbage collection may have removed all versions of that key, and the prewrite would miss the
 * conflict. Younger transactions skip the check, on the assumption that garbage collection lags by more than this.
 */
const youngMs = 10_000;

/** The components that a commit uses. */
export interface CommitComponents extends ReadComponents {
  /** Local latches of this client's optimistic transactions, if enabled. */
  readonly latches: LatchScheduler | undefined;
  /** Splits a region before a very large commit, if available. */
  readonly splitRegions: SplitRegions | undefined;
}

/** Result of a successful commit. */
export interface CommitResult {
  /** The commit timestamp, or `undefined` if there was nothing to commit. */
  readonly commitTs: bigint | undefined;
  /**
   * The protocol that was used: one-phase (`1pc`), async commit (`async`) or two-phase (`2pc`). `undefined` if there
   * was nothing to commit.
   */
  readonly mode: CommitMode['kind'] | undefined;
}

/** A decided commit. The keys in `rest` must still be committed at the same timestamp. */
interface Committed extends CommitResult {
  readonly rest: readonly Uint8Array[];
}

const nothingCommitted: Committed = Object.freeze({ commitTs: undefined, mode: undefined, rest: [] });

/** Commits or rolls back one transaction, and determines its outcome. */
export class Committer {
  readonly #components: CommitComponents;
  readonly #core: TransactionCore;
  /** The pessimistic locks, or `undefined` in an optimistic transaction. */
  readonly #locks: PessimisticLocks | undefined;
  readonly #heartbeat: Heartbeat;
  /** Keys that prewrite leaves locks on, in order. */
  #keys: readonly Uint8Array[] = [];

  constructor(
    components: CommitComponents,
    core: TransactionCore,
    locks: PessimisticLocks | undefined,
    heartbeat: Heartbeat,
  ) {
    this.#components = components;
    this.#core = core;
    this.#locks = locks;
    this.#heartbeat = heartbeat;
  }

  /**
   * Commits under the caller's constraints. After any error but `UndeterminedError`, the transaction will never commit,
   * and its locks are cleaned up in the background.
   */
  async commit(constraints: CommitConstraints, limits: CallLimits): Promise<CommitResult> {
    const core = this.#core;
    const { clock, latches, safePoint, startTsCheck, borrowed } = this.#components;
    core.moveTo({ kind: 'committing' });
    let latch: LatchGuard | undefined;
    let done: Committed = nothingCommitted;
    const { ageMs } = core;
    try {
      if (ageMs > youngMs && core.buffer.count > 0) await safePoint.checkFresh(core.startTs, limits);
      if (this.#locks !== undefined) await this.#lockWrites(this.#locks, limits);
      const plan =
        core.buffer.count > entriesPerChunk
          ? await planInChunks(core.buffer.entries(), core, clock)
          : planMutations(core.buffer.entries(), core);
      assertOwnPrimary(plan);
      core.primary ??= plan.mutations[Math.max(0, plan.primary)]?.key;
      if (plan.mutations.length > 0) {
        if (startTsCheck === undefined) borrowed?.assertUnused(core.startTs);
        else await startTsCheck.assertUnused(plan.mutations, limits);
        if (latches !== undefined && !core.pessimistic) latch = await this.#latch(latches, plan, limits);
        done = await this.#commitPlan(plan, constraints, limits);
      }
      core.moveTo({ kind: 'committed', commitTs: done.commitTs });
    } catch (error) {
      core.moveTo({ kind: error instanceof UndeterminedError ? 'undetermined' : 'rolledBack' });
      if (core.state.kind === 'rolledBack') this.#cleanUp();
      if (core.hasGivenWay) await letWaiterPass(this.#components, core.ageMs - ageMs, limits);
      throw error;
    } finally {
      this.#heartbeat.stop();
      latch?.release(done.commitTs);
      core.reads?.onCommitEnd?.(core.state);
    }
    const { commitTs, mode } = done;
    // In an async commit all locks together decide the outcome, so the primary needs no separate commit.
    if (commitTs !== undefined) await this.#finish(done.rest, commitTs, mode === 'async');
    return jsonReady({ commitTs, mode });
  }

  /**
   * Releases all locks once no write is in flight. Locks that cannot be released in time are released in the
   * background.
   */
  async rollback(limits: CallLimits): Promise<void> {
    const core = this.#core;
    try {
      this.#heartbeat.stop();
      if (this.#locks !== undefined) await this.#locks.releaseAll(limits);
    } catch (error) {
      this.#components.logger.warn('locks could not be released in time', { startTs: core.startTs, error });
      this.#cleanUp();
      // A caller that cancels the wait gets the abort reason. The outcome is unaffected.
      limits.signal?.throwIfAborted();
    } finally {
      core.moveTo({ kind: 'rolledBack' });
    }
  }

  /** Rolls back a transaction whose object V8 garbage-collected while it was open. */
  abandon(): void {
    this.#core.moveTo({ kind: 'rolledBack' });
    this.#heartbeat.stop();
    this.#cleanUp();
  }

  async outcome(limits: CallLimits): Promise<TransactionOutcome> {
    const core = this.#core;
    if (core.state.kind === 'undetermined' && core.primary !== undefined) {
      const { primary, startTs } = core;
      const outcome = await getOutcome(this.#components, { primary, startTs }, limits);
      // A concurrent call may have recorded the outcome already.
      if (core.state.kind === 'undetermined') this.#learn(outcome);
    }
    const { state } = core;
    if (state.kind === 'committed') return jsonReady({ kind: 'committed', commitTs: state.commitTs });
    if (state.kind === 'rolledBack') return { kind: 'rolledBack' };
    throw new InvalidArgumentError('transaction', 'committed or rolled back first', state.kind);
  }

  #learn(outcome: TransactionOutcome): void {
    this.#core.moveTo(outcome);
    if (outcome.kind === 'rolledBack') this.#cleanUp();
    else if (outcome.commitTs !== undefined) void this.#finish(this.#keys, outcome.commitTs, false);
  }

  /**
   * Locks the keys that a pessimistic transaction wrote without locking. It locks them at the start timestamp, so that
   * a later commit by another transaction is a conflict instead of a lost update.
   */
  async #lockWrites(locks: PessimisticLocks, limits: CallLimits): Promise<void> {
    const unlocked: LockTarget[] = [];
    const inserted: LockTarget[] = [];
    const { buffer, policy } = this.#core;
    for (const { key, value, flags } of buffer.entries()) {
      if (value === undefined) continue;
      const mustBeAbsent = (flags & keyFlags.presumeNotExists) !== 0;
      if (!locks.holds(key)) {
        if (!policy.checkInPrewrite) unlocked.push({ key, mustBeAbsent });
      } else if (mustBeAbsent && !locks.knownAbsent(key)) inserted.push({ key, mustBeAbsent });
    }
    if (unlocked.length + inserted.length === 0) return;
    const wait = { kind: 'until', untilMs: limits.deadline } as const;
    const checkExistence = this.#core.assertionLevel !== kvrpcpb.AssertionLevel.Off;
    const lockSettings = { returnValues: false, checkExistence, lockOnlyIfExists: false, shared: false, wait };
    // Inserted keys are checked against the latest state, not the start timestamp.
    if (inserted.length > 0) await locks.lock(inserted, lockSettings, limits);
    if (unlocked.length > 0) await locks.lockUnchanged(unlocked, lockSettings, limits);
  }

  async #latch(latches: LatchScheduler, plan: MutationPlan, limits: CallLimits): Promise<LatchGuard> {
    const { startTs } = this.#core;
    const keys = plan.mutations.map(({ key }) => key);
    const late = (): Error => new DeadlineExceededError({ what: 'local latches' });
    const guard = await runWithin((end) => latches.acquire(startTs, keys, end), this.#components.clock, limits, late);
    if (!guard.isStale) return guard;
    guard.release();
    throw new LatchConflictError(startTs);
  }

  async #commitPlan(plan: MutationPlan, constraints: CommitConstraints, limits: CallLimits): Promise<Committed> {
    const core = this.#core;
    const { mutations, locked, primary, bytes } = plan;
    const reads = uncoveredReads(core.reads, plan);
    // The locks of a transaction that is already doomed would only block its rivals.
    if (reads !== undefined && core.reads?.hasMetLock === true) {
      await this.#validate(reads, plan, await this.#components.timestamps.fresh(limits), limits);
    }
    const splitting = splitFirst(this.#components, plan, limits);
    if (splitting !== undefined) await splitting;
    const primaryKey = mutations[primary]?.key;
    const locks = this.#locks;
    const failed = locks === undefined ? undefined : this.#failedAssertion(locks, plan);
    const fallback = reads === undefined ? twoPhase : validatedTwoPhase;
    const mode =
      failed === undefined && reads === undefined
        ? await chooseCommitMode(
            this.#components,
            core,
            allowedProtocols(plan, core.policy, constraints),
            constraints,
            limits,
          )
        : fallback;
    const commitHeartbeat = new CommitHeartbeat(this.#heartbeat, plan, locks !== undefined && locks.count > 0);
    const lockTime = (key: Uint8Array): bigint | undefined => locks?.fairTs(key);
    const job = {
      mutations,
      locked,
      primary,
      bytes,
      mode,
      lockTime,
      commitHeartbeat,
      renewWindow: windowRenewal(core, constraints),
    };
    const prewrite = new Prewrite(this.#components, core, job);
    let written: Prewritten;
    try {
      written = await prewrite.run(limits);
    } finally {
      if (prewrite.leavesLocks) this.#keys = keysWithLocks(plan);
    }
    // Thrown only after the prewrite. If a lost lock or a conflict caused the failed assertion, the prewrite has
    // reported that cause instead.
    if (failed !== undefined) throw failed;
    core.buffer.discardValues();
    if (primaryKey === undefined) return nothingCommitted;
    const keys = this.#keys;
    if (written.kind !== '2pc') return { commitTs: written.commitTs, mode: written.kind, rest: keys };
    commitHeartbeat.onWritten();
    const validate = reads && ((at: bigint) => this.#validate(reads, plan, at, limits));
    const commit = { keys, primary: keys.indexOf(primaryKey), constraints, validate };
    const { commitTs, from, to } = await commitPrimary(this.#components, core, commit, limits);
    const rest = to - from === keys.length ? [] : [...keys.slice(0, from), ...keys.slice(to)];
    return { commitTs, mode: '2pc', rest };
  }

  async #validate(reads: Reads, { mutations }: MutationPlan, commitTs: bigint, limits: CallLimits): Promise<void> {
    const { startTs, reads: readSet } = this.#core;
    try {
      await validateReads(this.#components, reads, { startTs, commitTs }, limits);
    } catch (error) {
      if (error instanceof ReadConflictError && readSet !== undefined)
        readSet.contendedRange = contendedRange(reads, mutations, error.key);
      throw error;
    }
  }

  /** Returns the error for the first assertion that contradicts its key's existence at the time of locking. */
  #failedAssertion(locks: PessimisticLocks, { mutations }: MutationPlan): AssertionFailedError | undefined {
    const { startTs, assertionLevel } = this.#core;
    if (assertionLevel === kvrpcpb.AssertionLevel.Off) return undefined;
    for (const { key, assertion: asserted } of mutations) {
      const exists = locks.existence(key);
      if (exists === undefined || asserted === kvrpcpb.Assertion.None) continue;
      if (exists === (asserted === kvrpcpb.Assertion.Exist)) continue;
      const assertion = exists ? 'notExist' : 'exist';
      const fields = { startTs, key, assertion, existingStartTs: 0n, existingCommitTs: 0n } as const;
      return new AssertionFailedError(fields, { redact: this.#components.settings.redactKeys });
    }
    return undefined;
  }

  /** Commits the remaining keys in the background, or inline if the limit of background tasks is reached. */
  #finish(keys: readonly Uint8Array[], commitTs: bigint, isAsync: boolean): Promise<void> | undefined {
    if (keys.length === 0) return undefined;
    return this.#inBackground('commit of secondaries', async (signal) => {
      const deadline = this.#components.clock.monotonic() + secondariesMs;
      await commitRest(this.#components, this.#core, { keys, commitTs, isAsync }, { deadline, signal });
    });
  }

  #cleanUp(): void {
    const keys = this.#keys;
    const locks = this.#locks;
    const deadline = this.#components.clock.monotonic() + cleanupMs;
    if (keys.length > 0) {
      void this.#inBackground('rollback', async (signal) =>
        rollbackKeys(this.#components, this.#core, keys, { deadline, signal }),
      );
    } else if (locks !== undefined && locks.count > 0) {
      void this.#inBackground('lock release', async (signal) => locks.releaseAll({ deadline, signal }));
    }
  }

  #inBackground(name: string, task: (signal: AbortSignal) => Promise<void>): Promise<void> | undefined {
    const { background, logger } = this.#components;
    const { pre, post } = this.#core.hooks;
    const runHook = (hook: (() => void) | undefined): void => {
      try {
        hook?.();
      } catch (error) {
        logger.warn('a lifecycle hook failed', { error });
      }
    };
    const hooked = async (signal: AbortSignal): Promise<void> => {
      runHook(pre);
      try {
        await task(signal);
      } finally {
        runHook(post);
      }
    };
    if (background.tryStart(name, hooked) || background.closed) return undefined;
    return hooked(background.signal).catch((error: unknown) => {
      logger.warn(`${name} failed`, { startTs: this.#core.startTs, error });
    });
  }
}

function keysWithLocks({ mutations }: MutationPlan): readonly Uint8Array[] {
  const keys: Uint8Array[] = [];
  for (const mutation of mutations) if (leavesLock(mutation)) keys.push(mutation.key);
  return keys;
}
