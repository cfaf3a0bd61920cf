import type { NestedCommits } from '@tikv-client/backoff/internal';
import { kvrpcpb } from '@tikv-client/kvproto';
import type { CallLimits, CallOptions, CallbackCalls } from '@tikv-client/runtime';
import { callOptionNames } from '../arguments/call-options.js';
import type { CommitComponents } from '../commit/committer.js';
import { Committer } from '../commit/committer.js';
import { Heartbeat } from '../lock/heartbeat.js';
import { PessimisticLocks } from '../pessimistic/pessimistic-locks.js';
import type { FlushSettings } from '../pipelined/pipelined-options.js';
import { PipelinedTransaction } from '../pipelined/pipelined-transaction.js';
import type { BroadcastStatus } from '../pipelined/pipelined-writes.js';
import { PipelinedWrites } from '../pipelined/pipelined-writes.js';
import type { RequestSettings } from '../request/request-settings.js';
import { withRequestSettings } from '../request/request-settings.js';
import { RetryCause } from '../request/retry-cause.js';
import { checkReadTimestamp } from '../snapshot/open-snapshot.js';
import { StartTsCheck } from '../snapshot/start-ts-check.js';
import { MemBuffer } from '../state/membuffer/mem-buffer.js';
import { ReadSet } from '../state/read-set.js';
import { TransactionCore } from '../state/transaction-core.js';
import type { BegunTransaction } from '../transaction/run-transaction.js';
import { ObservedTransaction } from '../transaction/observed-transaction.js';
import type { ResolvedTransactionOptions, TransactionOptions } from '../transaction/transaction-options.js';
import { assertSerializable, transactionOptionNames } from '../transaction/transaction-options.js';
import { Transaction } from '../transaction/transaction.js';
import type { ClientComponents } from './components.js';
import type { OpenTransactions } from './open-transactions.js';

/** Options of `begin`. */
export interface BeginOptions extends CallOptions, TransactionOptions {
  /**
   * `begin` only. Starts at this timestamp, which PD must have issued. The timestamp identifies the transaction, so
   * only one transaction that writes or locks may use it. Each key that is written or locked costs an extra request,
   * which detects reuse and then fails with `InvalidArgumentError`. Never write with the timestamp of a transaction
   * that is still open in another client, because that client cannot detect the reuse.
   * @default a new timestamp
   */
  readonly startTs?: bigint | undefined;
}

export const beginOptionNames: ReadonlySet<string> = new Set([
  ...callOptionNames,
  ...transactionOptionNames,
  'startTs' satisfies keyof BeginOptions,
]);

/** The client that a new transaction belongs to. */
export interface TransactionHost {
  readonly components: ClientComponents;
  readonly open: OpenTransactions;
  readonly nestedCommits: NestedCommits<TransactionCore>;
  readonly broadcast: BroadcastStatus | undefined;
  /** Throws if the client is closed. */
  assertOpen(): void;
}

/** A pipelined transaction keeps sending heartbeats for at least this long. */
const pipelinedMaxAgeMs = 24 * 3_600_000;

