import { backoffKinds } from '@tikv-client/backoff';
import type { BackoffKind } from '@tikv-client/backoff';
import { missingAwait, retryTransaction } from '@tikv-client/backoff/internal';
import type { NestedCommits } from '@tikv-client/backoff/internal';
import { DeadlineExceededError, UndeterminedError } from '@tikv-client/errors';
import type { CallLimits, CallOptions, CallbackCalls } from '@tikv-client/runtime';
import { callOptionNames } from '../arguments/call-options.js';
import type { LockComponents } from '../lock/components.js';
import { lazyBackoffer } from '../request/new-backoffer.js';
import { until } from '../lock/until.js';
import type { EndTurn, RangeTurns } from '../serializable/range-turns.js';
import type { TransactionCore } from '../state/transaction-core.js';
import { conflictingCommits } from './nested-commits.js';
import { retryVerdict } from './retry-table.js';
import type { TransactionOptions } from './transaction-options.js';
import { transactionOptionNames } from './transaction-options.js';
import type { Transaction } from './transaction.js';

/** Options of `runTransaction`. */
export interface RunOptions extends CallOptions, TransactionOptions {
  /** Maximum number of retries after the first attempt. @default the client's */
  readonly maxRetries?: number | undefined;
}

export const runOptionNames: ReadonlySet<string> = new Set([
  ...callOptionNames,
  ...transactionOptionNames,
  'maxRetries' satisfies keyof RunOptions,
]);

/** Backoff between attempts. The call's deadline is the only limit. */
const txnRetry: BackoffKind = Object.freeze({
  name: 'txnRetry',
  baseMs: 2,
  capMs: 500,
  jitter: 'equal',
  reason: 'resolveLockTimeout',
  label: '',
});
const noBudget = { maxSleepMs: 0, weighted: false };

/** One call of `runTransaction`. */
export interface TransactionRun {
  readonly begin: (calls: CallbackCalls) => Promise<BegunTransaction>;
  readonly nestedCommits: NestedCommits<TransactionCore>;
  readonly turns: RangeTurns;
  readonly maxRetries: number;
  readonly limits: CallLimits;
}

/** A new transaction, and its internal state. */
export interface BegunTransaction {
  readonly txn: Transaction;
  readonly core: TransactionCore;
}

/** Runs `fn` in new transactions until one commits, or fails with an error that a retry cannot fix. */
export async function runTransaction<T>(
  components: LockComponents,
  fn: (txn: Transaction, signal: AbortSignal) => Promise<T>,
  { begin, nestedCommits, turns, maxRetries, limits }: TransactionRun,
): Promise<T> {
  const backoffer = lazyBackoffer(components, noBudget, limits);
  const { clock, retryCause } = components;
  const late = (): Error => new DeadlineExceededError({ what: 'runTransaction', attempts: retryCause?.attempts });
  let endTurn: EndTurn | undefined;
  /** The state of the last attempt that has finished its callback or failed. */
  let last: TransactionCore | undefined;
  try {
    return await retryTransaction(({ txn }: BegunTransaction, signal) => fn(txn, signal), clock, limits, {
      maxRetries,
      nestedCommits,
      late,
      begin,
      markOf: ({ core }) => String(core.startTs),
      async commit({ txn, core }, calls) {
        last = core;
        const returnedIn = txn.state;
        if (returnedIn === 'active' && (await calls.writesFollow()) && txn.state === 'active')
          throw missingAwait('a write or lock');
        // If closing the client rolled the transaction back, `commit` reports that.
        if (txn.state === 'active' || txn.isClosed) {
          const timeoutMs = limits.deadline - clock.monotonic();
          if (timeoutMs <= 0) throw late();
          await txn.commit({ signal: limits.signal, timeoutMs });
        } else if (returnedIn === 'active' || returnedIn === 'committing') {
          // The callback cannot have seen the result of its own commit.
          await calls.commit;
        }
      },
      async recover(error, begun, calls) {
        last = begun?.core;
        const txn = begun?.txn;
        // The callback's own commit may end in an `UndeterminedError`, which a timeout or abort must not hide.
        if (txn?.state === 'committing' || txn?.state === 'undetermined')
          await reportUndetermined(calls, error, limits);
        if (txn?.state === 'active') await release(txn, components, limits);
        if ((txn !== undefined && txn.state !== 'rolledBack') || retryVerdict(error) === 'fail') throw error;
        return error as Error;
      },
      ownConflicts: (nested, cause) => (last === undefined ? [] : conflictingCommits(last, nested, cause)),
      async backOff(cause) {
        // A commit that gave way is still waiting for a lock, and short pauses would use up its retries.
        await backoffer().backoff(last?.hasGivenWay === true ? backoffKinds.txnLockFast : txnRetry, cause);
        const range = last?.reads?.contendedRange;
        if (range !== undefined) endTurn ??= await turns.take(range, limits, cause);
      },
    });
  } finally {
    // Only a commit chooses the primary key of an optimistic transaction.
    endTurn?.(last?.primary === undefined ? [] : last.buffer.entries());
  }
}

/** Rethrows the commit's `UndeterminedError` if the call was interrupted. A callback's own error stays as it is. */
async function reportUndetermined(calls: CallbackCalls, error: unknown, { signal }: CallLimits): Promise<void> {
  if (!(error instanceof DeadlineExceededError) && signal?.aborted !== true) return;
  await calls.commit?.catch((failure: unknown) => {
    if (failure instanceof UndeterminedError) throw failure;
  });
}

/**
 * Releases the locks, in the background once the call has timed out. Failures are ignored, because the locks expire.
 */
async function release(txn: Transaction, { background, clock }: LockComponents, limits: CallLimits): Promise<void> {
  const rollback = async (): Promise<void> => txn.rollback({ timeoutMs: releaseMs }).catch(ignore);
  let released: Promise<void> | undefined;
  const started = background.tryStart('lock release', async () => (released = rollback()));
  if (!started) released = rollback();
  // The caller gets the attempt's failure, whether or not the release finishes in time.
  await until(released, 'lock release', clock, limits).catch(ignore);
}
const releaseMs = 2000;

function ignore(): void {
  // Locks that could not be released expire.
}
