import { Backoffer, backoffBudgets, backoffKinds } from '@tikv-client/backoff';
import { ServerError } from '@tikv-client/errors';
import { equalBytes } from '@tikv-client/codec';
import type { kvrpcpb } from '@tikv-client/kvproto';
import { commands } from '@tikv-client/kvproto';
import { deadlineAfter } from '@tikv-client/runtime';
import { checkSecondaryLocksRequest } from '../request/check-secondary-locks.js';
import { keyErrorOf } from '../request/key-error.js';
import type { LockComponents } from './components.js';
import { AsyncRecovery } from './async-recovery.js';
import type { CleanRegions } from './lock-cleaner.js';
import { LockCleaner } from './lock-cleaner.js';
import type { Caller, LockVerdict } from './lock-verdict.js';
import { isPessimistic, lockVerdict } from './lock-verdict.js';
import type {
  ReadResolution,
  ResolveContext,
  ResolveForReadOptions,
  ResolveForWriteOptions,
  WriteResolution,
} from './resolve-context.js';
import { singleLocks } from '../request/single-locks.js';
import { StatusCache } from './status-cache.js';
import { StatusQuery, maxTs } from './status-query.js';
import type { FinalStatus, TxnStatus } from './txn-status.js';
import { isFinal } from './txn-status.js';

/** Timeout of a background clean-up. */
const backgroundMs = 40_000;
/** Limits per `KvCheckSecondaryLocks` request. */
const secondariesKeys = 256;
const secondariesBytes = 64 * 1024;

/** A transaction whose locks a call is resolving, for debugging. */
export interface ResolvingLock {
  readonly callerStartTs: bigint;
  readonly lockStartTs: bigint;
  readonly key: Uint8Array;
  readonly primary: Uint8Array;
}

/** Keys of one transaction that are cleaned up together. */
interface LiteKeys {
  readonly status: FinalStatus;
  readonly keys: Uint8Array[];
}

/** The state of one call: the statuses found so far, and the pending clean-up. */
interface Resolution {
  readonly caller: Caller;
  readonly context: ResolveContext;
  readonly clean: CleanRegions;
  readonly lite: Map<bigint, LiteKeys>;
  /** Async-commit transactions that were recovered as a whole. */
  readonly recovered: Map<bigint, FinalStatus>;
  /** Live transactions, whose further prewrite locks need no check. */
  readonly alive: Set<bigint>;
  readonly resolved: Set<bigint>;
  readonly committed: Set<bigint>;
  ttlMs: number | undefined;
}

/** Determines the status of transactions that left locks behind, and commits or rolls back those locks. */
export class LockResolver {
  readonly #components: LockComponents;
  readonly #cache: StatusCache;
  readonly #query: StatusQuery;
  readonly #cleaner: LockCleaner;
  readonly #resolving = new Set<readonly ResolvingLock[]>();
  #pausing = 0;

  constructor(components: LockComponents) {
    this.#components = components;
    this.#cache = new StatusCache(components.settings.txnStatusCacheSize);
    this.#query = new StatusQuery(components, this.#cache);
    this.#cleaner = new LockCleaner(components);
  }

  /**
   * Resolves locks for a read at `callerStartTs`. Returns the transactions that the read may bypass, and how long to
   * wait for the others. Locks are cleaned up in the background.
   */
  async resolveForRead(
    locks: readonly kvrpcpb.LockInfo[],
    callerStartTs: bigint,
    options: ResolveForReadOptions,
  ): Promise<ReadResolution> {
    const caller = this.#caller(callerStartTs, { read: true, lite: options.lite === true });
    const { ttlMs, resolved, committed } = await this.#resolve(locks, caller, contextOf(options));
    return { ttlMs: ttlMs ?? 0, resolved: [...resolved], committed: [...committed] };
  }

