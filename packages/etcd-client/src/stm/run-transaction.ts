import { Backoffer } from '@tikv-client/backoff';
import type { BackoffKind } from '@tikv-client/backoff';
import { missingAwait, retryTransaction } from '@tikv-client/backoff/internal';
import type { NestedCommits } from '@tikv-client/backoff/internal';
import { InvalidArgumentError } from '@tikv-client/errors';
import type { CallOptions, Clock, Random } from '@tikv-client/runtime';
import { checkCallOptions } from '../arguments/check-options.js';
import type { EtcdCaller } from '../call/etcd-caller.js';
import { EtcdError } from '../call/etcd-error.js';
import type { EtcdKeys } from '../kv/etcd-keys.js';
import { Attempt } from './attempt.js';
import { conflictingRevisions } from './nested-commits.js';
import type { Commit } from './nested-commits.js';
import type { Isolation, RunTransactionOptions, SoftwareTransaction } from './software-transaction.js';

interface TransactionDeps {
  readonly keys: EtcdKeys;
  readonly caller: EtcdCaller;
  readonly clock: Clock;
  readonly random: Random;
  readonly nestedCommits: NestedCommits<Commit>;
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
  { keys, caller, clock, random, nestedCommits }: TransactionDeps,
  fn: (txn: SoftwareTransaction, signal: AbortSignal) => T | Promise<T>,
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
  return caller.within({ signal, timeoutMs }, { isDrained: true }, async (limits) => {
    const backoffer = new Backoffer({ maxSleepMs: 0 }, { clock, random, operation: 'runTransaction', ...limits });
    const late = (): Error => backoffer.deadlineError('runTransaction');
    const remaining = (): CallOptions => {
      const leftMs = limits.deadline - clock.monotonic();
      if (leftMs <= 0) throw late();
      return { timeoutMs: leftMs, signal: limits.signal };
    };
    /** The last commit that was rejected because its conditions were false. */
    let conflict: { readonly commit: Commit; readonly error: EtcdError } | undefined;
    return retryTransaction<Attempt, Commit, T>(fn, clock, limits, {
      maxRetries,
      nestedCommits,
      late,
      begin: (calls) => new Attempt({ keys, bounds: caller.bounds, calls }, isolation, remaining),
      markOf: () => String(random.below(2 ** 32)),
      async commit(attempt, calls) {
        // The callback has caught the error, so its result may depend on a read that failed.
        if (attempt.compacted !== undefined) throw attempt.compacted;
        // A read that finishes from here on has not influenced the result, so it must not cause a conflict.
        const txn = attempt.toTxn(validateReads);
        if (await calls.writesFollow()) throw missingAwait('a write');
        attempt.close();
        if (txn === undefined) return;
        const { succeeded, revision } = await keys.txn(txn, remaining());
        const commit = { txn, prefix: keys.prefix, revision };
        if (succeeded) return nestedCommits.committed(commit);
        const message = 'the software transaction conflicts with a concurrent write';
        conflict = { commit, error: new EtcdError({ kind: 'conflict', message }) };
        throw conflict.error;
      },
      recover(error, attempt) {
        const cause = error === conflict?.error ? conflict?.error : attempt?.compacted;
        attempt?.close();
        if (cause === undefined) throw error;
        return cause;
      },
      ownConflicts: (nested, cause) => (cause === conflict?.error ? conflictingRevisions(conflict.commit, nested) : []),
      backOff: (cause) => backoffer.backoff(afterConflict, cause),
    });
  });
}
