import { HistoryRecorder } from '@tikv-client/checkers';
import { recordRawAttempts } from '../target/attempts/record-raw-attempts.js';
import { confineTo } from '../target/confined-target.js';
import type { RawTarget } from '../target/raw-target.js';
import type { OpenedClient } from '../target/target.js';
import type { Workload, WorkloadEnvironment, WorkloadJob } from '../workload/workload.js';
import { coreWorkloads } from './core-workloads.js';
import type { CoreWorkload, WorkloadName } from './core-workloads.js';
import { OperationSource, recordSplitKeys, recordKeys } from './operations.js';
import { loadRecords, performRaw, runOperations } from './run-operations.js';
import { verifyRaw } from './verify-raw.js';

/** Creates a YCSB workload on raw keys. It records every attempt and checks every key for linearizability. */
export function rawYcsb(name: WorkloadName): Workload {
  const workload = coreWorkloads[name];
  return { mode: 'raw', name, title: workload.title, open: (environment) => open(workload, environment) };
}

function open(workload: CoreWorkload, { clock, settings, prefix, random, signal }: WorkloadEnvironment): WorkloadJob {
  const { records, valueBytes, concurrency, maxHistory, seed } = settings;
  const recorder = new HistoryRecorder({ time: () => clock.monotonic(), maxAttempts: maxHistory, seed });
  const source = new OperationSource(workload, records, random.fork('operations'));
  let stamp = 0;
  const nextStamp = (): number => stamp++;
  const mine = ({ raw }: OpenedClient): RawTarget => confineTo(raw, prefix);
  return {
    interceptors: [recordRawAttempts(recorder)],
    atomic: workload.mix.readModifyWrite !== undefined,
    borders: recordSplitKeys,
    keys: recordKeys(records),
    load: (client) => loadRecords((pairs) => mine(client).batchPut(pairs), { records, valueBytes, signal }, nextStamp),
    run: (client, limits, statistics) => {
      const perform = performRaw(mine(client), () => (statistics.conflicts += 1));
      const options = { ...limits, concurrency, valueBytes, signal };
      return runOperations(source, perform, options, { clock, statistics, nextStamp });
    },
    verify: (client) =>
      verifyRaw(mine(client), recorder, {
        records: source.inserted,
        prefix: Buffer.concat([client.rawWirePrefix, prefix]),
      }),
  };
}
