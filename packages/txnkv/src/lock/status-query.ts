import { backoffKinds } from '@tikv-client/backoff';
import { copyBytes, equalBytes } from '@tikv-client/codec';
import { TxnNotFoundError } from '@tikv-client/errors';
import type { kvrpcpb } from '@tikv-client/kvproto';
import { commands } from '@tikv-client/kvproto';
import type { StatusCheck } from '../request/check-txn-status.js';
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

/** A status check, and whether its result may be cached. */
interface Check extends StatusCheck {
  /**
   * The primary key did not come from a lock and may be wrong. The result is then not cached, because the cache is used
   * to resolve locks.
   */
  readonly unproven?: boolean | undefined;
}

/** A status, and whether it came from the cache. */
export interface KnownStatus {
  readonly status: TxnStatus;
  readonly cached: boolean;
  /** The transaction counts as alive only because its primary lock may still be written. */
  readonly lacksPrimary?: boolean;
}

/** Queries stores for the status of transactions, and caches final statuses. */
export class StatusQuery {
  readonly #components: LockComponents;
  readonly #cache: StatusCache;
  /**
   * Primary keys whose pessimistic locks expired and were removed, by start timestamp. Stores keep no record of that.
   */
  readonly #abandoned = new Map<bigint, Uint8Array>();

  constructor(components: LockComponents, cache: StatusCache) {
    this.#components = components;
    this.#cache = cache;
  }

  /**
   * Checks a transaction's status. Returns `notFound` if the primary key has neither a lock nor a record and
   * `rollbackIfNotExist` is off. If the lock may look live only because the cached timestamp is old, it checks again
   * with a new one.
   */
  async check(check: Check, context: ResolveContext): Promise<TxnStatus | 'notFound'> {
    const status = await this.#checkOnce(check, context);
    if (status === 'notFound' || status.kind !== 'alive' || status.pushed || check.currentTs === maxTs) return status;
    const { timestamps } = this.#components;
    if (!timestamps.mayHaveExpired(check.startTs, status.ttlMs)) return status;
    return this.#checkOnce({ ...check, currentTs: await timestamps.fresh(context) }, context);
  }

  async #checkOnce(check: Check, context: ResolveContext): Promise<TxnStatus | 'notFound'> {
    const { requester, timestamps, settings } = this.#components;
    const { startTs, primary, currentTs, forceSyncCommit } = check;
    const expired = (ttlMs: bigint): boolean => currentTs === maxTs || timestamps.untilExpiredMs(startTs, ttlMs) <= 0;
    const status = await requester.send(
      commands.KvCheckTxnStatus,
      checkTxnStatusRequest(check),
      { ...context, key: primary, operation: 'transaction status check' },
      (response): TxnStatus | 'notFound' => {
        const { error } = response;
        if (error?.txnNotFound !== undefined) return 'notFound';
        if (error?.primaryMismatch !== undefined && check.pessimistic) {
          return { kind: 'undecided', primaryMismatch: true };
        }
        if (error !== undefined) throw keyErrorOf(error, settings.redactKeys);
        return txnStatusOf(response, { forceSyncCommit, expired });
      },
    );
    if (status === 'notFound') return status;
    if (isFinal(status) && check.unproven !== true) this.#cache.save(startTs, status);
    return status.kind === 'undecided' && status.primaryMismatch !== true ? this.#asAbandoned(status, check) : status;
  }

  /**
   * Remembers that a primary lock expired and was removed, so that the transaction also counts as dead when its other
   * locks are encountered.
   */
  #asAbandoned(status: TxnStatus & { readonly kind: 'undecided' }, { startTs, primary }: Check): TxnStatus {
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
   * Gets the status of the transaction that holds `lock`. If the primary key has neither a lock nor a record and `lock`
   * has not expired, the primary's prewrite may still be in flight, so the check is retried.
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
      // A store reports a TTL of 0 for a lock that must be resolved unconditionally.
      const currentTs = lockTtl === 0n ? maxTs : await timestamps.forExpiry(startTs, lockTtl, context);
      const check = { startTs, primary, callerStartTs, currentTs, rollbackIfNotExist, forceSyncCommit, pessimistic };
      const status = await this.check(check, context);
      if (status !== 'notFound') return { status, cached: false };
      if (currentTs === maxTs || timestamps.untilExpiredMs(startTs, lockTtl) <= 0) {
        if (rollbackIfNotExist) throw new TxnNotFoundError({ startTs, primary }, { redact: settings.redactKeys });
        rollbackIfNotExist = true;
      } else if (pessimistic || context.waitsForPrimary === false) {
        const status: TxnStatus = { kind: 'alive', ttlMs: lockTtl, pushed: false, primaryLock: undefined };
        return { status, cached: false, lacksPrimary: true };
      } else {
        const reason = new TxnNotFoundError({ startTs, primary }, { redact: settings.redactKeys });
        await context.backoffer().backoff(backoffKinds.txnNotFound, reason);
      }
    }
  }
}
