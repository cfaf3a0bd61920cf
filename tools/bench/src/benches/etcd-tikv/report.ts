import type { Result } from '../../measure/rounds.js';
import { figure, printRows, range } from '../../measure/tables.js';

/** The performance target (at least etcd's operations per core) applies to puts with this many callers. */
const targetCallers = 256;

type Cpu = Pick<Result, 'serverMicros' | 'sequencerMicros' | 'tikvMicros'>;

/** Returns the CPU per operation of the servers of etcd's API. It includes a follower's sequencer, but not TiKV. */
function apiMicros({ serverMicros, sequencerMicros = 0 }: Cpu): number {
  return serverMicros + sequencerMicros;
}

/**
 * Returns the text of the "target" column for a row of puts. Only a sequencer that clients call directly has a target.
 */
export function putTarget(callers: number, ours: Cpu, etcd: Cpu): string {
  if (callers !== targetCallers || ours.tikvMicros === undefined || ours.sequencerMicros !== undefined) return '';
  return `≥ 1.00: ${apiMicros(ours) <= apiMicros(etcd) ? 'met' : 'missed'}`;
}

/** Prints one table. The first result is etcd's. `target` returns a row's target, if the table has any. */
export function printResults(title: string, results: readonly Result[], target?: (result: Result) => string): void {
  const columns: readonly (readonly [head: string, cell: (result: Result) => string])[] = [
    [title, ({ name }) => name],
    ['ops/s', ({ operationsPerSecond }) => figure(operationsPerSecond, 0)],
    ['server\nµs/op', ({ serverMicros }) => figure(serverMicros, 1)],
    ['min–max', ({ serverMicrosRange }) => range(serverMicrosRange)],
    ['sequencer\nµs/op', ({ sequencerMicros }) => figure(sequencerMicros, 1)],
    ['embedded\nTiKV µs/op', ({ tikvMicros }) => figure(tikvMicros, 1)],
    ['total\nµs/op', (result) => figure(apiMicros(result) + (result.tikvMicros ?? 0), 1)],
    ['p50 µs', ({ p50 }) => figure(p50, 0)],
    ['p99 µs', ({ p99 }) => figure(p99, 0)],
    ['writes\nper batch', ({ packed }) => figure(packed, 1)],
    ['ops per core,\nwithout TiKV', (result) => figure(1e6 / apiMicros(result), 0)],
    ["× etcd's", (result) => figure(apiMicros(results[0]!) / apiMicros(result), 2)],
    ['target', (result) => target?.(result) ?? ''],
  ];
  const used = columns.filter(([, cell]) => results.some((result) => !['', '-'].includes(cell(result))));
  printRows(
    used.map(([head]) => head),
    results.map((result) => used.map(([, cell]) => cell(result))),
  );
}
