import { SeededRandom } from '@tikv-client/runtime';
import { confineTxnTo } from '../target/confined-txn-target.js';
import { persist } from '../target/persist.js';
import type { OpenedClient } from '../target/target.js';
import type { TxnTarget } from '../target/txn-target.js';
import type { Workload, WorkloadEnvironment, WorkloadJob } from '../workload/workload.js';
import { coreWorkloads } from './core-workloads.js';
import type { CoreWorkload, WorkloadName } from './core-workloads.js';
import { OperationSource, recordSplitKeys, recordKeys } from './operations.js';
import { performTransaction } from './perform-transaction.js';
import { loadRecords, runOperations } from './run-operations.js';
import { TransactionJournal } from './transaction-journal.js';
import { verifyTransactions } from './verify-transactions.js';

/** Creates a YCSB workload in which every operation is a transaction. Reads are checked against their timestamps. */
export function txnYcsb(name: WorkloadName): Workload {
  const workload = coreWorkloads[name];
  return { mode: 'txn', name, title: workload.title, open: (environment) => open(workload, environment) };
}

function open(
  workload: CoreWorkload,
  { clock, settings, target, prefix, random, signal }: WorkloadEnvironment,
): WorkloadJob {
  const { records, valueBytes, concurrency, maxHistory } = settings;
  const journal = new TransactionJournal({ time: () => clock.monotonic(), maxSteps: maxHistory });
  const source = new OperationSource(workload, records, random.fork('operations'));
  const choices = new SeededRandom(settings.seed).fork(`modes ${workload.name}`);
  let stamp = 0;
  const nextStamp = (): number => stamp++;
  const mine = ({ txn }: OpenedClient): TxnTarget => confineTxnTo(txn, prefix);
  return {
    interceptors: [],
    atomic: false,
    borders: recordSplitKeys,
    keys: recordKeys(records),
    load: (client) => {
      const transactions = mine(client);
      return loadRecords(
        (pairs) =>
          persist(() =>
            journal.run(transactions, 'optimistic', { process: 'load' }, async (txn) => {
              for (const { key, value } of pairs) txn.put(key, value);
            }),
          ),
        { records, valueBytes, signal, batch: target.mostKeys },
        nextStamp,
      );
    },
    run: (client, limits, statistics) => {
      const perform = performTransaction(mine(client), journal, choices, () => (statistics.conflicts += 1));
      const options = { ...limits, concurrency, valueBytes, signal };
      return runOperations(source, perform, options, { clock, statistics, nextStamp });
    },
    verify: (client) =>
      verifyTransactions(mine(client), journal, {
        records: source.inserted,
        truth: target.truth === undefined ? undefined : (key) => target.truth?.(Buffer.concat([prefix, key])),
      }),
  };
}
