import type { WorkloadResult } from '../run/result.js';
import { counted } from './headline.js';

type Counts = Iterable<readonly [name: string, count: number]>;

/** Plain words for the region errors, RPC failures and error codes that faults cause. The JSON result keeps the names. */
const plainWords = new Map([
  ['notLeader', 'leader moved'],
  ['staleCommand', 'leader moved'],
  ['maxTimestampNotSynced', 'new leader not ready'],
  ['readIndexNotReady', 'new leader not ready'],
  ['epochNotMatch', 'region changed'],
  ['regionNotFound', 'region changed'],
  ['keyNotInRegion', 'region changed'],
  ['proposalInMergingMode', 'region changed'],
  ['dataIsNotReady', 'replica behind'],
  ['serverIsBusy', 'store busy'],
  ['rpc unavailable', 'store unreachable'],
  ['rpc deadline exceeded', 'timed out'],
  ['rpc cancelled', 'cancelled'],
  ['UNDETERMINED', 'outcome unknown'],
  ['DEADLINE_EXCEEDED', 'timed out'],
  ['RETRIES_EXHAUSTED', 'out of retries'],
  ['REGION_UNAVAILABLE', 'region unavailable'],
  ['KEY_WRITE_CONFLICT', 'write conflict'],
]);

/** Lists the injected faults of all workloads. */
export function listFaults(rows: readonly WorkloadResult[]): string {
  const faults = rows.flatMap((row) => row.faults);
  return list(faults.map(({ what, error }) => [error === undefined ? what : `${what} (rejected)`, 1]));
}

/** Lists the causes of the retries in all workloads. */
export function listRetries(rows: readonly WorkloadResult[]): string {
  return list(inPlainWords(rows.flatMap(({ attempts }) => [attempts.regionErrors, attempts.failures])));
}

/** Lists the causes of the failed calls in all workloads. */
export function listFailures(rows: readonly WorkloadResult[]): string {
  return list(inPlainWords(rows.map(({ errors }) => errors)));
}

function inPlainWords(records: ReadonlyArray<Readonly<Record<string, number>>>): Counts {
  return records
    .flatMap((record) => Object.entries(record))
    .map(([name, count]) => [plainWords.get(name) ?? name, count]);
}

/** Sums the counts of each name, and formats them in descending order. */
function list(counts: Counts): string {
  const sums = new Map<string, number>();
  for (const [name, count] of counts) sums.set(name, (sums.get(name) ?? 0) + count);
  const sorted = [...sums].sort(([, a], [, b]) => b - a);
  return sorted.map(([name, count]) => `${counted(count)} × ${name}`).join(', ');
}
