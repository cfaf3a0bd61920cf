import { backoffKinds } from '@tikv-client/backoff';
import { copyBytes, equalBytes } from '@tikv-client/codec';
import { TxnNotFoundError } from '@tikv-client/errors';
import type { kvrpcpb } from '@tikv-client/kvproto';
import { commands } from '@tikv-client/kvproto';
import type { StatusQuestion } from '../request/check-txn-status.js';
import { checkTxnStatusRequest } from '../request/check-txn-status.js';
import { keyErrorOf } from '../request/key-error.js';
import type { LockComponents } from './components.js';
import { isPessimistic } from './lock-verdict.js';
import type { ResolveContext } from './resolve-context.js';
import type { StatusCache } from './status-cache.js';
import type { TxnStatus } from './txn-status.js';
import { isFinal, txnStatusOf } from './txn-status.js';

/** Larger than every timestamp. */
export const maxTs = 2n ** 64n - 1n;

/** A question, and what its answer is good for. */
interface Question extends StatusQuestion {
  /** No lock names the primary, so the answer is no truth for those who meet the locks of the transaction. */
  readonly unproven?: boolean | undefined;
}

/** A status, and whether it was known without asking. */
export interface KnownStatus {
  readonly status: TxnStatus;
  readonly cached: boolean;
}

/** Asks stores for the fate of transactions, and remembers final ones. */
export class StatusQuery {
  readonly #components: LockComponents;
  readonly #cache: StatusCache;
  /** Primaries whose pessimistic locks had expired and were removed, by the start of their transactions. They leave no record. */
  readonly #abandoned = new Map<bigint, Uint8Array>();

  constructor(components: LockComponents, cache: StatusCache) {
    this.#components = components;
    this.#cache = cache;
  }

  /**
   * One question, one answer; `notFound` when there is neither lock nor record and nothing was to be done about it. A primary that
   * lives only by a timestamp that is too old to tell is asked after once more, with a new one.
   */
  async ask(question: Question, context: ResolveContext): Promise<TxnStatus | 'notFound'> {
    const status = await this.#askOnce(question, context);
    if (status === 'notFound' || status.kind !== 'alive' || status.pushed || question.currentTs === maxTs)
      return status;
    const { timestamps } = this.#components;
    if (!timestamps.mayHaveExpired(question.startTs, status.ttlMs)) return status;
    return this.#askOnce({ ...question, currentTs: await timestamps.fresh(context) }, context);
  }

  async #askOnce(question: Question, context: ResolveContext): Promise<TxnStatus | 'notFound'> {
    const { requester, timestamps, settings } = this.#components;
    const { startTs, primary, currentTs, forceSyncCommit } = question;
    const expired = (ttlMs: bigint): boolean => currentTs === maxTs || timestamps.untilExpiredMs(startTs, ttlMs) <= 0;
    const status = await requester.send(
      commands.KvCheckTxnStatus,
      checkTxnStatusRequest(question),
      { ...context, key: primary, operation: 'transaction status check' },
      (response): TxnStatus | 'notFound' => {
        const { error } = response;
        if (error?.txnNotFound !== undefined) return 'notFound';
        if (error?.primaryMismatch !== undefined && question.pessimistic) {
          return { kind: 'undecided', primaryMismatch: true };
        }
        if (error !== undefined) throw keyErrorOf(error, settings.redactKeys);
        return txnStatusOf(response, { forceSyncCommit, expired });
      },
    );
    if (status === 'notFound') return status;
    if (isFinal(status) && question.unproven !== true) this.#cache.save(startTs, status);
    return status.kind === 'undecided' && status.primaryMismatch !== true
      ? this.#asAbandoned(status, question)
      : status;
  }

  /** Once its primary has been removed for its age, a transaction is as dead for whoever meets its other locks later. */
  #asAbandoned(status: TxnStatus & { readonly kind: 'undecided' }, { startTs, primary }: Question): TxnStatus {
    if (status.expired === true) {
      this.#abandoned.set(startTs, copyBytes(primary));
      const [oldest] = this.#abandoned.keys();
      if (oldest !== undefined && this.#abandoned.size > this.#components.settings.txnStatusCacheSize) {
        this.#abandoned.delete(oldest);
      }
      return status;
    }
    const known = this.#abandoned.get(startTs);
    return known !== undefined && equalBytes(known, primary) ? { ...status, expired: true } : status;
  }

  /**
   * The status of the transaction that holds `lock`. While neither its primary nor a record of it is there, and the lock is not
   * old, the primary may be on its way: then it is asked for again.
   */
  async ofLock(
    lock: kvrpcpb.LockInfo,
    callerStartTs: bigint,
    forceSyncCommit: boolean,
    context: ResolveContext,
  ): Promise<KnownStatus> {
    const { timestamps, settings } = this.#components;
    const { lockVersion: startTs, lockTtl, primaryLock: primary } = lock;
    const cached = this.#cache.get(startTs);
    if (cached !== undefined) return { status: cached, cached: true };
    const pessimistic = isPessimistic(lock.lockType);
    let rollbackIfNotExist = false;
    for (;;) {
      // A store that demands unconditional resolution reports a lock without time to live.
      const currentTs = lockTtl === 0n ? maxTs : await timestamps.forExpiry(startTs, lockTtl, context);
      const question = { startTs, primary, callerStartTs, currentTs, rollbackIfNotExist, forceSyncCommit, pessimistic };
      const status = await this.ask(question, context);
      if (status !== 'notFound') return { status, cached: false };
      if (currentTs === maxTs || timestamps.untilExpiredMs(startTs, lockTtl) <= 0) {
        if (rollbackIfNotExist) throw new TxnNotFoundError({ startTs, primary }, { redact: settings.redactKeys });
        rollbackIfNotExist = true;
      } else if (pessimistic) {
        const status: TxnStatus = { kind: 'alive', ttlMs: lockTtl, pushed: false, primaryLock: undefined };
        return { status, cached: false };
      } else {
        const reason = new TxnNotFoundError({ startTs, primary }, { redact: settings.redactKeys });
        await context.backoffer().backoff(backoffKinds.txnNotFound, reason);
      }
    }
  }
}
