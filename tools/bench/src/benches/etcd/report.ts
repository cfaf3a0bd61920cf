import type { Result } from '../../measure/rounds.js';
import { figure, printRows, range, say } from '../../measure/tables.js';
import { perCoreGoals } from './goals.js';
import type { Judged, Verdict } from './goals.js';
import type { Load, Width } from './loads.js';

/** One load at one width: etcd first, then each engine of ours, with what these are worth. */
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
      'least–most',
      'p50 µs',
      'p99 µs',
      'puts a sync',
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
  for (const { engine, perCore, putsPerSync } of verdicts) {
    const shared = putsPerSync === undefined ? '' : `, puts a sync ${putsPerSync.toFixed(1)}`;
    say(`etcd-raft, ${engine}: per server core ${perCore.value.toFixed(2)} × etcd's (goal ≥ ${perCore.goal})${shared}`);
  }
}

/** All ratios in one table; a goal stands beside the figures that miss it. */
export function summarize(all: readonly Compared[]): void {
  const told = ({ value, goal }: Judged, digits: number): string =>
    value.toFixed(digits) + (value < goal ? ` (< ${goal})` : '');
  const engines = Object.keys(perCoreGoals);
  printRows(
    [
      "per server core, × etcd's",
      'in flight',
      'connections',
      ...engines,
      ...engines.map((name) => `puts a sync, ${name}`),
    ],
    all.map(({ load, width, verdicts }) => [
      load.title,
      String(width.clients),
      String(width.connections),
      ...verdicts.map(({ perCore }) => told(perCore, 2)),
      ...verdicts.map(({ putsPerSync }) => figure(putsPerSync, 1)),
    ]),
  );
}

export function megabytes(bytes: number | undefined): string {
  return figure(bytes === undefined ? undefined : bytes / 1e6, 0);
}
