import { backoffKinds } from '@tikv-client/backoff';
import type { BackoffKind } from '@tikv-client/backoff';
import {
  DeadlineExceededError,
  InvalidArgumentError,
  NestedTransactionError,
  UndeterminedError,
} from '@tikv-client/errors';
import type { CallLimits, CallOptions } from '@tikv-client/runtime';
import { CallbackCalls } from '@tikv-client/runtime';
import { callOptionNames } from '../arguments/call-options.js';
import type { LockComponents } from '../lock/components.js';
import { withDeadline } from '../commit/with-deadline.js';
import { lazyBackoffer } from '../request/new-backoffer.js';
import { until } from '../lock/until.js';
import type { EndTurn, RangeTurns } from '../serializable/range-turns.js';
import type { TransactionCore } from '../state/transaction-core.js';
import type { NestedCommits } from './nested-commits.js';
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

/** A nested get-or-create conflicts once. A callback that causes this many of its own conflicts will not stop. */
const maxOwnConflicts = 2;

/** One call of `runTransaction`. */
export interface TransactionRun {
  readonly begin: (calls: CallbackCalls) => Promise<BegunTransaction>;
  readonly nestedCommits: NestedCommits;
  readonly turns: RangeTurns;
  readonly maxRetries: number;
  readonly limits: CallLimits;
}

/** A new transaction, and its internal state. */
export interface BegunTransaction {
  readonly txn: Transaction;
  readonly core: TransactionCore;
}

type Callback<T> = (txn: Transaction, signal: AbortSignal) => Promise<T>;

/** Runs `fn` in new transactions until one commits, or fails with an error that a retry cannot fix. */
export async function runTransaction<T>(
  components: LockComponents,
  fn: Callback<T>,
  { begin, nestedCommits, turns, maxRetries, limits }: TransactionRun,
): Promise<T> {
  const backoffer = lazyBackoffer(components, noBudget, limits);
  const ownConflicts: bigint[][] = [];
  let runs = 0;
  let endTurn: EndTurn | undefined;
  let begun: BegunTransaction | undefined;
  try {
    for (let retries = 0; ; retries += 1) {
      const calls = new CallbackCalls(components.clock, limits);
      const nested: TransactionCore[] = [];
      begun = undefined;
      try {
        begun = await begin(calls);
        runs += 1;
        // The first run is not watched, so that transactions without conflicts pay nothing.
        const callback: Callback<T> =
          runs === 1 ? fn : (txn, signal) => nestedCommits.watch(txn.startTs, nested, signal, () => fn(txn, signal));
        return await attempt(callback, begun.txn, calls, components, limits);
      } catch (error) {
        const txn = begun?.txn;
        // The callback's own commit may end in an `UndeterminedError`, which a timeout or abort must not hide.
        if (txn?.state === 'committing' || txn?.state === 'undetermined')
          await reportUndetermined(calls, error, limits);
        if (txn?.state === 'active') await release(txn, components, limits);
        const again = txn === undefined || txn.state === 'rolledBack';
        const own = begun === undefined ? [] : conflictingCommits(begun.core, nested, error);
        if (again && own.length > 0 && ownConflicts.push(own) >= maxOwnConflicts) {
          throw new NestedTransactionError({ runs, committedAt: ownConflicts.flat() }, { cause: error });
        }
        // Throw the attempt's error before checking for an abort, so that the abort reason cannot hide an
        // `UndeterminedError`.
        if (!again || retries >= maxRetries || retryVerdict(error) === 'fail') throw error;
        limits.signal?.throwIfAborted();
        // A commit that gave way is still waiting for a lock, and short pauses would use up its retries.
        const kind = begun?.core.hasGivenWay === true ? backoffKinds.txnLockFast : txnRetry;
        await backoffer().backoff(kind, error as Error);
        const range = begun?.core.reads?.contendedRange;
        if (range !== undefined) endTurn ??= await turns.take(range, limits, error as Error);
      }
    }
  } finally {
    // Only a commit chooses the primary key of an optimistic transaction.
    endTurn?.(begun?.core.primary === undefined ? [] : begun.core.buffer.entries());
  }
}

async function attempt<T>(
  fn: Callback<T>,
  txn: Transaction,
  calls: CallbackCalls,
  { clock, retryCause }: LockComponents,
  limits: CallLimits,
): Promise<T> {
  const run = async (signal: AbortSignal): Promise<T> => {
    const work = fn(txn, signal);
    // Do not wait for a callback that ignores the signal. The transaction rejects its further calls.
    return Promise.race([work, whenAborted(signal)]);
  };
  const result = await withDeadline(clock, limits, 'runTransaction', run, retryCause);
  const returnedIn = txn.state;
  if (returnedIn === 'active' && (await calls.writesFollow()) && txn.state === 'active') {
    throw new InvalidArgumentError(
      'fn',
      'a callback that awaits all its calls (look for a missing await or an async forEach; nothing was committed)',
      'a write or lock after it had returned',
    );
  }
  // If closing the client rolled the transaction back, `commit` reports that.
  if (txn.state === 'active' || txn.isClosed) {
    const { deadline, signal } = limits;
    const timeoutMs = deadline - clock.monotonic();
    if (timeoutMs <= 0) throw new DeadlineExceededError({ what: 'runTransaction', attempts: retryCause?.attempts });
    await txn.commit({ signal, timeoutMs });
  } else if (returnedIn === 'active' || returnedIn === 'committing') {
    // The callback cannot have seen the result of its own commit.
    await calls.commit;
  }
  return result;
}

/** Rethrows the commit's `UndeterminedError` if the call was interrupted. A callback's own error stays as it is. */
async function reportUndetermined(calls: CallbackCalls, error: unknown, { signal }: CallLimits): Promise<void> {
  if (!(error instanceof DeadlineExceededError) && signal?.aborted !== true) return;
  await calls.commit?.catch((failure: unknown) => {
    if (failure instanceof UndeterminedError) throw failure;
  });
}

/** Never resolves; rejects with the reason of the abort. */
function whenAborted(signal: AbortSignal): Promise<never> {
  return new Promise((_resolve, reject) => {
    const onAbort = (): void => reject(signal.reason as Error);
    if (signal.aborted) onAbort();
    else signal.addEventListener('abort', onAbort, { once: true });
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
