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
import type { CommitConstraints } from './commit-constraints.js';
import { assertSchema } from './commit-constraints.js';
import { timestampWaitedFor } from '../timestamp/timestamp-wait.js';
import { firstAtOrAfter, sendKeyList } from '../request/key-batches.js';

/** A `min_commit_ts` this far above the attempted timestamp cannot come from a reader: one hour, in timestamp units. */
const tooFarAhead = 3_600_000n << 18n;

/** After this age, garbage collection may have removed the records that a commit needs (client-go: 24 h). */
export const maxCommitAgeMs = 24 * 3_600_000;

export interface PrimaryCommit {
  readonly commitTs: bigint;
  /** Index range, with an exclusive end, of the keys that were committed together with the primary. */
  readonly from: number;
  readonly to: number;
}

/**
 * Commits the primary key, with the neighbouring keys of its region that fit in one request. Throws `UndeterminedError`
 * if an attempt may have been applied and no store could confirm it. Any other error means that nothing was committed.
 */
export async function commitPrimary(
  components: LockComponents,
  core: TransactionCore,
  given: {
    readonly keys: readonly Uint8Array[];
    /** Index of the primary. */
    readonly primary: number;
    readonly constraints: CommitConstraints;
    /** Validates the transaction's reads. Every new commit timestamp needs a new validation. */
    readonly validate?: ((commitTs: bigint) => Promise<void>) | undefined;
  },
  limits: CallLimits,
): Promise<PrimaryCommit> {
  const { keys, primary, constraints, validate } = given;
  const backoffer = lazyBackoffer(components, backoffBudgets.commitPrimary, limits);
  let { wait } = constraints;
  for (;;) {
    const commitTs = await timestampAbove(components, core, wait, limits);
    if (constraints.checkSchema !== undefined)
      await assertSchema(constraints.checkSchema, commitTs, components.clock, limits);
    if (constraints.acceptCommitTs?.(commitTs) === false) throw new CommitTsTooLargeError(commitTs);
    if (validate !== undefined) await validate(commitTs);
    const outcome = await attemptPrimary(components, core, { keys, primary, commitTs }, limits, backoffer);
    if (!('requiredTs' in outcome)) return outcome;
    // Readers pushed `min_commit_ts` past their timestamp, which may be ahead of PD's.
    wait = { untilTs: outcome.requiredTs - 1n, timeoutMs: limits.deadline - components.clock.monotonic() };
  }
}

async function timestampAbove(
  components: LockComponents,
  core: TransactionCore,
  wait: CommitWait | undefined,
  limits: CallLimits,
): Promise<bigint> {
  const commitTs = await timestampWaitedFor(components, wait, limits);
  // This happens if the start timestamp is in the future. Stores reject a commit timestamp that does not exceed it.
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
): Promise<PrimaryCommit | { readonly requiredTs: bigint }> {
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
      // The store names the first key of the request that needs a later timestamp, which may not be the primary.
      if (expired !== undefined) {
        if (expired.minCommitTs - expired.attemptedCommitTs <= tooFarAhead) {
          return { requiredTs: expired.minCommitTs };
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
 * Commits the remaining keys of a committed transaction: the secondaries, or all keys after an async commit. If this
 * fails, any client that encounters a leftover lock commits that key.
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
    // Batches are independent, so one failure does not stop the others. client-go does the same.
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
