import type { WavePlan } from '../../measure/wave-plan.js';
import { fillRaw, fillRawAnywhere, fillTxn } from '../cluster.js';

/** One operation. With the client `grpc`, the servers are measured, and otherwise the client. */
export interface Row extends Pick<WavePlan, 'client' | 'call'> {
  /** The calls between two points at which the builds wait for each other. They take under 0.1 s each. */
  readonly sliceCalls: number;
  /** Writes the keys that the TiKV client reads. */
  readonly fill?: (pd: readonly string[]) => Promise<void>;
  /** The number of `etcd-raft` members. @default 1 */
  readonly members?: number;
}

/** The operations, by their names for `--operations`. */
export const rows: Readonly<Record<string, Row>> = {
  get: { client: 'tikv', call: 'get', sliceCalls: 2_048, fill: fillRaw },
  put: { client: 'tikv', call: 'put', sliceCalls: 2_048 },
  scan: { client: 'tikv', call: 'scan', sliceCalls: 256, fill: fillRawAnywhere },
  'batch-get': { client: 'tikv', call: 'batch-get', sliceCalls: 128, fill: fillRawAnywhere },
  'snapshot-get': { client: 'tikv', call: 'snapshot-get', sliceCalls: 2_048, fill: fillTxn },
  'snapshot-scan': { client: 'tikv', call: 'snapshot-scan', sliceCalls: 256, fill: fillTxn },
  'snapshot-batch-get': { client: 'tikv', call: 'snapshot-batch-get', sliceCalls: 128, fill: fillTxn },
  'run-transaction': { client: 'tikv', call: 'run-transaction', sliceCalls: 768 },
  'txn-1': { client: 'tikv', call: 'txn-1', sliceCalls: 768 },
  'txn-10': { client: 'tikv', call: 'txn-10', sliceCalls: 256 },
  'etcd-get': { client: 'etcd', call: 'get', sliceCalls: 1_024 },
  'etcd-put': { client: 'etcd', call: 'put', sliceCalls: 1_024 },
  'member-put': { client: 'grpc', call: 'put', sliceCalls: 1_024 },
  'member-range': { client: 'grpc', call: 'get', sliceCalls: 1_024 },
  'cluster-put': { client: 'grpc', call: 'put', sliceCalls: 1_024, members: 3 },
  'cluster-range': { client: 'grpc', call: 'get', sliceCalls: 1_024, members: 3 },
};
