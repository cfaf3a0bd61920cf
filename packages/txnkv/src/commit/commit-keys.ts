import { backoffBudgets } from '@tikv-client/backoff';
import { equalBytes } from '@tikv-client/codec';
import { CommitTsTooLargeError, InvalidArgumentError } from '@tikv-client/errors';
import { commands } from '@tikv-client/kvproto';
import type { CallLimits } from '@tikv-client/runtime';
import { commitRequest } from '../request/commit.js';
import { keyErrorOf } from '../request/key-error.js';
import type { TransactionCore } from '../state/transaction-core.js';
import { lazyBackoffer } from '../request/new-backoffer.js';
import type { LockComponents } from '../lock/components.js';
import type { CommitWait } from '../timestamp/timestamp-wait.js';
import type { CommitDemands } from './commit-demands.js';
import { demandSchema } from './commit-demands.js';
import { timestampWaitedFor } from '../timestamp/timestamp-wait.js';
import { firstAtOrAfter, sendKeyList } from '../request/key-batches.js';

/** A pushed min_commit_ts this far above what we tried is no reader's doing: an hour, in timestamp units. */
const tooFarAhead = 3_600_000n << 18n;

/** A commit after this time cannot be told from one that garbage collection has forgotten (client-go: 24 h). */
export const maxCommitAgeMs = 24 * 3_600_000;

export interface PrimaryCommit {
  readonly commitTs: bigint;
  /** Indexes, from and below, of the keys that were committed together with the primary. */
  readonly from: number;
  readonly to: number;
}

/**
 * Commits the primary, and the keys around it that lie in its region and fit into one request. Throws `UndeterminedError` when
 * an attempt may have been carried out and no store could be asked about it; any other error means: not committed.
 */
export async function commitPrimary(
  components: LockComponents,
  core: TransactionCore,
  given: {
    readonly keys: readonly Uint8Array[];
    /** Index of the primary. */
    readonly primary: number;
    readonly demands: CommitDemands;
  },
  limits: CallLimits,
): Promise<PrimaryCommit> {
  const { keys, primary, demands } = given;
  const backoffer = lazyBackoffer(components, backoffBudgets.commitPrimary, limits);
  let { wait } = demands;
  for (;;) {
    const commitTs = await timestampAbove(components, core, wait, limits);
    if (demands.checkSchema !== undefined) await demandSchema(demands.checkSchema, commitTs, components.clock, limits);
    if (demands.acceptCommitTs?.(commitTs) === false) throw new CommitTsTooLargeError(commitTs);
    const outcome = await attemptPrimary(components, core, { keys, primary, commitTs }, limits, backoffer);
    if (!('demandedTs' in outcome)) return outcome;
    // Readers have pushed it past their time, which may be later than the placement driver's.
    wait = { untilTs: outcome.demandedTs - 1n, timeoutMs: limits.deadline - components.clock.monotonic() };
  }
}

async function timestampAbove(
  components: LockComponents,
  core: TransactionCore,
  wait: CommitWait | undefined,
  limits: CallLimits,
): Promise<bigint> {
  const commitTs = await timestampWaitedFor(components, wait, limits);
  // A start timestamp from the future cannot be committed after; stores would refuse it in words.
  if (commitTs <= core.startTs) {
    throw new InvalidArgumentError('startTs', `below the commit timestamp ${commitTs}`, String(core.startTs));
  }
  if (Number((commitTs - core.startTs) >> 18n) > maxCommitAgeMs) {
    throw new InvalidArgumentError('transaction', `at most ${maxCommitAgeMs} ms old when it commits`);
  }
  return commitTs;
}

async function attemptPrimary(
  components: LockComponents,
  core: TransactionCore,
  commit: { readonly keys: readonly Uint8Array[]; readonly primary: number; readonly commitTs: bigint },
  { deadline, signal }: CallLimits,
  backoffer: ReturnType<typeof lazyBackoffer>,
): Promise<PrimaryCommit | { readonly demandedTs: bigint }> {
  const { keys, primary, commitTs } = commit;
  const { redactKeys, commitBatchBytes, commitBatchKeys } = components.settings;
  const primaryKey = keys[primary];
  if (primaryKey === undefined) throw new RangeError('a primary without a key');
  return components.requester.send(
    commands.KvCommit,
    (region) => {
      const { from, to } = around(keys, primary, region, commitBatchBytes, commitBatchKeys);
      return commitRequest(core, keys.slice(from, to), commitTs, 'primary');
    },
    { key: primaryKey, deadline, signal, backoffer, operation: 'commit', decisive: true },
    ({ error }, region) => {
      const expired = error?.commitTsExpired;
      // The store names the first key of the request that demands a later timestamp, which need not be the primary.
      if (expired !== undefined) {
        if (expired.minCommitTs - expired.attemptedCommitTs <= tooFarAhead) {
          return { demandedTs: expired.minCommitTs };
        }
        throw new InvalidArgumentError(
          'commitTs',
          "within an hour of the primary lock's minimum commit timestamp",
          `${expired.attemptedCommitTs} with a minimum of ${expired.minCommitTs}`,
        );
      }
      if (error !== undefined) throw keyErrorOf(error, redactKeys);
      const { from, to } = around(keys, primary, region, commitBatchBytes, commitBatchKeys);
      return { commitTs, from, to };
    },
  );
}

/** The keys around the primary in its region, as many as one request takes. */
function around(
  keys: readonly Uint8Array[],
  primary: number,
  region: { readonly startKey: Uint8Array; readonly endKey: Uint8Array },
  maxBytes: number,
  maxKeys: number,
): { readonly from: number; readonly to: number } {
  const key = (index: number): Uint8Array => keys[index] ?? region.endKey;
  const first = firstAtOrAfter(keys.length, key, region.startKey);
  const end = region.endKey.length === 0 ? keys.length : firstAtOrAfter(keys.length, key, region.endKey);
  let from = primary;
  let to = primary + 1;
  let bytes = key(primary).length;
  while (to < end && bytes < maxBytes && to - from < maxKeys) bytes += key(to++).length;
  while (from > first && bytes < maxBytes && to - from < maxKeys) bytes += key(--from).length;
  return { from, to };
}

/**
 * Commits keys of a transaction that is committed: what is left once the primary is, or after an async commit all of them. Whoever
 * meets a lock that stays does the same.
 */
export async function commitRest(
  components: LockComponents,
  core: TransactionCore,
  {
    keys,
    commitTs,
    isAsync,
  }: { readonly keys: readonly Uint8Array[]; readonly commitTs: bigint; readonly isAsync: boolean },
  limits: CallLimits,
): Promise<void> {
  const { primary } = core;
  const roleOf = (part: readonly Uint8Array[]): 'primary' | 'secondary' =>
    isAsync && primary !== undefined && part.some((key) => equalBytes(key, primary)) ? 'primary' : 'secondary';
  await sendKeyList(components, {
    keys,
    budget: backoffBudgets.commitSecondaries,
    limits,
    // Each is as good without the others; client-go goes on with them too.
    independent: true,
    send: (part, { region, deadline, signal, backoffer }) =>
      components.requester.sendToRegion(
        commands.KvCommit,
        commitRequest(core, part, commitTs, roleOf(part), isAsync),
        { region, deadline, signal, backoffer, operation: 'commit of secondaries' },
        ({ error }) => {
          if (error !== undefined) throw keyErrorOf(error, components.settings.redactKeys);
        },
      ),
  });
}
