import type { BackoffKind } from '@tikv-client/backoff';
import { DeadlineExceededError } from '@tikv-client/errors';
import type { CallLimits, CallOptions } from '@tikv-client/runtime';
import { callOptionNames } from '../arguments/call-options.js';
import type { LockComponents } from '../lock/components.js';
import { withDeadline } from '../commit/with-deadline.js';
import { lazyBackoffer } from '../request/new-backoffer.js';
import { until } from '../lock/until.js';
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
  readonly begin: (limits: CallLimits) => Promise<Transaction>;
  readonly maxRetries: number;
  readonly limits: CallLimits;
}

/** Runs `fn` in new transactions until one commits, or fails with an error that a retry cannot fix. */
export async function runTransaction<T>(
  components: LockComponents,
  fn: (txn: Transaction, signal: AbortSignal) => Promise<T>,
  { begin, maxRetries, limits }: TransactionRun,
): Promise<T> {
  const backoffer = lazyBackoffer(components, noBudget, limits);
  for (let retries = 0; ; retries += 1) {
    let txn: Transaction | undefined;
    try {
      txn = await begin(limits);
      return await attempt(fn, txn, components, limits);
    } catch (error) {
      if (txn?.state === 'active') await release(txn, components, limits);
      const again = txn === undefined || txn.state === 'rolledBack';
      // Throw the attempt's error before checking for an abort, so that the abort reason cannot hide an
      // `UndeterminedError`.
      if (!again || retries >= maxRetries || retryVerdict(error) === 'fail') throw error;
      limits.signal?.throwIfAborted();
      await backoffer().backoff(txnRetry, error as Error);
    }
  }
}

async function attempt<T>(
  fn: (txn: Transaction, signal: AbortSignal) => Promise<T>,
  txn: Transaction,
  { clock, retryCause }: LockComponents,
  limits: CallLimits,
): Promise<T> {
  const run = async (signal: AbortSignal): Promise<T> => {
    const work = fn(txn, signal);
    // Do not wait for a callback that ignores the signal. The transaction rejects its further calls.
    return Promise.race([work, whenAborted(signal)]);
  };
  const result = await withDeadline(clock, limits, 'runTransaction', run, retryCause);
  // If closing the client rolled the transaction back, `commit` reports that.
  if (txn.state === 'active' || txn.isClosed) {
    const { deadline, signal } = limits;
    const timeoutMs = deadline - clock.monotonic();
    if (timeoutMs <= 0) throw new DeadlineExceededError({ what: 'runTransaction', attempts: retryCause?.attempts });
    await txn.commit({ signal, timeoutMs });
  }
  return result;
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
