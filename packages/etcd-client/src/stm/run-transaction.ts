import { Backoffer } from '@tikv-client/backoff';
import type { BackoffKind } from '@tikv-client/backoff';
import { InvalidArgumentError } from '@tikv-client/errors';
import { runWithin, waitWithin } from '@tikv-client/runtime';
import type { CallLimits, Clock, Random } from '@tikv-client/runtime';
import { checkCallOptions } from '../arguments/check-options.js';
import type { EtcdCaller } from '../call/etcd-caller.js';
import { EtcdError } from '../call/etcd-error.js';
import type { EtcdKeys } from '../kv/etcd-keys.js';
import { Attempt } from './attempt.js';
import type { Isolation, RunTransactionOptions, SoftwareTransaction } from './software-transaction.js';

interface TransactionDeps {
  readonly keys: EtcdKeys;
  readonly caller: EtcdCaller;
  readonly clock: Clock;
  readonly random: Random;
}

type Callback<T> = (txn: SoftwareTransaction, signal: AbortSignal) => T | Promise<T>;

interface Run<T> {
  readonly fn: Callback<T>;
  readonly isolation: Isolation;
  readonly validateReads: boolean;
  readonly limits: CallLimits;
  readonly late: () => Error;
}

const isolations: readonly Isolation[] = ['serializable', 'serializableSnapshot', 'repeatableReads', 'readCommitted'];

const afterConflict: BackoffKind = {
  name: 'etcdConflict',
  baseMs: 4,
  capMs: 500,
  jitter: 'full',
  reason: 'etcdUnavailable',
  label: '',
};

/** Runs `fn` in new attempts until one commits. Only an attempt that has certainly written nothing is repeated. */
export async function runTransaction<T>(
  deps: TransactionDeps,
  fn: Callback<T>,
  options?: RunTransactionOptions,
): Promise<T> {
  if (typeof fn !== 'function') throw InvalidArgumentError.of('fn', 'a function', fn);
  checkCallOptions(options, ['isolation', 'maxRetries', 'validateReads']);
  const { isolation = 'serializable', maxRetries = Infinity, validateReads = false, signal, timeoutMs } = options ?? {};
  if (!isolations.includes(isolation))
    throw InvalidArgumentError.of('isolation', `one of ${isolations.join(', ')}`, isolation);
  if (maxRetries !== Infinity && !(Number.isInteger(maxRetries) && maxRetries >= 0))
    throw InvalidArgumentError.of('maxRetries', 'an integer of at least 0', maxRetries);
  if (typeof validateReads !== 'boolean') throw InvalidArgumentError.of('validateReads', 'a boolean', validateReads);
  const { caller, clock, random } = deps;
  return caller.within({ signal, timeoutMs }, async (limits) => {
    const backoffer = new Backoffer({ maxSleepMs: 0 }, { clock, random, operation: 'runTransaction', ...limits });
    const run = { fn, isolation, validateReads, limits, late: () => backoffer.deadlineError('runTransaction') };
    for (let retries = 0; ; retries += 1) {
      const outcome = await runAttempt(deps, run);
      if ('result' in outcome) return outcome.result;
      if (retries >= maxRetries) throw outcome.retryCause;
      await backoffer.backoff(afterConflict, outcome.retryCause);
    }
  });
}

async function runAttempt<T>(
  { keys, clock }: TransactionDeps,
  { fn, isolation, validateReads, limits, late }: Run<T>,
): Promise<{ readonly result: T } | { readonly retryCause: EtcdError }> {
  const remaining = () => {
    const timeoutMs = limits.deadline - clock.monotonic();
    if (timeoutMs <= 0) throw late();
    return { timeoutMs, signal: limits.signal };
  };
  const attempt = new Attempt(keys, isolation, remaining);
  let result: T;
  try {
    const call = async (signal: AbortSignal): Promise<T> => fn(attempt, signal);
    // Do not wait for a callback that ignores its signal.
    const untilAborted = (signal: AbortSignal) => waitWithin(call(signal), clock, { deadline: Infinity, signal }, late);
    result = await runWithin(untilAborted, clock, limits, late);
  } catch (error) {
    if (attempt.compacted === undefined) throw error;
    return { retryCause: attempt.compacted };
  } finally {
    attempt.close();
  }
  // The callback has caught the error, so its result may depend on a read that failed.
  if (attempt.compacted !== undefined) return { retryCause: attempt.compacted };
  const txn = attempt.toTxn(validateReads);
  if (txn === undefined || (await keys.txn(txn, remaining())).succeeded) return { result };
  const message = 'the software transaction conflicts with a concurrent write';
  return { retryCause: new EtcdError({ kind: 'conflict', message }) };
}
