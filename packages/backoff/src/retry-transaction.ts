import { InvalidArgumentError, NestedTransactionError } from '@tikv-client/errors';
import { CallbackCalls, raceWithin } from '@tikv-client/runtime';
import type { CallLimits, Clock } from '@tikv-client/runtime';
import type { NestedCommits } from './nested-commits.js';

/** A nested get-or-create conflicts once. A callback that causes this many of its own conflicts will not stop. */
const maxOwnConflicts = 2;

/** The steps of one `runTransaction` call that differ between the clients. */
interface TransactionSteps<Txn, Commit> {
  readonly maxRetries: number;
  readonly nestedCommits: NestedCommits<Commit>;
  /** Creates the error of a timeout. */
  readonly late: () => Error;
  begin(calls: CallbackCalls): Txn | Promise<Txn>;
  /** Returns digits that identify this run of the callback among those of all clients in the process. */
  markOf(txn: Txn): string;
  commit(txn: Txn, calls: CallbackCalls): Promise<void>;
  /** Ends a failed attempt, and returns the cause of the retry. Throws unless a retry is safe and may succeed. */
  recover(error: unknown, txn: Txn | undefined, calls: CallbackCalls): Error | Promise<Error>;
  /** Returns the timestamps or revisions of the nested commits that explain the failure. */
  ownConflicts(nested: readonly Commit[], cause: Error): bigint[];
  backOff(cause: Error): Promise<void>;
}

/** Runs `fn` in new transactions until one commits, or fails with an error that a retry cannot fix. */
export async function retryTransaction<Txn extends object, Commit, T>(
  fn: (txn: Txn, signal: AbortSignal) => T | Promise<T>,
  clock: Clock,
  limits: CallLimits,
  steps: TransactionSteps<Txn, Commit>,
): Promise<T> {
  const ownConflicts: bigint[][] = [];
  for (let retries = 0, runs = 0; ; retries += 1) {
    const calls = new CallbackCalls(clock, limits);
    const nested: Commit[] = [];
    let begun: Txn | undefined;
    try {
      const beginning = steps.begin(calls);
      const txn = (begun = 'then' in beginning ? await beginning : beginning);
      runs += 1;
      const run = (signal: AbortSignal): T | Promise<T> => fn(txn, signal);
      const watched: typeof run = (end) => steps.nestedCommits.watch(steps.markOf(txn), nested, end, () => run(end));
      // The first run is not watched, so that transactions without conflicts pay nothing.
      const result = await raceWithin(runs === 1 ? run : watched, clock, limits, steps.late);
      await steps.commit(txn, calls);
      return result;
    } catch (error) {
      const cause = await steps.recover(error, begun, calls);
      const own = steps.ownConflicts(nested, cause);
      if (own.length > 0 && ownConflicts.push(own) >= maxOwnConflicts)
        throw new NestedTransactionError({ runs, committedAt: ownConflicts.flat() }, { cause });
      if (retries >= steps.maxRetries) throw cause;
      await steps.backOff(cause);
    }
  }
}

/** Creates the error for a callback that returned before `what`, such as "a write". */
export function missingAwait(what: string): Error {
  const advice = 'look for a missing await or an async forEach; nothing was committed';
  return new InvalidArgumentError(
    'fn',
    `a callback that awaits all its calls (${advice})`,
    `${what} after it had returned`,
  );
}
