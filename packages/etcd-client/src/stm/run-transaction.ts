import { Backoffer } from '@tikv-client/backoff';
import type { BackoffKind } from '@tikv-client/backoff';
import { InvalidArgumentError, NestedTransactionError } from '@tikv-client/errors';
import { CallbackCalls, runWithin, waitWithin } from '@tikv-client/runtime';
import type { CallLimits, Clock, Random } from '@tikv-client/runtime';
import { checkCallOptions } from '../arguments/check-options.js';
import type { EtcdCaller } from '../call/etcd-caller.js';
import { EtcdError } from '../call/etcd-error.js';
import type { EtcdKeys } from '../kv/etcd-keys.js';
import type { Txn } from '../kv/txn.js';
import { Attempt } from './attempt.js';
import { conflictingRevisions } from './nested-commits.js';
import type { Commit, NestedCommits } from './nested-commits.js';
import type { Isolation, RunTransactionOptions, SoftwareTransaction } from './software-transaction.js';

interface TransactionDeps {
  readonly keys: EtcdKeys;
  readonly caller: EtcdCaller;
  readonly clock: Clock;
  readonly random: Random;
  readonly nestedCommits: NestedCommits;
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

/** A nested get-or-create conflicts once. A callback that causes this many of its own conflicts will not stop. */
const maxOwnConflicts = 2;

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
  const { caller, clock, random, nestedCommits } = deps;
  return caller.within({ signal, timeoutMs }, { isDrained: true }, async (limits) => {
    const backoffer = new Backoffer({ maxSleepMs: 0 }, { clock, random, operation: 'runTransaction', ...limits });
    const run = { fn, isolation, validateReads, limits, late: () => backoffer.deadlineError('runTransaction') };
    const ownConflicts: bigint[][] = [];
    for (let retries = 0; ; retries += 1) {
      const nested: Commit[] = [];
      const watched: Callback<T> = (txn, ended) => nestedCommits.watch(nested, ended, async () => fn(txn, ended));
      // The first run is not watched, so that transactions without conflicts pay nothing.
      const outcome = await runAttempt(deps, retries === 0 ? run : { ...run, fn: watched });
      if ('result' in outcome) return outcome.result;
      const own = outcome.failed === undefined ? [] : conflictingRevisions(outcome.failed, nested);
      if (own.length > 0 && ownConflicts.push(own) >= maxOwnConflicts) {
        const fields = { runs: retries + 1, committedAt: ownConflicts.flat() };
        throw new NestedTransactionError(fields, { cause: outcome.retryCause });
      }
      if (retries >= maxRetries) throw outcome.retryCause;
      await backoffer.backoff(afterConflict, outcome.retryCause);
    }
  });
}

async function runAttempt<T>(
  { keys, caller, clock, nestedCommits }: TransactionDeps,
  { fn, isolation, validateReads, limits, late }: Run<T>,
): Promise<{ readonly result: T } | { readonly retryCause: EtcdError; readonly failed?: Commit }> {
  const remaining = () => {
    const timeoutMs = limits.deadline - clock.monotonic();
    if (timeoutMs <= 0) throw late();
    return { timeoutMs, signal: limits.signal };
  };
  const calls = new CallbackCalls(clock, limits);
  const attempt = new Attempt({ keys, bounds: caller.bounds, calls }, isolation, remaining);
  let result: T;
  let txn: Txn | undefined;
  try {
    const call = async (signal: AbortSignal): Promise<T> => fn(attempt, signal);
    // Do not wait for a callback that ignores its signal.
    const untilAborted = (signal: AbortSignal) => waitWithin(call(signal), clock, { deadline: Infinity, signal }, late);
    result = await runWithin(untilAborted, clock, limits, late);
    // The callback has caught the error, so its result may depend on a read that failed.
    if (attempt.compacted !== undefined) return { retryCause: attempt.compacted };
    // A read that finishes from here on has not influenced the result, so it must not cause a conflict.
    txn = attempt.toTxn(validateReads);
    if (await calls.writesFollow()) {
      throw new InvalidArgumentError(
        'fn',
        'a callback that awaits all its calls (look for a missing await or an async forEach; nothing was committed)',
        'a write after it had returned',
      );
    }
  } catch (error) {
    if (attempt.compacted === undefined) throw error;
    return { retryCause: attempt.compacted };
  } finally {
    attempt.close();
  }
  if (txn === undefined) return { result };
  const { succeeded, revision } = await keys.txn(txn, remaining());
  const commit = { txn, prefix: keys.prefix, revision };
  if (succeeded) {
    nestedCommits.committed(commit);
    return { result };
  }
  const message = 'the software transaction conflicts with a concurrent write';
  return { retryCause: new EtcdError({ kind: 'conflict', message }), failed: commit };
}