  /**
   * Resolves locks for a write. It cleans up the locks of finished transactions, and returns the shortest remaining TTL
   * of the other locks. Pessimistic locking passes 0n as `callerStartTs`.
   */
  async resolveForWrite(
    locks: readonly kvrpcpb.LockInfo[],
    callerStartTs: bigint,
    options: ResolveForWriteOptions,
  ): Promise<WriteResolution> {
    const pessimisticRegion = options.pessimisticRegionResolve === true;
    // Drop the region that the caller's options may name: the primary keys of these locks can be in other regions.
    const context = contextOf(options);
    const { ttlMs } = await this.#resolve(locks, this.#caller(callerStartTs, { pessimisticRegion }), context);
    return { ttlMs: ttlMs ?? 0 };
  }

  /**
   * Queries the status of a transaction. The query rolls it back if its primary lock is missing or expired. The status
   * of an expired async commit is determined from its secondary keys.
   */
  async getTxnStatus(
    primary: Uint8Array,
    startTs: bigint,
    callerStartTs: bigint,
    options: ResolveContext,
  ): Promise<TxnStatus> {
    const cached = this.#cache.get(startTs);
    if (cached !== undefined) return cached;
    const currentTs = await this.#components.timestamps.recent(options);
    return this.#decide({ primary, startTs, callerStartTs, currentTs, unproven: true }, contextOf(options));
  }

  /** The cached final status, if there is one. */
  knownStatus(startTs: bigint): FinalStatus | undefined {
    return this.#cache.get(startTs);
  }

  /**
   * Finishes the transactions of these locks regardless of their TTL, for garbage collection, and returns their
   * statuses. It also rolls back the pessimistic locks.
   */
  async decideAll(locks: readonly kvrpcpb.LockInfo[], options: ResolveContext): Promise<Map<bigint, FinalStatus>> {
    const context = contextOf(options);
    const outcomes = new Map<bigint, FinalStatus>();
    for (const lock of locks.flatMap(singleLocks)) {
      const { lockVersion: startTs, primaryLock: primary } = lock;
      // A pessimistic lock may name an outdated primary key, so that key's status does not apply to the other locks.
      if (isPessimistic(lock.lockType)) await this.#cleaner.rollbackPessimistic(lock, context);
      else if (!outcomes.has(startTs)) {
        const known = this.#cache.get(startTs);
        const check = { primary, startTs, callerStartTs: 0n, currentTs: maxTs };
        const status = known ?? (await this.#decide(check, context));
        if (!isFinal(status)) {
          throw new ServerError({ message: `could not resolve transaction ${startTs}: it is ${status.kind}` });
        }
        outcomes.set(startTs, status);
      }
    }
    return outcomes;
  }

  /** The number of calls that are resolving a lock, or pausing before they check it again. */
  get waiting(): number {
    return this.#resolving.size + this.#pausing;
  }

  /** Counts the caller as `waiting` during its backoff. */
  async pause(backoff: Promise<unknown>): Promise<void> {
    this.#pausing += 1;
    try {
      await backoff;
    } finally {
      this.#pausing -= 1;
    }
  }

  /** The locks that calls are currently resolving. */
  resolving(): ResolvingLock[] {
    return [...this.#resolving].flat();
  }

  debugSnapshot(): { readonly knownTransactions: number; readonly resolving: number } {
    return { knownTransactions: this.#cache.size, resolving: this.#resolving.size };
  }

  #caller(startTs: bigint, more: Partial<Pick<Caller, 'read' | 'lite' | 'pessimisticRegion'>>): Caller {
    const liteThreshold = this.#components.settings.resolveLiteThreshold;
    return { startTs, liteThreshold, read: false, lite: false, pessimisticRegion: false, ...more };
  }

  async #resolve(locks: readonly kvrpcpb.LockInfo[], caller: Caller, context: ResolveContext): Promise<Resolution> {
    const run: Resolution = {
      caller,
      context,
      clean: new Map(),
      lite: new Map(),
      recovered: new Map(),
      alive: new Set(),
      resolved: new Set(),
      committed: new Set(),
      ttlMs: undefined,
    };
    const all = locks.flatMap(singleLocks);
    const noted = all.map((lock) => ({
      callerStartTs: caller.startTs,
      lockStartTs: lock.lockVersion,
      key: lock.key,
      primary: lock.primaryLock,
    }));
    this.#resolving.add(noted);
    try {
      for (const lock of all) await this.#resolveOne(lock, run);
      for (const [startTs, { status, keys }] of run.lite) {
        await this.#cleanUp(run, async (cleaning) => this.#cleaner.resolveKeys(startTs, status, keys, cleaning));
      }
    } finally {
      this.#resolving.delete(noted);
    }
    return run;
  }

  async #resolveOne(lock: kvrpcpb.LockInfo, run: Resolution): Promise<void> {
    const { caller, context } = run;
    const facts = {
      pessimistic: isPessimistic(lock.lockType),
      primary: equalBytes(lock.key, lock.primaryLock),
      txnSize: lock.txnSize,
    };
    // Each pessimistic lock is checked, because it may name an outdated primary key.
    if (!facts.pessimistic && run.alive.has(lock.lockVersion)) return;
    const recovered = run.recovered.get(lock.lockVersion);
    if (recovered !== undefined && !facts.pessimistic) {
      this.#note(lock, recovered, lockVerdict(recovered, facts, caller), run);
      return;
    }
    const known = await this.#query.ofLock(lock, caller.startTs, false, context);
    // A read can pass the lock as soon as the primary is written, so it checks again soon.
    if (known.lacksPrimary === true && caller.read && !facts.pessimistic) {
      run.ttlMs = Math.min(run.ttlMs ?? Infinity, backoffKinds.txnNotFound.capMs);
    }
    let { status, cached } = known;
    if (status.kind === 'asyncCommit') {
      const recovery = await this.#recover(lock.lockVersion, status.primaryLock, context);
      if (recovery === undefined) {
        // The transaction fell back to 2PC, so its primary key decides.
        ({ status, cached } = await this.#query.ofLock(lock, caller.startTs, true, context));
      } else {
        status = recovery.status;
        run.recovered.set(lock.lockVersion, recovery.status);
        this.#note(lock, status, lockVerdict(status, facts, caller), run);
        await this.#cleanUp(run, async (cleaning) =>
          this.#cleaner.resolveKeys(lock.lockVersion, recovery.status, recovery.keys, cleaning),
        );
        return;
      }
    }
    if (status.kind === 'alive' && !facts.pessimistic) run.alive.add(lock.lockVersion);
    const verdict = lockVerdict(status, facts, caller);
    this.#note(lock, status, verdict, run);
    await this.#carryOut(lock, { status, cached, primary: facts.primary }, verdict, run);
  }