/** Begins a transaction at the timestamp `given`, or at a new one. */
export async function beginTransaction(
  host: TransactionHost,
  { requests, mode, isolation, assertionLevel, hooks, policy: wanted }: ResolvedTransactionOptions,
  given: bigint | undefined,
  limits: CallLimits,
  retryCause?: RetryCause,
  calls?: CallbackCalls,
): Promise<BegunTransaction> {
  host.assertOpen();
  const isSerializable = (isolation ?? host.components.settings.isolation) === 'serializable';
  if (isSerializable) assertSerializable(mode, requests);
  let components = withRequestSettings(withRetryCause(host.components, retryCause), requests);
  const startTs = given ?? (await components.timestamps.fresh(limits));
  let ageMs = 0;
  if (given !== undefined) {
    await checkReadTimestamp(components, given, limits);
    ageMs = Math.max(0, Number((components.timestamps.latest >> 18n) - (given >> 18n)));
    components = { ...components, startTsCheck: new StartTsCheck(components, given, host.components.borrowed) };
  }
  // The versions are read even if `fairLocking` is off, because that logs the warning about an unsupported release.
  if (mode === 'pessimistic' && !(await components.features.has('fairLocks', limits))) {
    components = { ...components, settings: { ...components.settings, fairLocking: false } };
  }
  // Check again after the awaits, because `close` rolls back only the transactions that have already begun.
  host.assertOpen();
  const buffer = new MemBuffer(components.settings);
  const reads = isSerializable ? new ReadSet(components.settings.maxReadSetBytes) : undefined;
  const policy = {
    asyncCommit: wanted.asyncCommit ?? host.components.settings.asyncCommit,
    onePhaseCommit: wanted.onePhaseCommit ?? host.components.settings.onePhaseCommit,
    causalConsistency: wanted.causalConsistency ?? false,
    checkInPrewrite: wanted.checkInPrewrite ?? false,
  };
  const { clock, observe } = components;
  const core = new TransactionCore({ startTs, mode, buffer, reads, assertionLevel, hooks, policy, clock, ageMs });
  const heartbeat = new Heartbeat(components, core);
  const locks = core.pessimistic ? new PessimisticLocks(components, core, heartbeat) : undefined;
  const committer = new Committer(components, core, locks, heartbeat);
  const own = { components, core, locks, committer, calls };
  const onEnd = track(host, core);
  const transaction =
    observe === undefined ? new Transaction(own, onEnd) : new ObservedTransaction(own, onEnd, observe);
  host.open.begun(core, transaction, committer);
  return { txn: transaction, core };
}

export async function beginPipelined(
  host: TransactionHost,
  requests: RequestSettings,
  flushing: FlushSettings,
  limits: CallLimits,
): Promise<PipelinedTransaction> {
  const own = withRequestSettings(host.components, requests);
  // A pipelined transaction may take hours (client-go allows a day).
  const maxTxnAgeMs = Math.max(own.settings.maxTxnAgeMs, pipelinedMaxAgeMs);
  const retryCause = new RetryCause(own.clock);
  const components = { ...own, settings: { ...own.settings, maxTxnAgeMs }, broadcast: host.broadcast, retryCause };
  await components.features.assertSupported('pipelinedTransactions', 'beginPipelined', limits);
  const startTs = await components.timestamps.fresh(limits);
  host.assertOpen();
  const { clock, settings } = components;
  const core = new TransactionCore({
    startTs,
    mode: 'optimistic',
    buffer: new MemBuffer(settings),
    assertionLevel: kvrpcpb.AssertionLevel.Off,
    hooks: {},
    policy: { asyncCommit: false, onePhaseCommit: false, causalConsistency: false, checkInPrewrite: false },
    clock,
    ageMs: 0,
  });
  const onEnd = track(host, core);
  const writes = new PipelinedWrites(components, core, new Heartbeat(components, core), flushing, onEnd);
  const transaction = new PipelinedTransaction(components, writes);
  host.open.begun(core, transaction, writes);
  return transaction;
}

/** Returns the client's components. If `retryCause` is given, they record the cause of each retry in it. */
function withRetryCause(shared: CommitComponents, retryCause: RetryCause | undefined): CommitComponents {
  if (retryCause === undefined) return shared;
  const requester = shared.requester.noting?.(({ name }, reason) => retryCause.note(name, reason));
  return { ...shared, retryCause, requester: requester ?? shared.requester };
}

/**
 * Keeps garbage collection from passing the transaction's start timestamp, and returns the function to call when the
 * transaction ends.
 */
function track(host: TransactionHost, core: TransactionCore): () => void {
  const hold = host.components.holdRead?.(core.startTs);
  return () => {
    hold?.release();
    host.open.ended(core);
    const { oldest } = host.nestedCommits;
    const mayBeNested = oldest !== undefined && core.startTs > BigInt(oldest) && core.buffer.count > 0;
    if (mayBeNested && core.state.kind === 'committed') host.nestedCommits.committed(core);
  };
}
