import { TransactionRecorder } from '@tikv-client/checkers';
import { codeOf } from '../target/failure.js';
import { confineTxnTo } from '../target/confined-txn-target.js';
import { persist } from '../target/persist.js';
import type { OpenedClient } from '../target/target.js';
import { bytesOf } from '../target/text.js';
import type { TxnTarget } from '../target/txn-target.js';
import { runWorkers } from '../workload/run-workers.js';
import type { Workload, WorkloadEnvironment, WorkloadJob, WorkloadSettings } from '../workload/workload.js';
import { checkTransactions } from './check-transactions.js';
import { TransactionSession } from './transaction-session.js';
import type { SessionStyle } from './transaction-session.js';
import type { TransactionWorkload } from './transaction-workload.js';

/** The maximum number of clients. They contend for the same keys on purpose, so further clients would only wait. */
const maxClients = 16;

/** The pause between the snapshots of the auditor, an extra client that only reads all keys. */
const auditEveryMs = 50;

/** The maximum attempts of a transaction that the caller commits explicitly. Each attempt has its own id. */
const maxAttempts = 20;

const styles: readonly SessionStyle[] = [
  { mode: 'optimistic', ends: 'caller', locks: false },
  { mode: 'pessimistic', ends: 'caller', locks: true },
  { mode: 'optimistic', ends: 'client', locks: false },
  { mode: 'pessimistic', ends: 'client', locks: true },
];

/** Errors that a retry may overcome. Each proves that the transaction did not and will not commit. */
const conflicts: ReadonlySet<string> = new Set([
  'KEY_WRITE_CONFLICT',
  'KEY_READ_CONFLICT',
  'KEY_LATCH_CONFLICT',
  'KEY_DEADLOCK',
  'KEY_LOCKED',
  'KEY_RETRYABLE',
  'KEY_TXN_NOT_FOUND',
  'KEY_TXN_ABORTED',
]);

/** An expected result rather than a failure: the key of an insert exists. */
const keyExists = 'KEY_EXISTS';

/**
 * Wraps a transactional workload as a `Workload` that the harness can run. Its clients use each combination of
 * optimistic or pessimistic mode and explicit commit or `runTransaction`. An auditor repeatedly reads all keys.
 */
export function transactionsOnTarget(
  title: string,
  make: (settings: WorkloadSettings) => TransactionWorkload,
): Workload {
  const { name } = make({ records: 1, valueBytes: 1, accounts: 2, concurrency: 1, maxHistory: 1, seed: 0 });
  return { mode: 'txn', name, title, open: (environment) => open(make(environment.settings), environment) };
}

function open(
  workload: TransactionWorkload,
  { clock, settings, target, prefix, random, signal }: WorkloadEnvironment,
): WorkloadJob {
  const recorder = new TransactionRecorder({ time: () => clock.monotonic(), maxSteps: settings.maxHistory * 4 });
  const mine = ({ txn }: OpenedClient): TxnTarget => confineTxnTo(txn, prefix);
  const { keys } = workload;
  const quarters = [0, 1, 2, 3].map((quarter) =>
    quarter === 0 ? '' : (keys[Math.floor((keys.length * quarter) / 4)] ?? ''),
  );
  return {
    interceptors: [],
    atomic: false,
    borders: [...new Set(quarters)].map(bytesOf),
    keys: keys.map(bytesOf),
    load: (client) => persist(() => mine(client).runTransaction('optimistic', async (txn) => workload.open?.(txn))),
    async run(client, limits, statistics) {
      const onRepeat = (): void => void (statistics.conflicts += 1);
      const choices = random.fork('transactions');
      const clients = Array.from({ length: Math.min(settings.concurrency, maxClients) }, (_, at) => {
        const session = new TransactionSession({ name: `c${at}`, recorder, onRepeat });
        return { session, style: styles[at % styles.length] };
      });
      const auditor = { session: new TransactionSession({ name: 'auditor', recorder }), style: undefined };
      let previous: bigint | undefined;
      await runWorkers([...clients, auditor], { ...limits, signal }, { clock, statistics }, ({ session, style }) => {
        if (recorder.full) return undefined;
        if (style === undefined) {
          // Sometimes reread an earlier timestamp, whose data must not have changed.
          const timestamp = choices.below(4) === 0 ? previous : undefined;
          const byScan = choices.below(2) === 0;
          const work = async (): Promise<void> =>
            void (previous = await session.observe(mine(client), [workload], { byScan, timestamp }));
          return { kind: 'snapshot', work, pauseMs: auditEveryMs };
        }
        const planned = workload.draw(choices);
        return {
          kind: 'transaction',
          async work() {
            for (let attempt = 1; ; attempt++) {
              try {
                await session.run(mine(client), planned, style);
                return;
              } catch (error) {
                if (codeOf(error) === keyExists) return onRepeat();
                const again = style.ends === 'caller' && attempt < maxAttempts && !signal.aborted;
                if (!again || !conflicts.has(codeOf(error))) throw error;
                onRepeat();
              }
            }
          },
        };
      });
    },
    async verify(client) {
      const truth =
        target.truth === undefined ? undefined : (key: Uint8Array) => target.truth?.(Buffer.concat([prefix, key]));
      const { invariants } = await checkTransactions([workload], recorder.transactions(), mine(client), { truth });
      if (!recorder.full) return invariants;
      return invariants.map((one) => ({ ...one, detail: `${one.detail}; stopped early because the history was full` }));
    },
  };
}