  #note(lock: kvrpcpb.LockInfo, status: TxnStatus, verdict: LockVerdict, run: Resolution): void {
    switch (verdict.caller) {
      case 'ignore':
        run.resolved.add(lock.lockVersion);
        break;
      case 'access':
        run.committed.add(lock.lockVersion);
        break;
      case 'wait': {
        const ttlMs = status.kind === 'alive' ? status.ttlMs : 0n;
        const left = this.#components.timestamps.waitMs(lock.lockVersion, ttlMs);
        run.ttlMs = Math.min(run.ttlMs ?? Infinity, left);
        break;
      }
      case 'retry':
        break;
    }
  }

  async #carryOut(
    lock: kvrpcpb.LockInfo,
    known: { readonly status: TxnStatus; readonly cached: boolean; readonly primary: boolean },
    verdict: LockVerdict,
    run: Resolution,
  ): Promise<void> {
    const { status, cached, primary } = known;
    switch (verdict.cleanup) {
      case 'none':
      case 'checkSecondaries':
        return;
      case 'rollbackPessimisticKey':
        await this.#cleaner.rollbackPessimistic(lock, run.context);
        return;
      case 'rollbackPessimisticRegion':
        await this.#cleaner.rollbackPessimisticRegion(lock, run.clean, run.context);
        return;
      case 'resolveKey': {
        // The status check has already rolled back an expired primary lock, and a committed primary has no lock left.
        if (!isFinal(status) || (primary && !cached)) return;
        const keys = run.lite.get(lock.lockVersion);
        if (keys === undefined) run.lite.set(lock.lockVersion, { status, keys: [lock.key] });
        else keys.keys.push(lock.key);
        return;
      }
      case 'resolveRegion':
        if (!isFinal(status)) return;
        await this.#cleanUp(run, async (cleaning) =>
          this.#cleaner.resolveRegion(lock.lockVersion, status, lock.key, run.clean, cleaning),
        );
    }
  }

  /**
   * Runs a clean-up. For reads it runs in the background, or inline at the task limit, and a failure is only logged.
   */
  async #cleanUp(run: Resolution, work: (context: ResolveContext) => Promise<void>): Promise<void> {
    if (!run.caller.read) {
      await work(run.context);
      return;
    }
    const { background } = this.#components;
    if (background.tryStart('lock clean-up', async (signal) => work(this.#backgroundContext(signal)))) return;
    await work(run.context).catch((error: unknown) => {
      run.context.signal?.throwIfAborted();
      this.#components.logger.warn('lock clean-up failed', { error });
    });
  }

  #backgroundContext(signal: AbortSignal): ResolveContext {
    const { clock, random } = this.#components;
    const deadline = deadlineAfter(clock, backgroundMs);
    let backoffer: Backoffer | undefined;
    const deps = { clock, random, signal, deadline };
    return { deadline, signal, backoffer: () => (backoffer ??= new Backoffer(backoffBudgets.asyncResolve, deps)) };
  }

  /** Checks a transaction's status, recovering an expired async commit from its secondary locks. */
  async #decide(
    about: {
      readonly primary: Uint8Array;
      readonly startTs: bigint;
      readonly callerStartTs: bigint;
      readonly currentTs: bigint;
      readonly unproven?: boolean | undefined;
    },
    context: ResolveContext,
  ): Promise<TxnStatus> {
    const check = { ...about, rollbackIfNotExist: true, forceSyncCommit: false, pessimistic: false };
    let status = await this.#query.check(check, context);
    if (status !== 'notFound' && status.kind === 'asyncCommit') {
      const recovery = await this.#recover(about.startTs, status.primaryLock, context);
      if (recovery !== undefined) {
        await this.#cleaner.resolveKeys(about.startTs, recovery.status, recovery.keys, context);
        return recovery.status;
      }
      status = await this.#query.check({ ...check, forceSyncCommit: true }, context);
    }
    return status === 'notFound' ? { kind: 'undecided' } : status;
  }

  /**
   * Determines an async-commit transaction's outcome from its secondary locks. Returns `undefined` if it fell back to
   * 2PC.
   */
  async #recover(
    startTs: bigint,
    primaryLock: kvrpcpb.LockInfo,
    context: ResolveContext,
  ): Promise<{ readonly status: FinalStatus; readonly keys: readonly Uint8Array[] } | undefined> {
    const { requester, settings } = this.#components;
    const { secondaries, minCommitTs } = primaryLock;
    const recovery = new AsyncRecovery(startTs, minCommitTs);
    const nothing = new Uint8Array(0);
    await requester.sendShards({
      count: secondaries.length,
      key: (index) => secondaries[index] ?? nothing,
      bytes: (index) => secondaries[index]?.length ?? 0,
      maxItems: secondariesKeys,
      maxBytes: secondariesBytes,
      deadline: context.deadline,
      signal: context.signal,
      send: async (indexes, batch) => {
        const keys = indexes.map((index) => secondaries[index] ?? nothing);
        return requester.sendToRegion(
          commands.KvCheckSecondaryLocks,
          checkSecondaryLocksRequest(startTs, keys),
          { ...batch, operation: 'secondary lock check' },
          (response) => {
            if (response.error !== undefined) throw keyErrorOf(response.error, settings.redactKeys);
            recovery.add(response, keys.length);
          },
        );
      },
    });
    if (recovery.fellBack) return undefined;
    const { status } = recovery;
    this.#cache.save(startTs, status);
    return { status, keys: [...recovery.keys, primaryLock.key] };
  }
}

/** Drops all other fields of the caller's options, in particular the region of its own request. */
function contextOf({ deadline, signal, backoffer, waitsForPrimary }: ResolveContext): ResolveContext {
  return { deadline, signal, backoffer, waitsForPrimary };
}
