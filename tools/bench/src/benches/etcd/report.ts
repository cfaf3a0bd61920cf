import type { Result } from '../../measure/rounds.js';
import { figure, printRows, range, say } from '../../measure/tables.js';
import { perCoreGoals } from './goals.js';
import type { Verdict } from './goals.js';
import type { Load, Width } from './loads.js';

/**
 * The results of one load with one number of clients and connections: etcd first, then each of our engines, with their
 * comparisons to etcd.
 */
export interface Compared {
  readonly load: Load;
  readonly width: Width;
  readonly results: readonly Result[];
  readonly verdicts: readonly Verdict[];
}

export function printCompared({ load, width, results, verdicts }: Compared): void {
  const over = width.connections === 1 ? 'one connection' : `${width.connections} connections`;
  printRows(
    [
      `${load.title}, ${width.clients} in flight over ${over}`,
      'ops/s',
      'server µs/op',
      'min–max',
      'p50 µs',
      'p99 µs',
      'puts per sync',
      'RSS MB',
    ],
    results.map((result) => [
      result.name,
      figure(result.operationsPerSecond, 0),
      figure(result.serverMicros, 1),
      range(result.serverMicrosRange),
      figure(result.p50, 0),
      figure(result.p99, 0),
      figure(result.packed, 1),
      megabytes(result.serverBytes),
    ]),
  );
  for (const { engine, metric, value, goal } of verdicts) {
    say(`etcd-raft, ${engine}: ${metric} ${value.toFixed(2)} × etcd's (goal ≥ ${goal})`);
  }
}

/** Prints all ratios in one table. A ratio that misses its goal has the goal beside it. */
export function summarize(all: readonly Compared[]): void {
  printRows(
    ["× etcd's", 'in flight', 'connections', 'metric', ...Object.keys(perCoreGoals)],
    all.map(({ load, width, verdicts }) => [
      load.title,
      String(width.clients),
      String(width.connections),
      verdicts[0]?.metric ?? '',
      ...verdicts.map(({ value, goal }) => value.toFixed(2) + (value < goal ? ` (< ${goal})` : '')),
    ]),
  );
}

export function megabytes(bytes: number | undefined): string {
  return figure(bytes === undefined ? undefined : bytes / 1e6, 0);
}
